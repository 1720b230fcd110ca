#include "tools/sim/requests/operation_users.hpp"

#include "tools/sim/alternatives.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/requests/rolling_runner.hpp"
#include "tools/sim/scenarios/dice.hpp"

#include <algorithm>

namespace troupe::sim {

using namespace std::chrono_literals;

bool operation_users::are_available() const {
  return !log_.empty() && !log_.config().resources.empty();
}

bool operation_users::uses_plain_request() {
  return !are_available() || one_in(random_, 2);
}

const operations::request& operation_users::any_kind() {
  for (;;)
    if (const auto& kind = pick(random_, alternatives_of<operations::request>());
        is_unattended() || !std::holds_alternative<operations::remove_node>(kind))
      return kind;
}

void operation_users::later(duration most, std::function<void()> step) {
  const auto when = at_.k.now() + (one_in(random_, 3) ? duration{} : time_between(random_, 0s, most));
  if (when < instant{at_.plan.faults_for}) at_.k.at(when, at_.k.world(), std::move(step));
}

void operation_users::play_any() {
  play(any_kind());
}

void operation_users::play(const operations::request& kind) {
  if (!are_available()) return;
  if (one_in(random_, 3)) send(console::ask_preview{});
  request(kind);
  if (one_in(random_, 2)) later(3s, [this, second = one_in(random_, 2) ? kind : any_kind()] { request(second); });
  if (one_in(random_, 3)) later(4s, [this] { change_leader(); });
  if (one_in(random_, 5)) later(4s, [this] { send(console::order{command::operation_cancelled{}}); });
  if (one_in(random_, 8)) later(4s, [this] { send(console::order{command::operation_reported{}}); });
  later(10s, [this] { send(console::ask_operations{}); });
}

void operation_users::send(const console::request& kind) {
  if (!are_available()) return;
  const auto where = any_member();
  at_.ask({where, draw_request(kind, log_, at_.k.hardware(where).name, random_),
           one_in(random_, 8) ? ordinary_user : root_user},
          {});
}

void operation_users::request(const operations::request& kind) {
  if (!are_available()) return;
  const auto where = any_member();
  auto drawn =
      draw_request(console::order{command::operation_requested{kind}}, log_, at_.k.hardware(where).name, random_);
  const auto what = std::get<command::operation_requested>(std::get<console::order>(drawn).what).what;
  if (std::holds_alternative<operations::remove_node>(what)) nodes_.expect_removal();
  if (one_in(random_, 5)) {
    const auto* moved = std::get_if<operations::switchover>(&what);
    fail_starts(moved != nullptr ? moved->subject : pick(random_, log_.config().resources).name.text);
  }
  at_.ask({where, std::move(drawn)}, [this, where, what](const exchange& done) {
    if (done.was_applied()) follow_up(where, std::get<console::ordered>(done.answer).what.index, what);
  });
}

void operation_users::follow_up(machine_index where, log_index id, const operations::request& what) {
  if (std::holds_alternative<operations::rolling_update>(what))
    start_rolling_runner(at_, where, id, random_source{random_.next()});
  const auto* revoked = std::get_if<operations::revoke_ticket>(&what);
  if (revoked == nullptr) return;
  at_.k.after(time_between(random_, 2s, 15s), at_.k.world(), [this, ticket = revoked->ticket] {
    if (!is_unattended())
      at_.ask({any_member(), console::order{command::ticket_set{ticket, command::ticket_state::granted}}}, {});
  });
}

// On every node where the resource is not active.
void operation_users::fail_starts(const std::string& subject) {
  const auto resource = members_of(log_.config(), subject).back();
  auto others = at_.plan.machines;
  for (const auto& [key, h] : log_.all<cluster::holder_key>())
    if (key.resource.text == resource) std::erase(others, key.node);
  if (!others.empty()) at_.strike(25s, faults::agent_fails{others, resource, "start"});
}

void operation_users::change_leader() {
  at_.ask({any_member(), console::ask_status{}}, [this](const exchange& done) {
    const auto* status = std::get_if<console::node_status>(&done.answer);
    if (status != nullptr && !status->replica.leader.empty())
      at_.strike(time_between(random_, 100ms, 1s), faults::daemon_restart{status->replica.leader});
  });
}

bool operation_users::cancel_all() {
  bool any_open = false;
  for (const auto& [key, found] : log_.all<cluster::operation_key>()) {
    const auto& r = found.value;
    any_open = any_open || !r.result;
    if (r.result ? r.result->needs_attention : r.cancelled_by.empty())
      at_.ask({any_member(), console::order{command::operation_cancelled{r.id, std::string(kind_of(r.what))}}}, {});
    else if (!r.result && std::holds_alternative<operations::rolling_update>(r.what))
      at_.ask({any_member(), console::order{release_of(r)}}, {});
  }
  return any_open;
}

} // namespace troupe::sim
