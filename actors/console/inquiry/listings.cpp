#include "actors/console/inquiry/listings.hpp"

#include "actors/cluster/attributes/level_attributes.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/outages/accounts.hpp"
#include "actors/cluster/outages/availability_logs.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/removed_requests.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/console/inquiry/plan_view.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/trust.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/operations/text.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace version_lines {

using cluster::kept_version;
using cluster::kept_version_key;

version_line line_of(const cluster::state& s, log_index version, const kept_version& v) {
  version_line out{version, {}, v.node.text, cut(v.user, max_noted), v.note, false, {}};
  if (v.at) out.at = cluster::date_of(s, *v.at);
  return out;
}

} // namespace version_lines

using namespace version_lines;

std::optional<stamp> formed_at(const std::vector<event>& history) {
  if (history.empty() || history.front().index != log_index{1}) return std::nullopt;
  return history.front().at;
}

version_line active_version(const cluster::state& s) {
  const auto version = s.version_of(cluster::configuration_key{});
  const auto* kept = s.find(kept_version_key{version});
  auto line = kept != nullptr ? line_of(s, version, kept->value) : version_line{version};
  line.note.clear();
  line.in_force = true;
  return line;
}

version_list list_versions(const cluster::state& s, std::optional<stamp> formed) {
  version_list out;
  auto present = s.version_of(cluster::configuration_key{});
  const config::cluster* before = nullptr;
  for (const auto& [key, found] : s.all<kept_version_key>()) {
    const auto* what = found.value.what ? found.value.what.get() : &s.config().value;
    auto line = line_of(s, key.version, found.value);
    line.in_force = key.version == present;
    if (before != nullptr) add_changes(line.changes, out.left_out, *before, *what);
    before = what;
    out.versions.insert(out.versions.begin(), std::move(line));
  }
  if (out.versions.empty()) out.versions.push_back({present, {}, {}, {}, {}, true, {}});
  if (auto& oldest = out.versions.back(); oldest.version == log_index{} && !oldest.at) oldest.at = formed;
  return out;
}

result<config_answer> find_version(const cluster::state& s, log_index version) {
  if (const auto* found = s.find(kept_version_key{version}); found != nullptr && found->value.what) {
    const auto& v = found->value;
    config_answer out{version, *v.what, {}, true, {cluster::requests_for_rollback(s, version)}};
    if (v.at)
      out.applied = event{version,
                          cluster::date_of(s, *v.at),
                          v.node.text,
                          cut(v.user, max_noted),
                          reason::operator_request,
                          v.note,
                          refusal::none,
                          {},
                          {}};
    return out;
  }
  std::string all;
  for (const auto& [key, found] : s.all<kept_version_key>())
    all += fmt::format("{}{}", all.empty() ? "" : ", ", key.version.value);
  return failure(fmt::format("version {} is not stored; {}", version.value,
                             all.empty() ? "the configuration has not been changed yet" : "stored versions: " + all));
}

namespace operation_view_detail {

operations::summary line_of(const cluster::state& s, const operations::record& r, stamp now) {
  return operations::summary_of(r, now, cluster::date_of(s, r.began));
}

finding finding_of(const operations::summary& line) {
  const auto state = line.why ? line.why->text : line.step_text;
  return {.kind = line.ended ? finding_kind::operation_failed : finding_kind::operation_running,
          .node = line.node,
          .resource = line.resource,
          .name = std::to_string(line.id.value),
          .cause = line.title + ": " + state};
}

} // namespace operation_view_detail

operation_list list_operations(const cluster::state& s, log_index only, stamp now) {
  operation_list out;
  for (const auto& [key, found] : s.all<cluster::operation_key>()) {
    if (only != log_index{} && key.id != only) continue;
    out.lines.push_back(operation_view_detail::line_of(s, found.value, now));
    if (key.id == only) out.full = found.value;
  }
  return out;
}

void add_operations(cluster_status& out, const cluster::state& s, stamp now) {
  using namespace operation_view_detail;
  for (const auto& [key, found] : s.all<cluster::operation_key>()) {
    const auto& r = found.value;
    if (r.result && !r.result->needs_attention) continue;
    out.operations.push_back(line_of(s, r, now));
    if (!std::visit([](const auto& what) { return what.has_findings; }, r.what)) continue;
    add(out.findings, finding_of(out.operations.back()));
    // Monitoring knows `troupe leave` by this kind. After the drain, the node's own standby causes it.
    if (std::holds_alternative<operations::leave>(r.what) && r.admitted && !r.result && !r.shutdown)
      out.findings.back().kind = finding_kind::node_leaving;
  }
}

namespace backup_detail {

using command::directive_kind;
using command::origin_kind;

// The nodes of the site. Empty if an operator has ended its standby for one of them.
std::vector<node_name> whole_site_in_standby(const cluster::state& s, const std::string& site) {
  auto nodes = config::nodes_in(s.config().value, site);
  for (const auto& node : nodes)
    if (cluster::find_claim(s, {directive_kind::standby, node.text}, {origin_kind::site, site}) == nullptr) return {};
  return nodes;
}

// The claims of operations, shutdowns and locks are left out, because the cluster ends them by itself.
std::vector<command::directive> requests_of(const cluster::state& s, const cluster::directive_key& key,
                                            const cluster::directive& record) {
  if (key.kind == directive_kind::fence || key.kind == directive_kind::shutdown ||
      key.kind == directive_kind::restart || key.kind == directive_kind::rolling)
    return {};
  std::vector<command::directive> out;
  if (auto own = cluster::lasting_request(key, record)) out.push_back(std::move(*own));
  for (const auto* claim : cluster::claims_of(record)) {
    if (claim->origin.kind == origin_kind::ticket) out.push_back(cluster::request_for(key, *claim));
    if (claim->origin.kind != origin_kind::site) continue;
    const auto nodes = whole_site_in_standby(s, claim->origin.name);
    if (nodes.empty() && out.empty())
      out.push_back(cluster::request_for(key, *claim));
    else if (!nodes.empty() && nodes.front().text == key.subject)
      out.push_back(cluster::request_for({key.kind, claim->origin.name}, *claim));
  }
  return out;
}

void add_directives(backup_data& out, const cluster::state& s) {
  const command::provenance restorer{.level = s.constitution().level, .by = {{}, "restore"}};
  for (const auto& [key, found] : s.all<cluster::directive_key>())
    for (auto& saved : requests_of(s, key, found.value)) {
      if (saved.expires) saved.expires = cluster::date_of(s, *saved.expires);
      // A directive can outlive the resource or node that it names.
      if (cluster::check(s, {restorer, saved}) == refusal::none)
        out.of_operators.directives.push_back(std::move(saved));
    }
}

void add_attributes(backup_data& out, const cluster::state& s) {
  for (const auto& [key, found] : s.all<cluster::attribute_key>()) {
    if (key.lasts != command::lifetime::forever || key.name == cluster::level_raise_attribute) continue;
    command::attribute_item item{key.node, key.lasts, key.name, found.value.value};
    if (key.name.starts_with(config::secret_attribute)) {
      if (!config::is_restricted(s.config().value, key.node)) out.secrets.push_back(std::move(item));
    } else if (cluster::find_reserved_attribute(key.name) == nullptr || key.name == cluster::slowest_off_attribute) {
      (found.origin.why == reason::result ? out.of_agents : out.of_operators.attributes).push_back(std::move(item));
    }
  }
}

} // namespace backup_detail

backup_data backup_of(const cluster::state& s) {
  backup_data out{s.version_of(cluster::configuration_key{}), s.config().value};
  backup_detail::add_directives(out, s);
  backup_detail::add_attributes(out, s);
  out.of_operators.as_of = s.index();
  for (const auto& [key, found] : s.all<cluster::ticket_key>())
    if (found.value.state == command::ticket_state::granted) out.granted_tickets.push_back(key.name);
  return out;
}

// Without quorum nobody knows how an outage went on, so the totals and the report end with the log.
outage_list outage_listing(const cluster::state& s, stamp now, const ask_history& asked, bool has_quorum) {
  const auto known_until = has_quorum ? std::max(now, s.now()) : s.now();
  if (!asked.of_availability)
    return {cluster::all_outages(s, now), cluster::availabilities(s, known_until), has_quorum};
  if (!s.has(feature::outage_ranges)) return {.has_quorum = has_quorum};
  outage_list out{.has_quorum = has_quorum, .as_of = cluster::date_of(s, std::max(now, s.now()))};
  const auto until = std::min(asked.filter.until.value_or(out.as_of), out.as_of);
  out.report = cluster::outage_rules::availability_report(
      s, asked.filter.subjects, asked.filter.since.value_or(until - usual_report_period), until, known_until);
  std::size_t days = 0;
  for (auto& line : out.report)
    if (days += line.days.size(); days > max_report_days) line.days.clear();
  return out;
}

} // namespace troupe::console
