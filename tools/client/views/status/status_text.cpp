#include "tools/client/views/status/status_text.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "messages/console/procedure_text.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/claim_text.hpp"
#include "tools/client/views/colours.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/status/services_text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace status_detail {

using console::node_status;
using console::urgency;

constexpr std::size_t max_progress_shown = 10; // without --verbose

std::string section(const std::string& title, const std::string& body) {
  return body.empty() ? "" : "\n" + title + "\n" + body;
}

std::string problem_lines(const problem& p, const text_options& o) {
  auto label = urgency_label(p.label);
  auto head = label.empty() ? p.cause.what : fmt::format("{:<10}{}", label, p.cause.what);
  if (o.verbose) head += fmt::format(" [{}]", entry_of(p.cause.kind).name);
  auto out = "  " + (o.colours ? in_colour(health_of(p.label), head) : head) + "\n";
  for (auto& line : detail_lines(p, o.verbose)) out += std::string(label.empty() ? 4 : 12, ' ') + line + "\n";
  return out;
}

std::string problems_text(const std::vector<problem>& all, const text_options& o) {
  std::string serious, progress;
  std::size_t in_progress = 0;
  for (auto& p : all)
    if (p.label <= urgency::warning)
      serious += problem_lines(p, o);
    else if (p.label == urgency::progress && (o.verbose || ++in_progress <= max_progress_shown))
      progress += problem_lines(p, o);
  if (in_progress > max_progress_shown) progress += fmt::format("  and {} more\n", in_progress - max_progress_shown);
  return section("Problems", serious) + section("In progress", progress);
}

std::string notices_text(const std::vector<problem>& all, const text_options& o) {
  std::string out;
  for (auto& p : all)
    if (p.label == urgency::notice) out += problem_lines(p, o);
  return section("Notices", out);
}

std::string nodes_text(const std::vector<node_row>& nodes, const text_options& o) {
  std::vector<table_row> rows{{"NODE", "STATE", "ROLE", "SESSION", "BOOT", "BUILD", ""}};
  std::vector<health> states{health::good};
  for (auto& n : nodes) {
    const auto build = o.builds.find(n.name);
    rows.push_back(
        {n.name, n.state, n.part, n.session, n.boot, build == o.builds.end() ? "unknown" : build->second, n.more});
    states.push_back(n.is);
  }
  if (!o.verbose)
    for (auto& row : rows) row.erase(row.begin() + 3, row.begin() + 6);
  if (std::ranges::any_of(nodes, [](auto& n) { return !n.site.empty(); })) {
    rows[0].insert(rows[0].begin() + 1, "SITE");
    for (std::size_t i = 0; i < nodes.size(); ++i)
      rows[i + 1].insert(rows[i + 1].begin() + 1, nodes[i].site.empty() ? "-" : nodes[i].site);
  }
  return section("Nodes", table_of(rows, "  ", o.colours ? states : std::vector<health>{}));
}

// Whether nothing configured is called so any more, as far as the answer goes: what was left out of it may be.
bool no_longer_configured(const console::cluster_status& c, const std::string& name) {
  auto is_service = [&](auto& s) {
    return (s.resource.text == name && s.now != console::service_state::removed) || s.group == name;
  };
  auto is_node = [&](auto& m) { return m.configured && m.node.text == name; };
  return c.left_out == 0 && !name.empty() && std::ranges::none_of(c.services, is_service) &&
         std::ranges::none_of(c.members, is_node);
}

std::string expiry_text(const console::directive_line& d) {
  if (!d.expires) return {};
  return " until " + date_text(*d.expires) + (d.left ? fmt::format(" ({} left)", console::rough_duration(*d.left)) : "");
}

std::string request_age_text(const console::directive_line& d) {
  return d.age ? fmt::format(", {}{} ago", d.may_be_older ? "at least " : "", console::rough_duration(*d.age)) : "";
}

std::string directives_text(const console::cluster_status& c) {
  std::vector<table_row> rows;
  for (auto& claim : listed_claims(c)) {
    auto row = request_row_of(c, claim);
    rows.push_back({row.subject, row.what, row.by, row.more});
  }
  return rows.empty() ? "" : "\nOperator requests\n" + table_of(rows, "  ");
}

std::string failures_text(const console::cluster_status& c) {
  std::vector<table_row> rows;
  for (auto& f : c.failures) {
    auto more = f.note == agents::ocf::meaning_of(f.exit_code) ? std::string{} : f.note; // it is told with the code
    if (no_longer_configured(c, f.resource.text))
      more += fmt::format("{}(no longer configured; clear with `troupe cleanup {}`)", more.empty() ? "" : " ",
                          f.resource.text);
    rows.push_back(
        {f.resource.text, f.node.text,
         fmt::format("fail count {}", f.count),
         (f.operation.empty() ? "last error: " : f.operation + " failed: ") + agents::ocf::exit_text(f.exit_code),
         date_text(f.last), more});
  }
  return rows.empty() ? "" : "\nFailed actions\n" + table_of(rows, "  ");
}

std::string refused_text(const node_status& s) {
  std::vector<table_row> rows;
  for (auto& r : s.refused)
    if (!is_routine(r))
      rows.push_back({r.why, times(r.count), "last at " + date_text(r.last),
                      fmt::format("from {}{}", r.last_from, r.last_who.empty() ? "" : ", as " + r.last_who)});
  return rows.empty() ? "" : "\nConnections rejected by " + s.node.text + "\n" + table_of(rows, "  ");
}

std::string details_text(const node_status& s) {
  auto& c = *s.cluster;
  std::string waits;
  for (auto& w : c.waits) waits += "  " + w.what + "\n";
  std::vector<table_row> rows{{"Answering node", fmt::format("{} ({})", s.node.text, name_of(s.replica.as))},
                              {"Last log entry", fmt::format("{} at {}", c.index.value, date_text(c.now))},
                              {"Configuration version", std::to_string(c.configuration.value)},
                              {"Feature level", std::to_string(c.level)},
                              {"Lineage", to_hex(byte_view(c.lineage.bytes).first(4))}};
  return section("Waiting", waits) + section("Details", table_of(rows, "  "));
}

std::size_t lines_in(const std::string& text) {
  return static_cast<std::size_t>(std::ranges::count(text, '\n'));
}

} // namespace status_detail

std::string unled_text(stamp as_of) {
  return fmt::format("NO QUORUM: the data below may be out of date. Last update: {}\n", date_text(as_of));
}

std::vector<console::directive_line> listed_claims(const console::cluster_status& c) {
  std::vector<console::directive_line> out;
  for (const auto& d : c.directives)
    if (d.effect != console::start_effect::none) out.append_range(claims_in(d));
  return out;
}

request_row request_row_of(const console::cluster_status& c, const console::directive_line& d) {
  using namespace status_detail;
  auto what = std::string(name_of(d.kind));
  if (d.kind == command::directive_kind::target_role) what = "target: " + std::string(name_of(d.role));
  if (d.kind == command::directive_kind::move) what = "move to " + d.to.text;
  if (d.kind == command::directive_kind::ban)
    what = (d.role == config::role::promoted ? "banned from promotion on " : "banned from ") + d.node.text;
  if (d.restart) what = "restart " + console::restart_text(*d.restart);
  if (d.rolling) what = "rolling update " + console::rolling_text(*d.rolling);
  auto more = d.note + expiry_text(d);
  if (d.rolling && d.rolling->runner.empty())
    more += fmt::format("{}(run `troupe rolling --resume -- COMMAND`, or `troupe rolling --cancel`)",
                        more.empty() ? "" : " ");
  if (d.effect == console::start_effect::overrides_configuration)
    more += fmt::format("{}(overrides `target = \"stopped\"`; remove that key with `troupe edit`)",
                        more.empty() ? "" : " ");
  if (no_longer_configured(c, d.subject))
    more += fmt::format("{}(no longer configured; remove with `{}`)", more.empty() ? "" : " ",
                        console::lifting(d.kind, d.subject));
  return {d.subject.empty() ? "(cluster)" : d.subject, what, claimant_text(d) + request_age_text(d), more};
}

std::string status_text(const console::node_status& s, const text_options& o) {
  using namespace status_detail;
  auto view = view_of(s);
  auto state = std::string(health_text(view.problems));
  if (o.colours) state = in_colour(headline_of(view).is, state);
  auto end = refused_text(s) + notices_text(view.problems, o);
  if (!s.cluster) return fmt::format("Node {}: {}\n", s.node.text, state) + problems_text(view.problems, o) + end;
  auto& c = *s.cluster;
  std::erase_if(view.nodes, [&](auto& n) { return !wanted(o.only, n); });
  std::erase_if(view.services, [&](auto& row) { return !wanted(o.only, row); });
  auto out = fmt::format("Cluster {}: {}    {}\n", c.name, state, view.summary);
  if (view.no_quorum)
    out += unled_text(c.now);
  else if (!view.survives.empty())
    out += view.survives + "\n";
  if (!view.last_failover.empty()) out += view.last_failover + "\n";
  out += problems_text(view.problems, o) + nodes_text(view.nodes, o);
  end = replicas_text(c, view.services) + directives_text(c) + failures_text(c) +
        (c.left_out > 0 ? fmt::format("{} entries omitted\n", c.left_out) : "") +
        end + (o.verbose ? details_text(s) : "");
  constexpr std::size_t around = 4, least = 5; // headings and the prompt below; rows that are shown anyway
  auto taken = lines_in(out) + lines_in(end) + around;
  auto rows = o.lines == 0 ? view.services
                           : folded(view.services, std::max(o.lines > taken ? o.lines - taken : 0, least));
  out += services_text(rows, o.colours);
  if (rows.size() < view.services.size()) out += "  Run `troupe status --all` to list every resource.\n";
  return out + end;
}

nlohmann::ordered_json sites_json(const console::node_status& s) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& site : site_views(s))
    out.push_back({{"site", site.name},
                   {"state", name_of(site.state)},
                   {"nodes", texts_of(site.nodes)},
                   {"online", texts_of(site.online)},
                   {"votes", site.votes}});
  return out;
}

} // namespace troupe::cli
