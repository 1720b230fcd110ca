// `troupe status --json`, as documented in docs/reference/json.md.
#include "messages/console/procedure_text.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/claim_text.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/operation_text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/client/views/status/survival.hpp"

namespace troupe::cli {

static nlohmann::ordered_json procedure_json(const console::directive_line& d) {
  if (d.rolling)
    return {{"state", d.rolling->runner.empty() ? "stopped" : "running"},
            {"step", console::rolling_step_name(d.rolling->step)},
            {"remaining", texts_of(d.rolling->remaining)}};
  if (!d.restart) return nullptr;
  std::vector<std::string> nodes;
  for (const auto& each : d.restart->remaining)
    if (std::ranges::count(nodes, each.node.text) == 0) nodes.push_back(each.node.text);
  return {{"state", console::restart_state_name(d.restart->state)}, {"step", nullptr}, {"remaining", nodes}};
}

namespace status_json_detail {

using console::service_line;
using nlohmann::ordered_json;

template <class Id>
ordered_json or_null(bool there, const Id& value) {
  return there ? ordered_json(value) : ordered_json();
}

ordered_json json_of(const service_line& s) {
  auto places = ordered_json::array();
  for (auto& p : s.places) places.push_back({{"node", p.node.text}, {"ordinal", p.ordinal}, {"role", name_of(p.role)}});
  return {{"resource", s.resource.text},
          {"group", text_or_null(s.group)},
          {"cloned", s.cloned},
          {"promotable", s.promotable},
          {"wanted", name_of(s.wanted)},
          {"managed", s.managed},
          {"state", word_of(s.now)},
          {"cause", cause_json(s.cause)},
          {"too_many", s.too_many},
          {"pair_failover", s.pair_failover},
          {"stand_in_override", or_null(s.stand_in_override.has_value(), s.stand_in_override == true ? "on" : "off")},
          {"again", s.again ? ordered_json(text_of(*s.again)) : ordered_json()},
          {"assigned", s.assigned.value == 0 ? ordered_json() : ordered_json(s.assigned.value)},
          {"places", places}};
}

ordered_json json_of(const console::overdue_line& o) {
  return {{"resource", o.resource.text},
          {"ordinal", o.ordinal},
          {"node", o.node.text},
          {"action", name_of(o.action)},
          {"act", o.act.value},
          {"since", text_of(o.since)},
          {"timeout_ms", o.timeout.count() / 1'000'000},
          {"age_ms", o.age.count() / 1'000'000},
          {"node_joined", o.reachable}};
}

ordered_json json_of(const console::proof_line& p) {
  return {{"node", p.node.text},
          {"boot", p.boot.value},
          {"joined", p.here},
          {"left_over", p.left_over},
          {"attempt_open", p.attempt},
          {"devices", texts_of(p.devices)},
          {"last_failure", text_or_null(p.last_failure)},
          {"may_run", texts_of(p.held)},
          {"and_more", p.more}};
}

// A detached member has an end, all others a beginning.
ordered_json time_or_null(const console::member_line& m, bool end) {
  return m.since && end == (m.here == console::presence::detached) ? ordered_json(text_of(*m.since)) : ordered_json();
}

ordered_json cluster_json(const console::cluster_status& c, const node_builds& builds) {
  ordered_json out{{"name", c.name},         {"lineage", to_hex(c.lineage.bytes)}, {"level", c.level},
                   {"index", c.index.value}, {"version", c.configuration.value},   {"fencing", name_of(c.fencing)}};
  out["halted"] = or_null(!c.halted.empty(), c.halted);
  out["members"] = list_of(c.members, [&](auto& m) {
    const auto build = builds.find(m.node.text);
    return ordered_json{{"node", m.node.text},
                        {"state", name_of(m.here)},
                        {"configured", m.configured},
                        {"since", time_or_null(m, false)},
                        {"until", time_or_null(m, true)},
                        {"evidence", or_null(!m.evidence.empty(), m.evidence)},
                        {"session", or_null(m.session.value != 0, m.session.value)},
                        {"boot", or_null(m.boot.value != 0, m.boot.value)},
                        {"not_probed", m.not_probed},
                        {"witness", m.witness},
                        {"light", m.light},
                        {"site", or_null(!m.site.empty(), m.site)},
                        {"restricted", m.restricted},
                        {"runs_in", m.runs_in.text},
                        {"rests", m.rests},
                        {"given_up", m.given_up},
                        {"build", build == builds.end() ? ordered_json() : ordered_json(build->second)}};
  });
  out["voters"] =
      list_of(c.voters, [](auto& v) { return ordered_json{{"node", v.node.text}, {"standing", name_of(v.as)}}; });
  out["holders"] = list_of(c.holders, [](auto& h) {
    return ordered_json{
        {"resource", h.resource.text}, {"ordinal", h.ordinal},
        {"node", h.node.text},         {"phase", name_of(h.now)},
        {"role", name_of(h.role)},     {"exit_code", h.exit_code},
        {"stand_in", h.stands_in},     {"open_act", h.open ? ordered_json(name_of(*h.open)) : ordered_json()}};
  });
  out["failures"] = list_of(c.failures, [](auto& f) {
    return ordered_json{{"resource", f.resource.text},
                        {"node", f.node.text},
                        {"count", f.count},
                        {"last", text_of(f.last)},
                        {"exit_code", f.exit_code},
                        {"note", f.note},
                        {"operation", or_null(!f.operation.empty(), f.operation)}};
  });
  out["fence_attempts"] = list_of(c.attempts, [](auto& a) {
    return ordered_json{{"target", a.target.text},
                        {"executor", a.executor.text},
                        {"since", text_of(a.opened_at)},
                        {"note", a.note},
                        {"failed", a.failed},
                        {"failures", a.failures},
                        {"last_error", or_null(!a.last_error.empty(), a.last_error)}};
  });
  out["operations"] = list_of(c.operations, operation_json);
  out["directives"] = list_of(c.directives, [](auto& d) {
    return ordered_json{{"kind", name_of(d.kind)},
                        {"subject", d.subject},
                        {"role", name_of(d.role)},
                        {"to", or_null(!d.to.empty(), d.to.text)},
                        {"node", or_null(!d.node.empty(), d.node.text)},
                        {"progress", procedure_json(d)},
                        {"owner", d.owner},
                        {"origin", origin_json(d.origin)},
                        {"other_claims", list_of(d.other_claims, claim_json)},
                        {"note", d.note},
                        {"expires", d.expires ? ordered_json(text_of(*d.expires)) : ordered_json()},
                        {"left_ms", d.left ? ordered_json(d.left->count() / 1'000'000) : ordered_json()}};
  });
  out["calendars"] = list_of(c.calendars, [](auto& off) {
    return ordered_json{{"node", off.node.text}, {"ahead_ms", off.ahead.count() / 1'000'000}};
  });
  const auto convert = [](const auto& line) { return json_of(line); };
  out["services"] = list_of(c.services, convert);
  out["waits"] = list_of(c.waits, wait_json);
  out["replication"] = replication_json(c);
  out["overdue"] = list_of(c.overdue, convert);
  out["proofs_wanted"] = list_of(c.proofs, convert);
  out["left_out"] = c.left_out;
  return out;
}

ordered_json finding_json(const console::finding& f, const ordered_json& caused_by) {
  const auto text = [](const std::string& value) { return or_null(!value.empty(), value); };
  const auto name = [](const auto& each) { return each.text; };
  return {{"kind", entry_of(f.kind).name},
          {"severity", name_of(f.how)},
          {"urgency", urgency_word(urgency_of(f))},
          {"caused_by", caused_by},
          {"node", text(f.node.text)},
          {"resource", text(f.resource.text)},
          {"device", text(f.device.text)},
          {"name", text(f.name)},
          {"nodes", list_of(f.nodes, name)},
          {"resources", list_of(f.resources, name)},
          {"more_resources", f.more_resources},
          {"action", f.action ? ordered_json(name_of(*f.action)) : ordered_json()},
          {"count", f.count},
          {"exit_code", f.exit_code ? ordered_json(*f.exit_code) : ordered_json()},
          {"result", text(f.result)},
          {"time_ms", f.time ? ordered_json(f.time->count() / 1'000'000) : ordered_json()},
          {"cause", text(f.cause)},
          {"what", f.what},
          {"impact", text(f.impact)},
          {"way_out", text(f.way_out)},
          {"command", text(f.next_command)}};
}

void add_problems(const std::vector<problem>& all, ordered_json& out) {
  const auto worst = worst_urgency(all);
  out["health"] = worst == console::urgency::notice ? "ok" : urgency_word(worst);
  for (const auto* list : {"notices", "pending", "findings"}) out[list] = ordered_json::array();
  const auto append = [&](const console::finding& f, const ordered_json& caused_by) {
    out[f.how == console::severity::remark ? "notices" : "pending"].push_back(text_of(f));
    out["findings"].push_back(finding_json(f, caused_by));
  };
  for (const auto& p : all) {
    const auto index = out["findings"].size();
    append(p.cause, nullptr);
    for (const auto& f : p.consequences) append(f, index);
  }
}

ordered_json failover_json(const console::failover_summary& f) {
  return {{"node", f.node.text},
          {"at", text_of(f.from)},
          {"duration_ms", std::chrono::floor<std::chrono::milliseconds>(span(f.from, f.to)).count()},
          {"complete", f.over},
          {"recovered", f.recovered},
          {"not_recovered", f.not_recovered},
          {"resource", text_or_null(f.resource.text)},
          {"outage", f.outage == 0 ? ordered_json() : ordered_json(f.outage)}};
}

ordered_json quorum_json(const console::quorum_view& q) {
  return {
      {"quorate", q.state == console::quorum_state::yes}, {"votes", q.votes}, {"needed", q.needed}, {"total", q.total}};
}

} // namespace status_json_detail

nlohmann::ordered_json status_json(const console::node_status& s, const selection& of, const node_builds& builds) {
  using namespace status_json_detail;
  ordered_json out{{"node", s.node.text},
                   {"session", s.session ? ordered_json(s.session->value) : ordered_json()},
                   {"kept-out", s.kept_out},
                   {"fence-troubles", s.fence_troubles},
                   {"history-trouble", s.history_trouble},
                   {"no_agent_commands", s.agents.no_commands},
                   {"part", name_of(s.replica.as)},
                   {"leader", or_null(!s.replica.leader.empty(), s.replica.leader.text)},
                   {"survives", survival_text(s)},
                   {"survival", survival_json(s)},
                   {"sites", sites_json(s)},
                   {"unled_ms", s.unled ? ordered_json(s.unled->count() / 1'000'000) : ordered_json()},
                   {"chosen", s.replica.chosen.value},
                   {"newest_known", s.replica.newest_known.value},
                   {"snapshot", s.replica.snapshot.value}};
  out["cluster"] = s.cluster ? cluster_json(only(of, *without_stale_reports(s).cluster), builds) : ordered_json();
  out["links"] = list_of(s.links, [](auto& l) {
    return ordered_json{{"peer", l.peer.text}, {"datagrams", l.datagrams}, {"stream", l.stream}};
  });
  out["refused"] = list_of(s.refused, [](auto& r) {
    return ordered_json{{"why", r.why},
                        {"count", r.count},
                        {"last_from", r.last_from},
                        {"last_as", or_null(!r.last_who.empty(), r.last_who)},
                        {"last_at", text_of(r.last)}};
  });
  out["quorum"] = s.cluster ? quorum_json(quorum_of(s)) : ordered_json();
  out["last_failover"] = s.last_failover ? failover_json(*s.last_failover) : ordered_json();
  const auto judged = health_report_of(s);
  out["fencing_state"] = or_null(s.cluster.has_value(), name_of(judged.fencing));
  add_problems(judged.problems, out);
  return out;
}

} // namespace troupe::cli
