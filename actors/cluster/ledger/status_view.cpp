#include "actors/cluster/ledger/status_view.hpp"

#include "actors/cluster/calendars.hpp"

#include <algorithm>
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster {

namespace status_lines {

using console::append;
using console::cut;
using console::max_noted;

constexpr std::size_t max_other_claims = 16; // of one directive

struct presence_of {
  console::member_line& out;

  void operator()(const never_seen&) { out.here = console::presence::never_seen; }
  void operator()(const joined&) { out.here = console::presence::joined; }
  void operator()(const detached& d) { set(console::presence::detached, d.until, {}); }
  void operator()(const under_suspicion& u) { set(console::presence::suspected, u.since, u.evidence); }
  void operator()(const lost& l) { set(console::presence::lost, l.since, l.evidence); }
  void operator()(const down& d) { set(console::presence::down, d.since, {}); }
  void operator()(const left& l) { set(console::presence::left, l.since, {}); }
  void set(console::presence here, stamp since, const std::string& evidence) {
    out.here = here;
    out.since = since;
    out.evidence = cut(evidence, max_noted);
  }
};

console::member_line line_of(const state& s, const member_key& key, const member& m) {
  console::member_line out;
  out.node = key.node;
  out.configured = m.configured;
  out.session = m.session;
  out.boot = m.boot;
  if (auto* n = config::find_node(s.config().value, key.node)) {
    out.witness = n->witness;
    out.light = n->light;
    out.site = n->site;
    out.restricted = n->restricted;
    out.runs_in = n->runs_in;
    out.always_fence = n->is_always_fenced();
  }
  out.boot_is_dead = m.dead_up_to && m.boot <= *m.dead_up_to;
  std::visit(presence_of{out}, m.here);
  if (is_braked(s, m)) out.here = console::presence::suspected;
  if (auto* open = s.find(inventory_key{key.node}))
    out.not_probed = static_cast<std::uint32_t>(open->value.pending.size());
  return out;
}

struct phase_of {
  console::holder_line& out;

  void operator()(const starting&) { out.now = console::phase::starting; }
  void operator()(const running& r) { set(r.healthy ? console::phase::running : console::phase::failed, r.exit_code); }
  void operator()(const failed& f) { set(console::phase::failed, f.exit_code); }
  void operator()(const stop_failed& f) { set(console::phase::stop_failed, f.exit_code); }
  void operator()(const unknown&) { out.now = console::phase::unknown; }
  void set(console::phase now, std::int32_t exit_code) {
    out.now = now;
    out.exit_code = exit_code;
  }
};

console::holder_line line_of(const holder_key& key, const holder& h) {
  console::holder_line out{key.resource, key.ordinal, key.node, {}, h.role, 0, {}};
  std::visit(phase_of{out}, h.now);
  // For clients, a start or a promotion is complete when the health check has passed.
  out.open = unfinished_action(h);
  out.unready = check_wait_of(h) != nullptr;
  if (unconfirmed_action(h) == config::action::start) out.now = console::phase::starting;
  return out;
}

const char* operation_name(failed_operation operation) {
  switch (operation) {
  case failed_operation::start: return "start";
  case failed_operation::stop: return "stop";
  case failed_operation::promote: return "promote";
  case failed_operation::demote: return "demote";
  case failed_operation::monitor: return "monitor";
  case failed_operation::probe: return "probe";
  case failed_operation::reload: return "reload-agent";
  case failed_operation::unknown: break;
  }
  return "";
}

device_name only_device_of(const state& s, const node_name& target) {
  const auto& devices = s.config().value.devices;
  const auto fences_it = [&](const config::fence_device& d) { return std::ranges::contains(d.targets, target); };
  if (std::ranges::count_if(devices, fences_it) != 1) return {};
  return std::ranges::find_if(devices, fences_it)->name;
}

} // namespace status_lines

static constexpr stamp::duration longest_told = std::chrono::hours{24 * 365 * 200};

console::cluster_status status_of_nodes(const state& s) {
  using namespace status_lines;
  console::cluster_status out;
  auto& configured = s.config().value;
  auto& constitution = s.constitution();
  out.name = configured.name;
  out.lineage = constitution.lineage;
  out.level = constitution.level;
  out.index = s.index();
  out.now = s.now();
  out.configuration = s.version_of(configuration_key{});
  out.fencing = configured.fencing;
  out.no_quorum = configured.no_quorum;
  out.limits = {configured.tolerate, configured.restart_grace, configured.boot_grace, configured.late_margin};
  for (auto& [key, found] : s.all<member_key>()) append(out.members, out.left_out, line_of(s, key, found.value));
  for (auto& v : constitution.voters) out.voters.push_back({v.node, console::standing::unknown});
  for (auto& [key, found] : s.all<attempt_key>()) {
    auto& a = found.value;
    auto* target = member_of(s, key.target);
    bool failed = a.ended == attempt::end::failed && target && target->boot == a.boot;
    if (a.ended == attempt::end::open || failed)
      append(out.attempts, out.left_out,
             {key.target, a.executor, a.opened_at, console::shortened(attempt_detail(a), max_noted), failed, {},
              a.failures, console::shortened(a.last_error, max_noted), only_device_of(s, key.target)});
  }
  return out;
}

console::member_line member_line_of(const state& s, const member_key& key, const member& m) {
  return status_lines::line_of(s, key, m);
}

console::holder_line holder_line_of(const state& s, const holder_key& key, const holder& h) {
  auto line = status_lines::line_of(key, h);
  auto* m = member_of(s, key.node);
  if (m && m->boot != key.boot && line.now == console::phase::running) line.now = console::phase::unknown;
  return line;
}

console::failure_line failure_line_of(const failure_key& key, const failures& f) {
  return {key.resource, key.node, f.count, f.last, f.exit_code, console::shortened(failure_detail(f), console::max_noted),
          f.failed_starts, f.failed_promotes, status_lines::operation_name(f.operation)};
}

console::directive_line directive_line_of(const directive_key& key, const directive& d) {
  using namespace status_lines;
  auto claim_line = [&](const directive& c) -> console::directive_line {
    return {key.kind, key.subject, c.role, c.to, cut(c.owner, max_noted), cut(c.note, max_noted), c.expires, {}, c.ticket,
            key.node, c.restart, c.rolling, c.origin};
  };
  auto line = claim_line(d);
  for (auto& other : d.other_claims)
    if (line.other_claims.size() < max_other_claims) line.other_claims.push_back(claim_line(other));
  return line;
}

console::cluster_status status_of(const state& s, std::size_t rows) {
  auto out = status_of_nodes(s);
  for (auto& [key, found] : s.all<holder_key>())
    console::append(out.holders, out.left_out, holder_line_of(s, key, found.value), rows);
  for (auto& [key, found] : s.all<failure_key>())
    if (found.value.count > 0)
      console::append(out.failures, out.left_out, failure_line_of(key, found.value), rows);
  for (auto& [key, found] : s.all<directive_key>())
    console::append(out.directives, out.left_out, directive_line_of(key, found.value), rows);
  return out;
}

void show_dates(console::cluster_status& out, const state& s, stamp now) {
  auto told = [](stamp::duration by) { return span_within({}, stamp{by}, -longest_told, longest_told); };
  if (auto* found = s.find(calendars_key{}))
    for (auto& off : found->value.off) out.calendars.push_back({off.node, told(off.by)});

  auto turn = [&](stamp& at) { at = date_of(s, at); };
  auto turn_if = [&](std::optional<stamp>& at) {
    if (at) turn(*at);
  };
  turn(out.now);
  for (auto& m : out.members) turn_if(m.since);
  for (auto& f : out.failures) turn(f.last);
  for (auto& a : out.attempts) turn(a.opened_at);
  auto show_expiry = [&](console::directive_line& d) {
    if (d.expires) d.left = std::max(duration{}, told(span(now, *d.expires)));
    turn_if(d.expires);
  };
  for (auto& d : out.directives) {
    show_expiry(d);
    for (auto& other : d.other_claims) show_expiry(other);
  }
  for (auto& line : out.services) turn_if(line.again);
  for (auto& o : out.overdue) turn(o.since);
}

} // namespace troupe::cluster
