#include "tools/sim/requests/rolling_runner.hpp"

#include "tools/sim/scenarios/dice.hpp"

#include <array>
#include <memory>

namespace troupe::sim {

namespace runner_detail {

using namespace std::chrono_literals;
using operations::rolling_event, operations::rolling_task;

constexpr duration poll_interval = 500ms;

enum class course : std::uint8_t {
  stays_up,
  reboots,         // after the command has returned
  reboots_at_once, // ssh loses its connection
  fails,
  client_dies,
  is_fenced,
  loses_power,
};

class runner : public std::enable_shared_from_this<runner> {
public:
  runner(const workplace& at, machine_index where, log_index operation, random_source random)
    : at_(at)
    , where_(where)
    , operation_(operation)
    , random_(random) {}

  void poll() {
    if (ended_) return;
    at_.ask({where_, console::ask_operations{operation_}}, [self = shared_from_this()](const exchange& done) {
      const auto* list = std::get_if<console::operation_list>(&done.answer);
      if (list != nullptr && list->full && !self->ended_) self->serve(*list->full);
    });
    at_.k.after(poll_interval, at_.k.boot_of(where_), [self = shared_from_this()] { self->poll(); });
  }

private:
  struct remote_command {
    node_name node;
    std::uint32_t boot = 0;
    std::optional<rolling_event> result{};
    bool shuts_down = false;
  };

  void serve(const operations::record& r) {
    ended_ = r.result.has_value();
    if (ended_ || !r.admitted) return;
    const auto& p = std::get<operations::rolling_update_progress>(r.step);
    const auto& node = p.remaining.at(0);
    const bool started = command_.node == node;
    switch (operations::task_of(p, r.waits_for)) {
    case rolling_task::none: return;
    case rolling_task::log_in:
      return report(node, is_up(node) ? rolling_event::logged_in : rolling_event::login_failed);
    case rolling_task::start_command: return report(node, rolling_event::starting);
    case rolling_task::run_command: return started ? report_result() : run_command(node);
    case rolling_task::check_shutdown:
      if (is_up(node) && !(started && command_.shuts_down && is_same_boot())) report(node, rolling_event::stays_up);
    }
  }

  void report(const node_name& node, rolling_event event) {
    at_.ask({where_, console::order{command::operation_reported{operation_, {node, event}}}}, {});
  }

  void report_result() {
    if (command_.result || !is_same_boot())
      report(command_.node, command_.result.value_or(rolling_event::disconnected));
  }

  void run_command(const node_name& node) {
    using enum course;
    static constexpr std::array courses{stays_up,        stays_up, reboots,     reboots,   reboots_at_once,
                                        reboots_at_once, fails,    client_dies, is_fenced, loses_power};
    const auto target = at_.k.find(node);
    command_ = {node, at_.k.hardware(target).boot};
    if (!is_up(node)) {
      command_.result = rolling_event::failed;
      return;
    }
    const auto drawn = pick(random_, courses);
    at_.k.tell(truth_kind::patch_began, target);
    ended_ = drawn == client_dies;
    if (drawn == loses_power) at_.strike(time_between(random_, 1s, 8s), faults::power_loss{node});
    if (drawn == is_fenced) at_.ask({where_, console::fence{node, {}, "test"}}, {});
    const auto takes = drawn == is_fenced ? duration{20s} : time_between(random_, 1s, 4s);
    at_.k.after(takes, at_.k.boot_of(target), [self = shared_from_this(), target, drawn] {
      if (self->at_.k.find(self->command_.node) == target && self->is_same_boot()) self->finish_command(drawn);
    });
  }

  void finish_command(course drawn) {
    if (drawn == course::fails) {
      command_.result = rolling_event::failed;
      return;
    }
    const auto target = at_.k.find(command_.node);
    at_.k.tell(truth_kind::patch_done, target);
    command_.result = drawn == course::reboots_at_once ? rolling_event::disconnected : rolling_event::succeeded;
    command_.shuts_down = drawn == course::reboots || drawn == course::reboots_at_once;
    if (!command_.shuts_down) return;
    const auto delay = drawn == course::reboots ? time_between(random_, 1s, 6s) : duration{};
    at_.k.after(delay, at_.k.boot_of(target),
                [&at = at_, node = command_.node] { at.strike(1s, faults::machine_shutdown{node}); });
  }

  [[nodiscard]] bool is_up(const node_name& node) const { return at_.k.answers(at_.k.find(node)); }
  [[nodiscard]] bool is_same_boot() const {
    const auto& machine = at_.k.hardware(at_.k.find(command_.node));
    return machine.boot == command_.boot && machine.power == power::on;
  }

  const workplace& at_;
  machine_index where_;
  log_index operation_;
  random_source random_;
  remote_command command_{};
  bool ended_ = false;
};

} // namespace runner_detail

void start_rolling_runner(const workplace& at, machine_index where, log_index operation, random_source random) {
  std::make_shared<runner_detail::runner>(at, where, operation, random)->poll();
}

command::operation_reported release_of(const operations::record& update) {
  const auto& p = std::get<operations::rolling_update_progress>(update.step);
  return {update.id, {p.remaining.at(0), operations::rolling_event::released}};
}

} // namespace troupe::sim
