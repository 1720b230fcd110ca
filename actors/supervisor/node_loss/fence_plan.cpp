#include "actors/supervisor/node_loss/fence_plan.hpp"

#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/supervisor/node_loss/fence_queue.hpp"
#include "agents/fence/attempt.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace troupe::supervisor {

using namespace cluster;

namespace fence_detail {

// The newest stop that failed on the node's present boot. Retries do not count.
std::optional<log_index> failed_stop_on(const state& s, const unclean_holders& unclean, const node_name& node,
                                        log_index boot) {
  std::optional<log_index> newest;
  for (const auto& key : unclean.keys())
    if (key.node == node && key.boot == boot && needs_death(s.all<holder_key>().at(key).value))
      newest = std::max(newest, unstopped_since(s, key.resource, node));
  return newest;
}

// Members that may need a proof; which of them do is asked of the kernel's own reading.
std::set<node_name> candidates(const state& s, const unclean_holders& unclean) {
  std::set<node_name> out;
  for (const auto& [key, found] : s.all<member_key>()) {
    bool suspected = std::holds_alternative<under_suspicion>(found.value.here);
    bool unseen = std::holds_alternative<never_seen>(found.value.here) && machine_is_off(s, key.node);
    if (suspected || unseen || is_lost_or_dead(found.value)) out.insert(key.node);
  }
  for (const auto& key : unclean.keys()) out.insert(key.node);
  for (const auto& [key, found] : s.all<attempt_key>()) // also one that an operator asked for must come to an end
    if (found.value.ended == attempt::end::open) out.insert(key.target);
  for (const auto& [key, found] : s.all<directive_key>())
    if (key.kind == command::directive_kind::fence) out.insert(node_name{key.subject});
  return out;
}

// The last attempt, if it was made for what the node waits for now.
const entry<attempt>* attempt_for(const state& s, const unclean_holders& unclean, const node_name& target,
                                  const member& m) {
  const auto* row = s.find(attempt_key{target});
  if (row == nullptr || row->value.ended == attempt::end::open) return row;
  if (row->value.boot != m.boot) return nullptr;
  const auto* order = fencing_ordered(s, target);
  if (order != nullptr && row->value.id < order->version) return nullptr;
  if (const auto* gone = std::get_if<lost>(&m.here)) return row->value.opened_at < gone->since ? nullptr : row;
  if (order != nullptr) return row; // whatever else fails there: other levels and executors must have their turn
  auto stop = failed_stop_on(s, unclean, target, m.boot);
  return stop && row->value.id < *stop ? nullptr : row;
}

bool covers(const config::fence_device& d, const node_name& target) {
  return std::find(d.targets.begin(), d.targets.end(), target) != d.targets.end();
}

std::set<std::uint32_t> levels_of(const state& s, const node_name& target) {
  std::set<std::uint32_t> out;
  for (const auto& d : s.config().value.devices)
    if (covers(d, target) && (!config::shuts_out(d) || worth_shutting_out(s, target))) out.insert(d.level);
  return out;
}

// An attempt blocks all actions on an online node, even if it fails at once.
bool is_futile(const state& s, const node_name& target, std::uint32_t level) {
  if (!acting_session(s, target) || !distrusted_since(s, target, level) || worth_shutting_out(s, target)) return false;
  return !would_test_plugs(s, target, level);
}

// Why there is no level.
std::string uncovered(const state& s, const node_name& target) {
  if (config::storage_devices_of(s.config().value, target).empty()) return "no fence device lists this node in "
                                                                           "`targets`";
  return std::string("no fence device can power it off, and ") +
         (freed_by_storage(s, target).empty() ? "its resources do not accept storage fencing"
                                              : "storage fencing needs a node that was granted storage access");
}

duration overdue_after(const state& s, const node_name& target, std::uint32_t level) {
  duration of_power{}, of_storage{}; // one after the other
  for (const auto& d : s.config().value.devices) {
    if (d.level != level || !covers(d, target)) continue;
    auto waits = 3 * d.budget; // for a device that is at something else: before the two readings, and before `off`
    auto once_more = d.budget + 2 * d.timeout;
    auto& longest = config::shuts_out(d) ? of_storage : of_power;
    longest = std::max(longest, waits + agents::fence::longest_attempt(d, target) + once_more);
  }
  return of_power + of_storage + overdue_margin;
}

duration pause_after(std::uint32_t rounds, duration longest) {
  return backoff_delay(first_fence_pause, std::max(rounds, 1U) - 1, longest);
}

std::string seconds_of(duration d) {
  return fmt::format("{}s", std::chrono::ceil<std::chrono::seconds>(d).count());
}

std::string last_words(const entry<attempt>* last) {
  if (last == nullptr || cluster::attempt_detail(last->value).empty()) return {};
  return fmt::format(". Last error: {}", cluster::attempt_detail(last->value));
}

std::string or_confirm(const node_name& target) {
  return fmt::format(
      ". To continue, power the node off and run `troupe fence {} --confirmed-off --reason TEXT`", target.text);
}

std::string breakage_text(const broken_resource& why, const node_name& node) {
  switch (why.how) {
  case breakage::stop_again: return fmt::format("although {} was just fenced for the same failure", node.text);
  case breakage::not_ours:
    return "where the cluster did not start it" +
           (why.elsewhere.empty() ? std::string{} : fmt::format("; it runs on {} as planned", why.elsewhere.text));
  case breakage::debug_start: return "where it was started with `troupe debug-start`";
  case breakage::never_seen: return "where its probe also failed and it was never seen running";
  case breakage::start_elsewhere: return "and it also failed to start there and on " + why.elsewhere.text;
  case breakage::stop_elsewhere:
    return why.other == why.resource ? "as it just did on " + why.elsewhere.text
                                     : fmt::format("as {} just did on {}: their agent is not installed",
                                                   why.other.text, why.elsewhere.text);
  }
  return {};
}

} // namespace fence_detail

using namespace fence_detail;

// Why the node is not fenced for its failed stops, and what the operator can do.
static std::string spared_text(const std::vector<broken_resource>& why, const node_name& node) {
  TROUPE_ASSERT(!why.empty(), "only what could not be stopped is spared");
  auto& first = why.front().resource.text;
  auto out = fmt::format("{} failed to stop on {}, {}", first, node.text, breakage_text(why.front(), node));
  for (std::size_t i = 1; i < why.size() && i < spared_named; ++i)
    out += fmt::format("; so did {}, {}", why[i].resource.text, breakage_text(why[i], node));
  if (why.size() > spared_named) out += fmt::format("; so did {} more", why.size() - spared_named);
  bool one = why.size() == 1;
  bool not_ours = std::ranges::all_of(
      why, [](auto& each) {
        return each.how == breakage::not_ours || each.how == breakage::never_seen || each.how == breakage::debug_start;
      });
  return fmt::format("{0}. {1} is not fenced for {2}. Fix {3}, then run `troupe cleanup {4}` to retry the stop{5}. "
                     "Or run `troupe fence {1}`",
                     out, node.text, one ? "it" : "them", one ? first : "them", one ? first : "--node " + node.text,
                     not_ours ? "" : fmt::format(" ({} is fenced if it fails again)", node.text));
}

void fence_plan::begin(const state& s) {
  follows_ = true;
  unclean_.begin(s);
}

std::vector<command::command> fence_plan::look(const state& s, const node_name& self, instant now) {
  std::vector<command::command> out;
  waiting_.clear();
  deadline_.reset();
  if (!follows_) unclean_.begin(s);
  auto targets = candidates(s, unclean_);
  std::erase_if(paces_, [&](const auto& each) { return !targets.contains(each.first); });
  if (std::exchange(newest_stamp_, s.now()) != s.now()) newest_stamp_seen_ = now;
  due_retries_.clear();
  if (retry_plan_) retry_plan_->observe(s, unclean_.keys(), now, cluster_time(now));
  for (auto& [target, p] : paces_) {
    if (!p.pending) continue;
    bool arrived = s.version_of(attempt_key{target}) != p.pending_after;
    if (arrived || acting_session(s, p.pending->executor) != p.pending->session) p.pending.reset();
  }
  for (const auto& target : targets) {
    const auto* m = member_of(s, target);
    if (m == nullptr) continue;
    consider({s, self, target, *m, attempt_for(s, unclean_, target, *m), std::holds_alternative<lost>(m->here),
              fencing_ordered(s, target)},
             now, out);
    bool proposes = !waiting_.empty() && waiting_.back().target == target && waiting_.back().why == fence_wait::proposed;
    if (auto p = paces_.find(target); p != paces_.end() && !proposes) p->second.pending.reset();
    plan_stop_retries(s, target, now);
  }
  return out;
}

stamp fence_plan::cluster_time(instant now) const {
  return newest_stamp_ + std::chrono::floor<stamp::duration>(now - newest_stamp_seen_);
}

// Whatever keeps a node from being fenced, its failed stops are retried meanwhile.
void fence_plan::plan_stop_retries(const state& s, const node_name& target, instant now) {
  if (!retry_plan_ || waiting_.empty() || waiting_.back().target != target) return;
  auto why = waiting_.back().why;
  auto& p = paces_[target];
  if (why != fence_wait::proposed && why != fence_wait::tried_again) p.due_since.reset();
  if (why == fence_wait::proposed || why == fence_wait::under_way) return;
  if (auto next = retry_plan_->collect(s, target, now, p.due_since, due_retries_)) wake_at(*next);
}

// The node could be fenced now. If its stops failed some time ago, they may succeed by now.
bool fence_plan::waits_for_last_retry(const view& v, pace& p, instant now) {
  if (!retry_plan_ || v.order != nullptr) return false;
  if (!p.due_since) p.due_since = now;
  auto until = *p.due_since + last_stop_retry_wait;
  if (now >= until || !retry_plan_->needs_last_retry(v.s, v.target, *p.due_since)) return false;
  wake_at(until);
  wait(v, fence_wait::tried_again, "the failed stop is being retried before the node is fenced");
  return true;
}

void fence_plan::consider(const view& v, instant now, std::vector<command::command>& out) {
  if (consider_off_machine(v, now, out)) return;
  consider_watchdog(v, now, out);
  if (is_braked(v.s, v.node) && v.order == nullptr) {
    if (is_unclean_if_lost(v.s, v.target))
      wait(v, fence_wait::suspected,
           fmt::format("not fenced: too many nodes were lost at once. Check the network, or run `troupe fence {}`", v.target.text));
    return;
  }
  bool open = v.last != nullptr && v.last->value.ended == attempt::end::open;
  bool guest = is_guest(v.s, v.target);
  if (open && guest && v.last->value.level == by_its_machine) return consider_machine(v, paces_[v.target], now, out);
  if (open) return consider_open(v, paces_[v.target], now, out);
  if (v.order == nullptr && !bugs_.skips_power_cycle && needs_power_cycle(v.s, v.target))
    return consider_power_cycle(v, now, out);
  // dead_but_held() reads all holders, and this runs for each commit while the node is down.
  if (std::ranges::count(unclean_.keys(), v.target, &holder_key::node) > 0 && dead_but_held(v.s, v.target))
    wait(v, fence_wait::dead_but_held,
         "fenced, but some resources do not accept this kind of fencing and are blocked until it reboots" +
           or_confirm(v.target));
  if (v.order != nullptr) return consider_order(v, paces_[v.target], now, out);
  if (guest && may_be_revived(v.s, v.target)) return consider_machine(v, paces_[v.target], now, out);
  if (!needs_proof(v.s, v.target)) {
    if (may_be_revived(v.s, v.target)) return consider_reboot(v, paces_[v.target], now, out);
    paces_.erase(v.target);
    return;
  }
  auto& p = paces_[v.target];
  if (std::holds_alternative<detached>(v.node.here))
    return wait(v, fence_wait::away, "not fenced: trouped is restarting and will probe the resources");
  if (fencing_rests(v.s, v.s.now()))
    return wait(v, fence_wait::left_alone,
                fmt::format("not fenced: the cluster is in maintenance. Run `troupe fence {}` to fence it now",
                            v.target.text));
  if (failed_stops_are_left_alone(v.s, v.target))
    return wait(
        v, fence_wait::left_alone,
        "not fenced: the resource that failed to stop is unmanaged (maintenance, or managed = false)");
  if (waits_for_stops(v, p, now))
    return wait(v, fence_wait::tried_again, "the failed stop is being retried after a cleanup");
  if (auto broken = broken_beyond_node(v.s, v.target); !broken.empty())
    return wait(v, fence_wait::broken_resource, spared_text(broken, v.target));
  if (guest) return consider_machine(v, p, now, out);
  switch (v.s.config().value.fencing) {
  case config::fencing_policy::none:
    return wait(v, fence_wait::no_fencing, "no fence device is configured" + or_confirm(v.target));
  case config::fencing_policy::off: return consider_assumption(v, p, now, out);
  case config::fencing_policy::devices: return consider_attempt(v, p, now, out);
  }
}

bool fence_plan::waits_for_stops(const view& v, pace& p, instant now) {
  if (!failed_stops_are_tried_again(v.s, v.target)) return p.cleaned_up.reset(), false;
  const bool under_way = any_holder_on(v.s, v.target, [&](const holder_key& key, const holder& h) {
    return key.boot == v.node.boot && std::holds_alternative<stop_failed>(h.now) && h.open;
  });
  if (under_way) return true; // its time-out is its limit
  if (!p.cleaned_up) p.cleaned_up = now;
  if (now >= *p.cleaned_up + stop_tried_again_within) return false;
  wake_at(*p.cleaned_up + stop_tried_again_within);
  return true;
}

// True: it is a guest whose machine is nowhere, and that settles it. Also beyond the brake: nobody is harmed.
bool fence_plan::consider_off_machine(const view& v, instant now, std::vector<command::command>& out) {
  bool dead = v.node.dead_up_to && v.node.boot <= *v.node.dead_up_to;
  if (dead || !machine_proves_death(v.s, v.target) || (may_boot(v.s, v.target) && v.order == nullptr)) return false;
  bool assumed = v.s.config().value.fencing == config::fencing_policy::off;
  auto said = fmt::format("its machine {} is off", config::machine_of(v.s.config().value, v.target)->text);
  auto& p = paces_[v.target];
  if (!std::exchange(p.machine_off, true)) p.proposed.reset(); // that was the attempt
  propose(v, p, now,
          command::fence_proof{v.target, v.node.boot, assumed ? config::proof_kind::assumed : config::proof_kind::power, {}, said},
          reason::fence_unclean, out);
  wait(v, fence_wait::proposed, said);
  return true;
}

void fence_plan::consider_machine(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  const auto& machine = *config::machine_of(v.s.config().value, v.target);
  p.machine_off = false;
  bool alone = left_alone(v.s, machine, {}, group_of(v.s, machine));
  for_each_holder_of(v.s, machine, [&](const holder_key& key, const holder&) {
    alone = alone || left_alone(v.s, machine, key.node, {});
  });
  if (alone)
    return wait(v, fence_wait::left_alone,
                fmt::format("not fenced: its machine {} is unmanaged (maintenance, or managed = false)", machine.text) +
                    or_confirm(v.target));
  if (machine_is_to_be_shot(v.s, v.target))
    return wait(v, fence_wait::under_way,
                "its machine " + machine.text +
                    (machine_is_off(v.s, v.target) ? " is reported as stopped, but the node still responds" : " is being stopped"));
  auto session = acting_session(v.s, v.self);
  if (!session) return wait(v, fence_wait::no_executor, "the leader has not joined yet");
  if (waits_for_last_retry(v, p, now)) return;
  auto why = v.order != nullptr ? reason::operator_request : v.lost ? reason::fence_unclean : reason::fence_failed_stop;
  propose(v, p, now, command::fence_attempt{v.target, v.node.boot, v.self, *session, by_its_machine}, why, out);
  wait(v, fence_wait::proposed, fmt::format("its machine {} is about to be stopped", machine.text));
}

void fence_plan::consider_watchdog(const view& v, instant now, std::vector<command::command>& out) {
  auto from = watchdog_proves_at(v.s, v.target);
  if (!from || v.s.now() < *from) return; // the kernel has a tick committed when it is due
  auto& said = paces_[v.target].watchdog;
  if (!said || now >= *said + propose_fencing_again) {
    said = now;
    command::fence_proof proof{v.target, v.node.boot, config::proof_kind::watchdog, {}, "the watchdog lease expired"};
    const auto cause = v.s.version_of(member_key{v.target});
    out.push_back(command::from_node(v.self, std::move(proof), reason::deadline_due, {cause}));
  }
  wake_at(*said + propose_fencing_again);
}

void fence_plan::consider_order(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  if (std::exchange(p.ordered, v.order->version) != v.order->version) {
    p.rounds = 0;
    p.tried.clear();
    p.not_before = now;
    p.proposed.reset();
    p.drains = false;
    p.drained_at.reset();
    p.test_ready = now;
    p.test_failure.clear();
  }
  return is_fence_test(v.s, v.target) ? consider_test(v, p, now, out) : carry_out_order(v, p, now, out);
}

void fence_plan::carry_out_order(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  if (is_guest(v.s, v.target)) return consider_machine(v, p, now, out);
  if (v.s.config().value.fencing == config::fencing_policy::devices) return consider_attempt(v, p, now, out);
  wait(v, fence_wait::no_fencing, "no fence device is configured" + or_confirm(v.target));
}

void fence_plan::consider_open(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  const auto& a = v.last->value;
  if (p.attempt != a.id) {
    p.attempt = a.id;
    p.configuration = v.s.version_of(configuration_key{});
    p.since = now;
    p.counted = false;
    p.executor_gone.reset();
    p.proposed.reset();
  }
  wait(v, fence_wait::under_way,
       fmt::format("fencing by {} is in progress (attempt {}, level {})", a.executor.text, a.id.value, a.level));
  bool here = acting_session(v.s, a.executor) == a.session;
  if (here)
    p.executor_gone.reset();
  else if (!p.executor_gone)
    p.executor_gone = now;
  auto limit = here ? overdue_after(v.s, v.target, a.level) : v.s.config().value.late_margin;
  auto since = here ? p.since : *p.executor_gone;
  if (now < since + limit) return wake_at(since + limit);
  auto note = fmt::format("no result from {} for {}", a.executor.text, seconds_of(limit));
  propose(v, p, now, command::fence_failed{v.target, a.id, note}, reason::deadline_due, out);
}

// Each closed attempt is counted once.
void fence_plan::count_end(const view& v, pace& p, instant now) const {
  if (v.last == nullptr) return p.tried.clear();
  const auto& a = v.last->value;
  if (p.attempt == a.id && p.counted) return;
  if (p.attempt != a.id) p.configuration = v.s.version_of(configuration_key{});
  p.attempt = a.id;
  p.counted = true;
  p.proposed.reset();
  p.not_before = p.idle_since = p.test_ready = now;
  if (a.ended != attempt::end::executor_lost) p.tried.insert({a.level, a.executor});
}

// Nothing: the target waits, and the reason is recorded.
std::optional<fencing::route> fence_plan::choose_route(const view& v, pace& p, const std::set<std::uint32_t>& levels,
                                                       instant now) {
  if (now >= p.not_before) {
    auto options = open_routes(v, levels, now);
    if (options.empty()) return p.vote_missing_since.reset(), std::nullopt;
    if (auto next = fencing::next_route(options, p.tried)) return next;
    p.tried.clear();
    if (v.last->value.ended != attempt::end::failed) return fencing::next_route(options, p.tried);
    bool blocks = needs_proof(v.s, v.target) || needs_power_cycle(v.s, v.target);
    p.not_before = now + pause_after(++p.rounds, blocks ? longest_fence_pause : longest_revival_pause);
  }
  wake_at(p.not_before);
  wait(v, fence_wait::pausing,
       fmt::format("all fence devices failed (round {}); next attempt in {}{}{}", p.rounds,
                   seconds_of(p.not_before - now), last_words(v.last), or_confirm(v.target)));
  return std::nullopt;
}

void fence_plan::consider_attempt(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  count_end(v, p, now);
  if (p.counted && p.configuration != v.s.version_of(configuration_key{})) { // it may have mended the devices
    p.configuration = v.s.version_of(configuration_key{});
    p.rounds = 0;
    p.tried.clear();
    p.not_before = now;
  }
  auto levels = levels_of(v.s, v.target);
  if (levels.empty())
    return wait(v, fence_wait::not_covered, uncovered(v.s, v.target) + or_confirm(v.target));
  std::erase_if(levels, [&](std::uint32_t each) { return is_futile(v.s, v.target, each); });
  if (levels.empty())
    return wait(v, fence_wait::not_covered,
                fmt::format("not fenced: the plug of {0} is known to be wrong. Fix it, then run `troupe fence {0}` again",
                            v.target.text));
  auto way = choose_route(v, p, levels, now);
  if (!way) return;
  const auto& by = way->executor;
  command::fence_attempt c{v.target, v.node.boot, by, *acting_session(v.s, by), way->level};
  if (waits_for_actions(v, p, now) || waits_for_quorum(v, p, c, now)) return;
  if (p.tried.empty() && waits_for_last_retry(v, p, now)) return;
  if (!acting_session(v.s, p.proposed_to)) p.proposed.reset(); // it is gone: the kernel refuses what names it
  if (!p.proposed) p.proposed_to = by;
  auto why = v.order != nullptr           ? reason::operator_request
             : v.lost                     ? reason::fence_unclean
             : needs_proof(v.s, v.target) ? reason::fence_failed_stop
                                          : reason::recovery;
  auto before = out.size();
  propose(v, p, now, c, why, out);
  if (out.size() > before) {
    p.pending = c;
    p.pending_after = v.s.version_of(attempt_key{v.target});
  }
  wait(v, fence_wait::proposed, fmt::format("{} is about to fence it", by.text));
}

void fence_plan::consider_power_cycle(const view& v, instant now, std::vector<command::command>& out) {
  if (is_drained(v.s, v.target)) return consider_attempt(v, paces_[v.target], now, out);
  wait(v, fence_wait::draining,
       fmt::format("{} will be drained and then fenced: a resource does not accept its reboot as proof{}", v.target.text,
                   last_words(v.last)));
}

void fence_plan::consider_assumption(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  if (!v.lost)
    return wait(v, fence_wait::stop_unfenced,
                "a stop failed and fencing is off. Stop the resource by hand and run `troupe cleanup`, or reboot the "
                "node");
  propose(v, p, now, command::fence_proof{v.target, v.node.boot, config::proof_kind::assumed, {}, "fencing is off"},
          reason::fencing_off, out);
  wait(v, fence_wait::proposed, "fencing is off: the node will be assumed to be powered off");
}

void fence_plan::propose(const view& v, pace& p, instant now, command::body what, reason why,
                         std::vector<command::command>& out) {
  bool on_its_way = p.proposed && now < *p.proposed + propose_fencing_again;
  if (!on_its_way) p.proposed = now;
  wake_at(*p.proposed + propose_fencing_again);
  if (on_its_way) return;
  auto c = command::from_node(v.self, {}, why);
  auto stop = v.lost ? std::nullopt : failed_stop_on(v.s, unclean_, v.target, v.node.boot);
  c.from.causes.push_back(v.order != nullptr ? v.order->version
                          : stop             ? *stop
                                             : v.s.version_of(member_key{v.target}));
  if (v.last != nullptr) c.from.causes.push_back(v.last->value.id);
  c.what = std::move(what);
  out.push_back(std::move(c));
}

void fence_plan::wait(const view& v, fence_wait why, std::string text) {
  waiting_.push_back({v.target, why, std::move(text)});
}

} // namespace troupe::supervisor
