#include "conf/timers.hpp"

#include "conf/stall_limit.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <cmath>
#include <span>

namespace troupe::conf {

namespace timer_table {

using field = duration timers::*;

struct term { // times * of / over
  unsigned times = 0;
  field of = nullptr;
  unsigned over = 1;
};
struct row { // value = first + second; no first: an operator's choice
  std::string_view name;
  field value;
  term first, second;
  std::string_view reason;
};

using t = timers;
// In the order of computation: a row refers only to rows above it.
constexpr row rows[] = {
    {"tolerate", &t::tolerate, {}, {}, "how long a node may be unresponsive without being declared lost"},
    {"restart-grace", &t::restart_grace, {}, {}, "extra time for a daemon that is down while its host responds"},
    {"boot-grace", &t::boot_grace, {}, {}, "wait for a node not seen since the cluster was formed or restarted"},
    {"late-margin",
     &t::late_margin,
     {},
     {},
     "a node gets no actions after a fencing attempt, because the power may go off late; at least the device's "
     "timeout if the agent may still be running"},
    // consensus
    {"tick", &t::tick, {1, &t::tolerate, 10}, {}, "interval of the leader's heartbeat; several may be lost in a row"},
    {"tick-in-doubt",
     &t::tick_in_doubt,
     {1, &t::tick, 4},
     {},
     "faster heartbeat while a node has not answered the last one"},
    {"idle-noop",
     &t::idle_noop,
     {3, &t::tick, 1},
     {},
     "an idle leader checks that a quorum can still write to disk; with two or an odd number of healthy voters, the interval "
     "grows to 10s"},
    {"own-index-stalled",
     &t::own_index_stalled,
     {1, &t::tolerate, 2},
     {},
     "a leader that cannot commit for this long stops its heartbeat, because a disk hangs"},
    {"contact-lost",
     &t::contact_lost,
     {1, &t::tolerate, 2},
     {},
     "without a heartbeat for this long, a node starts "
     "no resources"},
    {"leader-suspected",
     &t::leader_suspected,
     {3, &t::tick, 2},
     {},
     "without a heartbeat for this long, a voter replaces a leader that the detector reports as failed"},
    {"takeover-step",
     &t::takeover_step,
     {1, &t::tick, 4},
     {},
     "delay between candidates; the best connected voter tries first"},
    {"election-fallback",
     &t::election_fallback,
     {1, &t::tolerate, 2},
     {},
     "without a heartbeat for this long, a voter starts an election regardless of the detector"},
    {"election-spread",
     &t::election_spread,
     {1, &t::tolerate, 8},
     {},
     "random addition to election-fallback, so that two voters seldom collide"},
    {"silence-noted",
     &t::silence_noted,
     {5, &t::tick, 4},
     {},
     "the leader reports an unresponsive node to the detectors and to its own successor"},
    {"resend-first",
     &t::resend_first,
     {1, &t::tick, 2},
     {},
     "first retry of an unanswered consensus message; the delay then doubles"},
    {"resend-most", &t::resend_most, {1, &t::tolerate, 1}, {}, "longest delay between these retries"},
    {"forward-retry",
     &t::forward_retry,
     {1, &t::tolerate, 2},
     {},
     "first retry of a request to the leader; the delay doubles up to 8 times this value"},
    {"step-down", &t::step_down, {1, &t::tolerate, 2}, {}, "a leader without a quorum steps down"},
    {"no-contact-stop",
     &t::no_contact_stop,
     {2, &t::tolerate, 1},
     {},
     "with no-quorum = stop, a node without quorum stops its resources; longer than any election"},
    // membership
    {"lost-if-suspected",
     &t::lost_if_suspected,
     {1, &t::tolerate, 1},
     {9, &t::tick, 8},
     "an unresponsive node is declared lost if the detector agrees; includes one heartbeat of uncertainty"},
    {"lost-alone",
     &t::lost_alone,
     {3, &t::tolerate, 1},
     {},
     "an unresponsive node is declared lost regardless of "
     "the detector"},
    {"brake-window", &t::brake_window, {10, &t::tolerate, 1}, {}, "node losses within this time count as a mass loss"},
    {"contact-look",
     &t::contact_look,
     {1, &t::tick, 1},
     {},
     "the leader checks for heartbeat replies; a check that is late by half of this means that the leader was paused"},
    {"leader-settle",
     &t::leader_settle,
     {1, &t::tolerate, 4},
     {},
     "a new leader waits for heartbeat replies before it declares a node lost"},
    // a node's own watchdog
    {"watchdog",
     &t::watchdog,
     {5, &t::tolerate, 1},
     {},
     "watchdog timeout, in whole seconds: resources must stop within it, or the node is reset"},
    {"lease-fresh",
     &t::lease_fresh,
     {1, &t::tolerate, 1},
     {},
     "lease renewal interval; the watchdog is fed only if the lease was committed within it"},
    {"lease-lasts",
     &t::lease_lasts,
     {2, &t::watchdog, 1},
     {5, &t::tolerate, 4},
     "time after a node's last lease until resources that accept 'watchdog' fail over"},
    // detector
    {"probe-interval",
     &t::probe_interval,
     {1, &t::tolerate, 20},
     {},
     "ping interval for nodes that no leader reports as responsive; 16 fit into the detection time"},
    {"calm-interval",
     &t::calm_interval,
     {1, &t::tolerate, 1},
     {},
     "ping interval for responsive nodes, to check the network path"},
    {"probe-timeout",
     &t::probe_timeout,
     {1, &t::probe_interval, 2},
     {},
     "after an unanswered ping, other nodes are "
     "asked to try"},
    {"nack-after",
     &t::nack_after,
     {4, &t::probe_timeout, 5},
     {},
     "a failed indirect ping is reported before the requester times out"},
    {"suspicion-min",
     &t::suspicion_min,
     {4, &t::probe_interval, 1},
     {},
     "time for a node to refute a confirmed suspicion twice; grows with log10 of the nodes above ten"},
    {"suspicion-max",
     &t::suspicion_max,
     {3, &t::suspicion_min, 1},
     {},
     "time to refute an unconfirmed suspicion, where the reporting node may be at fault"},
    {"gossip-interval",
     &t::gossip_interval,
     {1, &t::probe_interval, 2},
     {},
     "interval of membership updates; an idle cluster sends none"},
    {"push-pull-interval",
     &t::push_pull_interval,
     {5, &t::tolerate, 1},
     {},
     "full membership exchange with one node, to repair lost updates"},
    {"join-retry", &t::join_retry, {1, &t::tolerate, 4}, {}, "retry interval until a seed answers"},
    {"pause-limit",
     &t::pause_limit,
     {1, &t::probe_interval, 2},
     {},
     "a timer this late means that this node was paused, so it does not suspect others"},
    {"leave-limit",
     &t::leave_limit,
     {1, &t::tolerate, 2},
     {},
     "how long a leaving node waits for its announcement "
     "to spread"},
    // transport
    {"link-keep-alive", &t::link_keep_alive, {2, &t::tolerate, 5}, {}, "keepalive interval on an idle link"},
    {"link-silent", &t::link_silent, {1, &t::tolerate, 2}, {}, "an unresponsive peer is tried at its next address"},
    {"handshake-retry",
     &t::handshake_retry,
     {1, &t::tolerate, 20},
     {},
     "first retry of a handshake; the delay doubles, with three retries for each address"},
    {"reconnect-min", &t::reconnect_min, {1, &t::tolerate, 40}, {}, "first delay before reconnecting; it then doubles"},
    {"reconnect-max",
     &t::reconnect_max,
     {1, &t::tolerate, 2},
     {},
     "longest delay before reconnecting; a refused connection must be detected within tolerate"},
    {"connect-limit",
     &t::connect_limit,
     {3, &t::tolerate, 2},
     {},
     "time limit for a connection attempt or its handshake"},
};

std::string_view name_of(field f) {
  auto found = std::ranges::find(rows, f, &row::value);
  TROUPE_ASSERT(found != std::end(rows), "a timer is missing from the table");
  return found->name;
}

duration value_of(const term& x, const timers& from) {
  return x.of ? from.*x.of * x.times / x.over : duration::zero();
}

std::string text_of(const term& x) {
  auto text = x.times == 1 ? std::string{} : std::to_string(x.times) + " x ";
  text += name_of(x.of);
  return x.over == 1 ? text : text + " / " + std::to_string(x.over);
}

std::string formula_of(const row& r) {
  if (!r.first.of) return "cluster.toml, or the default";
  return text_of(r.first) + (r.second.of ? " + " + text_of(r.second) : "");
}

std::string out_of_range(std::string_view key, duration value, duration least, duration most) {
  return std::string(key) + " is " + to_text(value) + "; it must be between " + to_text(least) + " and " +
         to_text(most);
}

std::string padded(std::string_view text, std::size_t width) {
  std::string out(text);
  out.resize(std::max(width, out.size() + 2), ' ');
  return out;
}

} // namespace timer_table

result<timers> derive(const timer_inputs& in) {
  using namespace timer_table;
  if (in.tolerate < min_tolerate || in.tolerate > max_tolerate)
    return failure(out_of_range("tolerate", in.tolerate, min_tolerate, max_tolerate));
  const std::pair<std::string_view, duration> graces[] = {
      {"restart-grace", in.restart_grace}, {"boot-grace", in.boot_grace}, {"late-margin", in.late_margin}};
  for (auto [key, value] : graces)
    if (value < duration::zero() || value > max_grace)
      return failure(out_of_range(key, value, duration::zero(), max_grace));
  timers out{};
  out.tolerate = in.tolerate;
  out.restart_grace = in.restart_grace;
  out.boot_grace = in.boot_grace;
  out.late_margin = in.late_margin;
  for (const auto& r : timer_table::rows)
    if (r.first.of) out.*r.value = value_of(r.first, out) + value_of(r.second, out);
  for (const auto& c : checks(out)) TROUPE_ASSERT(c.holds(), "the table of timers contradicts itself");
  return out;
}

timers timers_of(const config::cluster& c) {
  auto grace = [](duration value) { return std::clamp(value, duration::zero(), max_grace); };
  return derive({std::clamp(c.tolerate, min_tolerate, max_tolerate), grace(c.restart_grace), grace(c.boot_grace),
                 grace(c.late_margin)})
      .value();
}

unsigned confirmations_wanted(unsigned nodes) {
  return nodes < 3 ? 0 : std::min({3u, nodes / 2, nodes - 2});
}

duration scaled_by_log10(duration value, unsigned nodes) {
  // Rounded to a thousandth, so that no C library's last bit gets into a deadline.
  auto thousandths = std::max(1000L, std::lround(1000 * std::log10(std::max(1u, nodes))));
  return value * thousandths / 1000;
}

duration detection_bound(const timers& t, unsigned nodes) {
  TROUPE_ASSERT(nodes >= 2, "a node alone has nobody to detect");
  auto without_leader = 2 * (nodes - 1) * t.probe_interval;
  auto once_in_doubt = t.silence_noted + t.tick_in_doubt + nodes * t.probe_interval;
  return std::max(without_leader, once_in_doubt) + scaled_by_log10(t.suspicion_min, nodes) + 2 * t.gossip_interval;
}

std::vector<timer_entry> entries(const timers& t) {
  std::vector<timer_entry> out;
  for (const auto& r : timer_table::rows) out.push_back({r.name, t.*r.value, timer_table::formula_of(r), r.reason});
  out.push_back({"stall-limit", stall_limit(t), to_text(tolerated_freeze) + " + lost-alone",
                 "a node that answers but whose log does not advance for this long is treated as unreachable"});
  return out;
}

std::vector<timer_check> checks(const timers& t) {
  auto lone = t.silence_noted + t.tick_in_doubt + 2 * t.probe_interval + t.suspicion_max + 2 * t.gossip_interval;
  auto election = t.election_fallback + t.election_spread + 3 * t.resend_first;
  return {
      {"three nodes detect within tolerate", detection_bound(t, 3), 2 * t.tolerate / 5, t.tolerate,
       "the detector must never delay a loss: two fifths of tolerate are left over"},
      {"seven nodes detect within tolerate", detection_bound(t, small_cluster), t.tolerate / 10, t.tolerate,
       "the detector must never delay a loss: a tenth of tolerate is left over"},
      {"one of three nodes alone detects within tolerate", lone, t.tolerate / 10, t.tolerate,
       "the third node may be too slow to confirm"},
      {"a tolerated pause causes no node loss", t.tolerate + t.tick, t.tick_in_doubt / 2, t.lost_if_suspected,
       "a pause can appear one heartbeat longer; the margin is for late heartbeats"},
      {"failover from the leader is as fast as from other nodes",
       t.contact_lost + 2 * t.takeover_step + t.leader_settle, t.tolerate / 10, t.lost_if_suspected,
       "the new leader is ready when the loss is due"},
      {"acknowledgements alone decide later", t.lost_if_suspected, t.tolerate, t.lost_alone,
       "the detector is given its chance first"},
      {"an indirect ping finishes in time", t.probe_timeout + t.nack_after, t.probe_timeout / 5, t.probe_interval,
       "the reply must arrive before the next ping"},
      {"a suspicion can be refuted", 4 * t.gossip_interval, t.probe_interval, t.suspicion_min,
       "the suspicion and the reply each need two rounds of gossip"},
      {"a stalled leader causes no loss of other nodes", t.own_index_stalled + t.contact_lost, duration::zero(),
       t.lost_if_suspected, "they find another leader first"},
      {"a lost message is not treated as a stall", 7 * t.resend_first, t.resend_first, t.own_index_stalled,
       "it has been sent again three times"},
      {"a lost leader is replaced within tolerate", election, t.tolerate / 10, t.tolerate,
       "failover is not delayed, even without the detector"},
      {"an isolated leader steps down before the next election", t.step_down, duration::zero(), t.election_fallback,
       "avoids waiting for two leaders; safety depends only on ballots"},
      {"a change of leader stops no resource", election, t.tolerate / 4, t.no_contact_stop,
       "resources must keep running during an election"},
      {"a watchdog has acted before others rely on it", t.lease_fresh + 2 * t.watchdog, t.tolerate / 4, t.lease_lasts,
       "Linux feeds the watchdog once more when the daemon dies; the margin is for clock drift and the device"},
      {"a node without quorum has time to stop its resources", t.no_contact_stop, 2 * t.tolerate, t.watchdog,
       "otherwise the watchdog would reset the node unnecessarily"},
      {"a change of leader resets no machine", election + t.lease_fresh, t.tolerate, t.watchdog,
       "leases are not renewed during an election"},
      {"a second address is found within tolerate", t.link_silent + 7 * t.handshake_retry, t.tolerate / 10, t.tolerate,
       "losing one of two networks must not cause a node loss"},
  };
}

std::string to_text(duration value) {
  struct unit {
    std::int64_t nanoseconds;
    const char* name;
  };
  constexpr unit units[] = {{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}};
  auto n = value.count();
  std::string sign = n < 0 ? "-" : "";
  auto left = n < 0 ? -n : n;
  if (left == 0) return "0s";
  for (auto u : units) {
    if (left < u.nanoseconds || left % (u.nanoseconds / 1000) != 0) continue;
    auto text = sign + std::to_string(left / u.nanoseconds);
    auto rest = left % u.nanoseconds / (u.nanoseconds / 1000);
    if (rest == 0) return text + u.name;
    auto decimals = std::to_string(1000 + rest).substr(1);
    decimals.erase(decimals.find_last_not_of('0') + 1);
    return text + "." + decimals + u.name;
  }
  return sign + std::to_string(left) + "ns";
}

std::string timers_text(const timers& t) {
  using timer_table::padded;
  std::string out;
  for (const auto& e : entries(t))
    out += padded(e.name, 21) + padded(to_text(e.value), 9) + padded(e.formula, 33) + std::string(e.reason) + "\n";
  out += "\n";
  for (const auto& c : checks(t))
    out += std::string(c.holds() ? "holds  " : "BROKEN ") + padded(c.name, 58) + to_text(c.earlier) + " + " +
           to_text(c.margin) + " <= " + to_text(c.later) + "  " + std::string(c.reason) + "\n";
  return out;
}

} // namespace troupe::conf
