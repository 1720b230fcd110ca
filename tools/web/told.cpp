#include "tools/web/told.hpp"

#include "conf/secrets.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/console/failovers.hpp"
#include "messages/outages/text.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/screens/actions.hpp"
#include "tools/client/screens/page.hpp"
#include "tools/client/views/claim_text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/client/views/view.hpp"
#include "tools/web/routes.hpp"
#include "tools/web/words.hpp"

#include <algorithm>
#include <map>

namespace troupe::web {

namespace told_detail {

using cli::health;
using nlohmann::ordered_json;

// Something of it should run, and nothing may: no node holds any of it.
bool is_nowhere(const cli::service_row& s, const std::vector<cli::node_row>& nodes) {
  return s.is != health::off && std::ranges::none_of(nodes, [&](const cli::node_row& n) {
           return std::ranges::find(n.holds, s.name, &cli::held_row::service) != n.holds.end();
         });
}

// `failed`: the time of the last failure, by which the page knows when to ask for the agent's output.
ordered_json services_json(const cli::cluster_view& v, const std::vector<console::failure_line>& failures) {
  std::map<std::string, stamp> failed;
  for (const auto& f : failures) failed[f.resource.text] = std::max(failed[f.resource.text], f.last);
  return list_of(v.services, [&](const cli::service_row& s) {
    return ordered_json{{"name", s.name},
                        {"group", s.group},
                        {"runs_on", s.runs_on},
                        {"nodes", s.nodes},
                        {"state", s.state},
                        {"is", word_of(s.is)},
                        {"nowhere", is_nowhere(s, v.nodes)},
                        {"failed", failed.contains(s.name) ? cli::text_of(failed.at(s.name)) : ""}};
  });
}

ordered_json nodes_json(const std::vector<cli::node_row>& rows) {
  return list_of(rows, [](const cli::node_row& n) {
    auto holds = list_of(n.holds, [](const cli::held_row& h) {
      return ordered_json{{"service", h.service}, {"ordinal", h.ordinal}, {"how", h.how}, {"is", word_of(h.is)}};
    });
    return ordered_json{{"name", n.name},      {"state", n.state},     {"part", n.part},
                        {"site", n.site},      {"more", n.more},       {"why", n.why},
                        {"is", word_of(n.is)}, {"running", n.running}, {"holds", std::move(holds)}};
  });
}

// `in_api`: POST /v1/commands can run it, so it gets a button.
ordered_json action_json(const screens::action& a) {
  const auto is_option = [](const std::string& word) { return word.starts_with('-'); };
  const auto* route = find_route("/v1/commands/" + a.words.front());
  return {{"words", a.words},
          {"subject", a.subject()},
          {"effect", a.effect},
          {"nodes", a.nodes ? ordered_json(*a.nodes) : ordered_json()},
          {"in_api", route != nullptr && std::ranges::none_of(a.words, is_option)},
          {"takes_reason", route != nullptr && route->takes_reason}};
}

ordered_json action_json(const std::optional<screens::action>& a) {
  return a ? action_json(*a) : ordered_json();
}

ordered_json requests_json(const console::cluster_status& c) {
  auto out = ordered_json::array();
  for (const auto& claim : cli::listed_claims(c)) {
    const auto row = cli::request_row_of(c, claim);
    out.push_back({{"subject", row.subject},
                   {"what", row.what},
                   {"by", row.by},
                   {"more", row.more},
                   {"undo", action_json(screens::undo_action(claim))}});
  }
  return out;
}

// Empty if the resource is not a virtual IP.
std::string ip_of(const config::resource& r) {
  if (config::is_address(r)) {
    const auto address = config::virtual_ip_of(r);
    return address ? address->ip : "";
  }
  const auto& type = r.agent.type;
  if (type != "IPaddr2" && type != "IPaddr" && type != "IPv6addr") return {};
  const auto found = r.params.find(type == "IPv6addr" ? "ipv6addr" : "ip");
  return found == r.params.end() || found->second == conf::mask ? "" : found->second;
}

ordered_json one_event(const console::event& e) {
  return {{"index", e.index.value},
          {"at", cli::text_of(e.at)},
          {"node", e.node},
          {"user", e.user.substr(0, e.user.find(' '))},
          {"why", e.why == reason::none ? std::string() : std::string(plain_text(e.why))},
          {"what", e.what},
          {"refused", e.refused == refusal::none ? std::string() : std::string(plain_text(e.refused))},
          {"causes", list_of(e.causes, [](log_index i) { return i.value; })},
          {"fencing", screens::is_about_fencing(e)}};
}

// Of an outage that lasts, only the resources that are still down.
std::string outage_subjects(outages::record o) {
  if (!o.is_over()) {
    std::erase_if(o.resources, [](const auto& each) { return each.is != outages::service_state::down; });
    o.affected = o.down;
  }
  return outages::resources_text(o);
}

health health_of(console::failover_step::how h) {
  return h == console::failover_step::how::done     ? health::good
         : h == console::failover_step::how::failed ? health::bad
                                                    : health::busy;
}

} // namespace told_detail

using namespace told_detail;

nlohmann::ordered_json cluster_json(const screens::known& k) {
  if (!k.status) return {{"trouble", k.trouble}};
  auto v = cli::view_of(*k.status);
  const auto of = cli::headline_of(v);
  ordered_json out{{"trouble", k.trouble}, {"name", v.name},         {"seen_by", v.seen_by}, {"leader", v.leader},
                   {"led", v.led},         {"survives", v.survives}, {"headline", of.text},  {"is", word_of(of.is)}};
  out["summary"] = v.summary;
  const auto& c = k.status->cluster;
  out["requests"] = c ? requests_json(*c) : ordered_json::array();
  out["findings"] = list_of(v.problems, [&](const cli::problem& p) {
    return ordered_json{{"kind", entry_of(p.cause.kind).name},
                        {"label", cli::urgency_label(p.label)},
                        {"what", p.cause.what},
                        {"details", cli::detail_lines(p)},
                        {"resource", p.cause.resource.text},
                        {"node", p.cause.node.text},
                        {"action", c ? action_json(screens::suggested_action(*c, p)) : ordered_json()},
                        {"is", word_of(cli::health_of(p.label))},
                        {"wrong", p.label != console::urgency::notice},
                        {"fencing", screens::is_about_fencing(p)}};
  });
  out["services"] = c ? services_json(v, c->failures) : ordered_json::array();
  out["replicas"] = c ? ordered_json(cli::replica_table(*c, v.services)) : ordered_json::array();
  out["index"] = c ? c->index.value : 0;
  if (v.no_quorum)
    out["no_quorum_for"] = std::chrono::floor<std::chrono::seconds>(k.status->unled.value_or(duration{})).count();
  out["nodes"] = nodes_json(v.nodes);
  return out;
}

nlohmann::ordered_json events_json(const std::deque<console::event>& events, bool anew) {
  return {{"anew", anew}, {"events", list_of(events, one_event)}};
}

nlohmann::ordered_json older_json(const std::vector<console::event>& events, bool is_complete) {
  return {{"complete", is_complete}, {"events", list_of(events, one_event)}};
}

static nlohmann::ordered_json outage_json(const outages::account& a) {
  const auto f = console::chart_of(a);
  auto since = [&](stamp at) { return span(f.from, at).count(); }; // milliseconds
  return {{"node", f.node},
          {"told", printable(outages::story_text(a.what))},
          {"over", f.over},
          {"lost", f.lost.value},
          {"at", cli::text_of(f.from)},
          {"lasts", since(f.to)},
          {"steps", list_of(f.steps,
                            [&](const console::failover_step& s) {
                              return ordered_json{{"what", s.what},
                                                  {"from", since(s.from)},
                                                  {"to", since(s.to)},
                                                  {"is", word_of(health_of(s.end))}};
                            })},
          {"resources", outage_subjects(a.what)},
          {"downtime", a.downtime().count()}};
}

nlohmann::ordered_json failovers_json(const screens::known& k) {
  auto out = ordered_json::array();
  if (!k.status || !k.status->cluster) return out;
  const auto& c = *k.status->cluster;
  for (auto a = c.outages.rbegin(); a != c.outages.rend(); ++a) out.push_back(outage_json(*a));
  return out;
}

nlohmann::ordered_json why_json(const screens::known& k, const std::string& definition) {
  ordered_json out{{"why_not", k.why_not}};
  if (!k.why) return out;
  out["subject"] = k.why->subject;
  out["now"] = k.why->now;
  out["waits"] = list_of(k.why->waits, [](const console::wait_line& w) { return w.what; });
  for (const auto& other : k.why->others) out["waits"].push_back(other);
  out["placement"] = k.why->placement;
  out["definition"] = definition;
  out["chain"] = list_of(k.why->chain, one_event);
  return out;
}

nlohmann::ordered_json actions_json(const screens::known& k, const std::string& subject) {
  auto out = ordered_json::array();
  if (!k.status || !k.status->cluster) return out;
  for (const auto& a : screens::actions_for(*k.status->cluster, subject))
    if (!a.nodes || !a.nodes->empty()) out.push_back(action_json(a));
  return out;
}

nlohmann::ordered_json addresses_json(const config::cluster& c) {
  auto out = ordered_json::array();
  for (const auto& r : c.resources)
    if (const auto ip = ip_of(r); !ip.empty()) out.push_back({{"resource", r.name.text}, {"ip", ip}});
  return out;
}

std::string event_text(std::string_view name, const nlohmann::ordered_json& data) {
  auto text = data.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace); // one line: it escapes line ends
  return "event: " + std::string(name) + "\ndata: " + text + "\n\n";
}

} // namespace troupe::web
