#include "tools/sim/machines/sim_console.hpp"

#include "actors/console/service/console.hpp"
#include "actors/env/plant.hpp"
#include "messages/console/console_codec.hpp"
#include "tools/sim/plants/hooks.hpp"

namespace troupe::sim {

caf::actor sim_console::start(env::environment& env, const caf::actor& root, const node::node_options& options,
                              std::size_t status_rows) {
  console::console_settings settings{
      this,
      "control.sock",
      options.name,
      root,
      {{root_user, "root (0)"}},
      {[](std::uint32_t) { return "alice"; }, [](const std::string&) { return ordinary_user; }},
      [] { return std::nullopt; },
      [] { return env::pacemaker_presence{}; },
      options.resource_agents,
      options.fence_agents};
  settings.survives = make_survival_check(env.planted(plant::promise_without_fencing));
  settings.build = options.name.text;
  settings.status_rows = status_rows;
  return root->home_system().spawn(console::console, &env, options.directory, std::move(settings));
}

std::string sim_console::open(const std::string&, handler on_event) {
  on_event_ = std::move(on_event);
  return {};
}

void sim_console::shut() {
  on_event_ = {};
  waiting_.clear();
}

void sim_console::ask(console_call call, answer_handler then) {
  if (!on_event_ || waiting_.size() >= transport::max_callers) return;
  ++last_.value;
  auto bytes = console::encode(call.what, std::chrono::ceil<std::chrono::milliseconds>(call.wait));
  on_event_(transport::caller_connected{last_, {call.user, call.user, 1, {call.user}}});
  on_event_(transport::caller_data{last_, console::frame(bytes)});
  waiting_[last_] = {{std::move(call), kernel_.now(), {}}, std::move(then)};
}

void sim_console::write(transport::caller_id caller, byte_buffer data) {
  auto found = waiting_.find(caller);
  if (found == waiting_.end()) return;
  console::frame_reader reader(console::max_answer);
  reader.feed(data);
  auto answer = console::decode_answer(reader.next().value().value());
  if (answer && std::holds_alternative<console::waiting>(*answer)) return;
  auto done = std::make_shared<open_call>(std::move(waiting_.extract(found).mapped()));
  on_event_(transport::caller_gone{caller});
  if (!answer)
    return kernel_.logs().tell({kernel_.now(),
                                done->so_far.call.where,
                                env::log_level::error,
                                "console",
                                "unreadable answer: " + answer.error().text,
                                {env::log_kind::internal_error}});
  done->so_far.answer = std::move(*answer);
  // The handler may power this machine off, so it must not run inside one of its actors.
  kernel_.after({}, kernel_.world(), [done] { done->then(done->so_far); });
}

} // namespace troupe::sim
