#include "tools/sim/machines/process_table.hpp"

#include "messages/promotion.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <set>

namespace troupe::sim {

using namespace agents;

static stuck survivor(const scope_name& scope) {
  return {"a process of " + scope.slice + "/" + scope.scope + " survived KILL"};
}

process_table::process_table(kernel& k, machine_index machine, power_grid& grid)
  : kernel_(k)
  , machine_(machine)
  , grid_(grid)
  , random_(k.random_for("processes", machine.value)) {}

void process_table::run(const scope_name& scope, command call, processes::done on_end) {
  if (auto there = running_.find(scope); there != running_.end()) {
    if (there->second.beyond_help)
      on_end(survivor(scope));
    else if (there->second.orphaned)
      on_end(not_started{EBUSY, scope.slice + "/" + scope.scope + " runs from an earlier time"});
    else
      there->second.waiting.push_back(std::move(on_end));
    return;
  }
  TROUPE_ASSERT(running_.size() < max_running_agents, "a node starts agents without bound");
  const auto about = about_call(call);
  kernel_.planned_calls().tell({kernel_.now(), machine_, 0, scope.slice, scope.scope, about.action, about.target, {}});
  auto plan_ = plan(scope, call);
  if (plan_.launch_error != 0) return on_end(not_started{plan_.launch_error, "the host has no room for a process"});
  if (plan_.status < 0) {
    on_end(not_started{ENOENT, call.arguments.empty() ? "no program" : call.arguments[0] + ": No such file"});
    return;
  }
  auto& op = running_[scope];
  op.number = ++last_;
  op.began = kernel_.now();
  op.plan = std::move(plan_);
  op.call = std::move(call);
  op.waiting.push_back(std::move(on_end));
  names_[op.number] = scope;
  start_operation(op);
}

// Acts and fencing make a story; monitors would drown it.
void process_table::tell(const operation& op, std::optional<int> status) {
  if (op.call.arguments.front() == hook_program) return; // no judge may take it for work that an outage waits for
  const auto& scope = names_.at(op.number);
  auto about = about_call(op.call);
  bool matters = about.action != tells && (scope.scope.find_first_not_of("0123456789") == std::string::npos || !about.target.empty());
  if (matters)
    kernel_.record().story(kernel_.now(), kernel_.name(machine_),
                           fmt::format("{}/{}: {}{}{}", scope.slice, scope.scope, about.action,
                                       about.target.empty() ? "" : " ", about.target) +
                               (status ? fmt::format(" ended with {}", *status) : " begins"));
  kernel_.operations().tell({kernel_.now(), machine_, kernel_.hardware(machine_).boot, scope.slice, scope.scope,
                             about.action, about.target, status, about.notice});
}

void process_table::start_operation(const operation& op) {
  tell(op, std::nullopt);
  auto boot = kernel_.boot_of(machine_);
  auto number = op.number;
  if (!op.plan.hangs) {
    kernel_.after(op.plan.takes / 2, boot, [this, number] { half_way(number); });
    kernel_.after(op.plan.takes, boot, [this, number] { ended(number); });
  } else if (random_.below(2) == 0) {
    kernel_.after(op.call.timeout / 2, boot, [this, number] { half_way(number); });
  }
  if (op.call.timeout == duration{}) return;
  constexpr int term = 15, kill = 9;
  bool heeds_term = !op.plan.hangs || random_.below(2) == 0;
  if (heeds_term && !op.plan.stuck)
    kernel_.after(op.call.timeout, boot, [this, number] { timed_out(number, term); });
  else
    kernel_.after(op.call.timeout + op.call.grace, boot, [this, number] { timed_out(number, kill); });
}

// The operation of this number, if it still runs.
process_table::operation* process_table::find(std::uint64_t number) {
  auto named = names_.find(number);
  return named == names_.end() ? nullptr : &running_.at(named->second);
}

void process_table::half_way(std::uint64_t number) {
  auto* op = find(number);
  if (op == nullptr) return;
  note_score(number, *op);
  if (!op->plan.works) return;
  auto works = std::move(op->plan.works); // it may cut our own power, and the operation with it
  works();
}

// Who runs promoted has the newest data. Whose stop it is will not be promoted: its word is left as it is.
void process_table::note_score(std::uint64_t number, operation& op) {
  auto& given = op.call.environment;
  auto wants = given.find("OCF_RESKEY_notes");
  auto action = about_call(op.call).action;
  if (!note_ || op.orphaned || wants == given.end() ||
      (action != "start" && action != "monitor" && action != "promote"))
    return;
  const auto& slice = names_.at(number).slice;
  auto running = services_.find(slice);
  if (action == "monitor" && running == services_.end()) return;
  bool promoted = action == "promote" || (running != services_.end() && running->second.promoted);
  op.notes = true;
  const auto* as_replica = lagging_.contains(slice) ? "0" : "10";
  note_(promotion_attribute(resource_name{slice}), promoted ? "100" : as_replica, [this, number] { noted(number); });
}

void process_table::noted(std::uint64_t number) {
  auto* op = find(number);
  if (op == nullptr) return;
  op->notes = false;
  if (op->over) ended(number);
}

void process_table::ended(std::uint64_t number) {
  auto* op = find(number);
  if (op == nullptr) return;
  op->over = true;
  if (op->notes) return;
  int status = op->plan.answer ? op->plan.answer() : op->plan.status;
  finish(number, exited{status, false, op->plan.output + (op->plan.prints ? op->plan.prints() : ""), {}});
}

void process_table::timed_out(std::uint64_t number, int signal) {
  auto* op = find(number);
  if (op == nullptr) return;
  if (!op->plan.stuck) return finish(number, exited{128 + signal, true, {}, {}});
  op->beyond_help = true;
  for (auto& waiting : std::exchange(op->waiting, {})) waiting(survivor(names_.at(number)));
}

void process_table::come_loose(const std::string& slice) {
  std::vector<std::uint64_t> loose;
  for (auto& [scope, op] : running_)
    if ((slice.empty() || scope.slice == slice) && std::exchange(op.plan.stuck, false)) loose.push_back(op.number);
  for (auto number : loose) finish(number, exited{128 + 9, true, {}, {}});
}

void process_table::finish(std::uint64_t number, const outcome& how) {
  if (auto* op = find(number)) tell(*op, std::get<exited>(how).status);
  auto name = names_.extract(number);
  if (name.empty()) return;
  auto op = running_.extract(name.mapped());
  for (auto& waiting : op.mapped().waiting) waiting(how);
}

void process_table::end_slice(const std::string& slice, duration grace, processes::done on_end) {
  end({slice, std::nullopt, std::move(on_end)}, grace);
}

void process_table::end_scope(const scope_name& scope, duration grace, processes::done on_end) {
  end({scope.slice, scope.scope, std::move(on_end)}, grace);
}

void process_table::end(ending what, duration grace) {
  // What heeds TERM goes at once; a hanging agent waits for KILL.
  bool stubborn = std::any_of(running_.begin(), running_.end(),
                              [&](const auto& each) { return what.holds(each.first) && each.second.plan.hangs; });
  auto ticket = ++last_;
  ending_[ticket] = std::move(what);
  kernel_.after(slice_end_takes + (stubborn ? grace : duration{}), kernel_.boot_of(machine_),
                [this, ticket] { place_ended(ticket); });
}

void process_table::place_ended(std::uint64_t ticket) {
  auto node = ending_.extract(ticket);
  const auto& what = node.mapped();
  std::vector<std::uint64_t> over;
  std::optional<scope_name> left;
  for (const auto& [scope, op] : running_) {
    if (!what.holds(scope)) continue;
    if (op.plan.stuck)
      left = scope;
    else
      over.push_back(op.number);
  }
  if (!what.scope) stop_service(what.slice, "killed");
  for (auto number : over) finish(number, exited{128 + 9, false, {}, {}});
  if (!what.on_end) return; // whoever asked is gone; the kill was under way
  if (left)
    what.on_end(survivor(*left));
  else
    what.on_end(exited{});
}

living process_table::list() const {
  living found;
  std::set<std::string> slices;
  for (const auto& [slice, state] : services_) slices.insert(slice);
  for (const auto& [scope, op] : running_) {
    found.operations.push_back(scope);
    slices.insert(scope.slice);
  }
  found.slices.assign(slices.begin(), slices.end());
  return found;
}

bool process_table::is_busy(const std::string& slice) const {
  for (auto at = running_.lower_bound({slice, {}}); at != running_.end() && at->first.slice == slice; ++at)
    if (kernel_.now() < at->second.began + agent_computes) return true;
  return false;
}

void process_table::watch(const std::string& slice, std::function<void()> on_end) {
  if (services_.contains(slice)) watched_[slice] = std::move(on_end);
}

void process_table::forget_callbacks() {
  watched_.clear();
  std::vector<std::uint64_t> answered;
  for (auto& [scope, op] : running_) {
    op.waiting.clear();
    op.orphaned = true;
    if (op.notes) answered.push_back(op.number); // that nobody hears it any more
  }
  for (auto number : answered) noted(number);
  for (auto& [ticket, each] : ending_) each.on_end = {};
}

void process_table::start_by_itself(const std::string& slice) {
  if (!services_.try_emplace(slice, service{false, std::string(name_of(truth_cause::system_start))}).second) return;
  kernel_.effects().add(effect::system_started);
  kernel_.tell(truth_kind::service_started, machine_, slice, truth_cause::system_start);
}

void process_table::start_unseen(const std::string& slice) {
  if (!services_.contains(slice) && unseen_.insert(slice).second) kernel_.tell(truth_kind::started_unseen, machine_, slice);
}

void process_table::kill_service(const std::string& slice, truth_detail why) {
  stop_service(slice, std::move(why));
}

void process_table::lose_role(const std::string& slice) {
  services_.at(slice).promoted = false;
  kernel_.tell(truth_kind::demoted, machine_, slice, truth_cause::by_itself);
}

void process_table::break_check(const std::string& slice) {
  services_.at(slice).broken = true;
  kernel_.tell(truth_kind::check_broken, machine_, slice);
}

void process_table::lose_power() {
  running_.clear();
  names_.clear();
  ending_.clear();
  unseen_.clear();
  while (!services_.empty()) stop_service(std::string(services_.begin()->first), truth_cause::power_off);
}

} // namespace troupe::sim
