#include "actors/console/checks/change_check.hpp"

#include "actors/console/checks/agent_traits.hpp"
#include "actors/console/inquiry/request_checks.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/resource/verdict.hpp"
#include "agents/traits.hpp"

#include <deque>

namespace troupe::console::checks {

namespace metadata_reading {

struct read_traits { // answered with traits_read
  conf::agent_names of;
};
struct traits_read {
  conf::agent_traits traits;
};
struct call_ended {
  agents::outcome how;
};

constexpr duration max_call_time = std::chrono::seconds{5}, call_grace = std::chrono::seconds{1};
constexpr duration max_launch_time = std::chrono::seconds{8}; // no call begins later
constexpr duration max_reading_time = max_launch_time + max_call_time + 2 * call_grace;
static_assert(max_reading_time < inquiry_patience);

struct metadata_call {
  std::variant<config::agent_ref, std::string> agent;
  std::vector<std::string> programs; // the first that exists is the agent
  agents::command call;
};

std::deque<metadata_call> calls_for(const conf::agent_names& names, const installed_agents& installed) {
  std::deque<metadata_call> out;
  for (const auto& agent : names.fence) {
    agents::fence::call_of what;
    what.what = agents::fence::action::metadata;
    what.timeout = max_call_time;
    what.grace = call_grace;
    auto programs = agents::fence::candidates(installed.fence, agent);
    auto call = agents::fence::call(installed.fence, what);
    if (programs && call) out.push_back({agent, std::move(*programs), std::move(*call)});
  }
  for (const auto& agent : names.resource) {
    agents::ocf::operation op;
    op.agent = agent;
    op.resource = "check";
    op.action = "meta-data";
    op.timeout = max_call_time;
    agents::command call{{"", op.action}, agents::ocf::environment(installed.resource, op), {}, op.timeout, call_grace};
    if (auto programs = agents::ocf::candidates(installed.resource, agent))
      out.push_back({agent, std::move(*programs), std::move(call)});
  }
  return out;
}

struct reader_state {
  env::environment* env = nullptr;
  std::deque<metadata_call> calls;
  instant last_launch{};
  conf::agent_traits traits;
  caf::response_promise promise;
};
using reader_actor = caf::stateful_actor<reader_state, watching::observed<caf::event_based_actor>>;

void launch_next(reader_actor* self) {
  auto& state = self->state;
  while (!state.calls.empty() && state.calls.front().programs.empty()) state.calls.pop_front();
  if (state.calls.empty() || env::now_of(self) > state.last_launch) {
    state.promise.deliver(traits_read{std::move(state.traits)});
    return self->quit();
  }
  auto call = state.calls.front().call;
  call.arguments.at(0) = state.calls.front().programs.front();
  state.env->processes.run({"check::metadata", std::to_string(state.env->entropy.number() >> 32)}, std::move(call),
                           [here = caf::actor_cast<caf::actor>(self)](agents::outcome how) {
                             caf::anon_send(here, call_ended{std::move(how)});
                           });
}

void on_call_end(reader_actor* self, const agents::outcome& how) {
  auto& current = self->state.calls.front();
  const auto* ended = std::get_if<agents::exited>(&how);
  if (auto described = agents::parse_metadata(ended != nullptr && ended->status == 0 ? ended->output : ""))
    std::visit([&](const auto& agent) { agents::add_traits(self->state.traits, agent, *described); }, current.agent);
  current.programs.erase(current.programs.begin(),
                         resource::missing(how) ? current.programs.begin() + 1 : current.programs.end());
  launch_next(self);
}

// A separate actor, because only the event loop's thread may launch processes.
caf::behavior reader(reader_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     const std::string& path, installed_agents installed) {
  self->publish(directory, path, "metadata");
  self->state.env = env;
  return {[self, installed](const read_traits& asked) -> caf::result<traits_read> {
            self->state.promise = self->make_response_promise();
            self->state.calls = calls_for(asked.of, installed);
            self->state.last_launch = env::now_of(self) + max_launch_time;
            launch_next(self);
            return caf::delegated<traits_read>{};
          },
          [self](const call_ended& e) { on_call_end(self, e.how); }};
}

} // namespace metadata_reading

caf::behavior change_check(inquiry_actor* self, env::environment* env, const watching::directory_ptr& directory,
                           const std::string& path, installed_agents installed) {
  self->publish(directory, path, "inquiry");
  return {[=](inquire_faults& question) -> caf::result<found_faults> {
    if (threads::has_ended(self->current_sender())) {
      self->quit();
      return caf::make_error(caf::sec::request_receiver_down);
    }
    if (env->plants) env->plants->before_change_check(question.whole.get(), question.next);
    auto asked = std::make_shared<const inquire_faults>(std::move(question));
    const auto* active = asked->whole ? &asked->whole->config().value : nullptr;
    auto answer = [self, asked, active, promise = self->make_response_promise()](const conf::agent_traits& traits) {
      caf::response_promise(promise).deliver(found_faults{new_faults(active, asked->next, traits)});
      self->quit();
    };
    with_agent_traits(self, env, directory, path, installed, conf::agents_to_ask(asked->next, active), answer);
    return caf::delegated<found_faults>{};
  }};
}

void with_agent_traits(inquiry_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       const std::string& path, const installed_agents& installed, conf::agent_names names,
                       const std::function<void(const conf::agent_traits&)>& use) {
  if (names.empty()) return use({});
  self->request(self->spawn(metadata_reading::reader, env, directory, path + "/metadata", installed),
                metadata_reading::max_reading_time, metadata_reading::read_traits{std::move(names)})
      .then([use](const metadata_reading::traits_read& read) { use(read.traits); },
            [use](const caf::error&) { use({}); });
}

} // namespace troupe::console::checks
