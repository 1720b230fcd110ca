#include "tools/client/views/outages.hpp"

#include "conf/timers.hpp"
#include "messages/outages/text.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace troupe::cli {

namespace outage_views {

using nlohmann::ordered_json;

ordered_json step_json(const outages::step& s) {
  const bool is_open = s.result == outages::step_result::in_progress;
  return {{"kind", name_of(s.kind)},
          {"node", s.node.text},
          {"resource", text_or_null(s.resource.text)},
          {"action", text_or_null(s.kind == outages::step_kind::action ? config::name_of(s.action) : "")},
          {"began", text_of(s.from)},
          {"ended", is_open ? ordered_json() : ordered_json(text_of(s.to))},
          {"result", name_of(s.result)},
          {"error", text_or_null(s.error)},
          {"text", outages::step_text(s)}};
}

} // namespace outage_views

std::string outages_text(const std::vector<outages::account>& all) {
  std::vector<table_row> rows;
  for (const auto& a : all)
    rows.push_back({date_text(a.what.began), outages::resources_text(a.what), outages::downtime_text(a),
                    printable(outages::story_text(a.what))});
  return table_of(rows);
}

std::string outage_steps_text(const outages::account& a) {
  std::vector<table_row> rows;
  for (const auto& s : a.what.steps) {
    const auto end = s.result == outages::step_result::in_progress ? a.as_of : s.to;
    rows.push_back({"+" + outages::length_text(span(a.what.began, s.from)), outages::length_text(span(s.from, end)),
                    printable(outages::step_text(s) + (s.error.empty() ? "" : ": " + s.error))});
  }
  const auto omitted = a.what.omitted_steps;
  return table_of(rows, "    ") + (omitted > 0 ? fmt::format("    ({} steps omitted)\n", omitted) : "");
}

std::string outage_text(const outages::account& a) {
  return printable(outages::resources_text(a.what) + " " + outages::downtime_text(a) + ": " +
                   outages::story_text(a.what));
}

nlohmann::ordered_json outage_json(const outages::account& a) {
  using nlohmann::ordered_json;
  const auto& o = a.what;
  auto nodes = texts_of(o.other_nodes);
  if (!o.why.node.empty()) nodes.insert(nodes.begin(), o.why.node.text);
  auto resources = ordered_json::array();
  for (const auto& r : o.resources)
    resources.push_back({{"name", r.resource.text},
                         {"from", text_or_null(r.from.text)},
                         {"to", text_or_null(r.to.text)},
                         {"state", name_of(r.is)}});
  return {{"id", o.id},
          {"entry", o.entry.value},
          {"planned", o.is_planned()},
          {"cause", name_of(o.why.kind)},
          {"nodes", nodes},
          {"resource", text_or_null(o.why.resource.text)},
          {"error", text_or_null(o.why.error)},
          {"user", text_or_null(o.why.user)},
          {"began", text_of(o.began)},
          {"ended", o.is_over() ? ordered_json(text_of(o.changed)) : ordered_json()},
          {"downtime_ms", a.downtime().count()},
          {"latest_begin", text_of(o.began + o.begin_range)},
          {"least_downtime_ms", a.least_downtime().count()},
          {"continued_in", o.continued_in != 0 ? ordered_json(o.continued_in) : ordered_json()},
          {"uncertain", text_or_null(o.doubt == outages::uncertainty::none ? "" : name_of(o.doubt))},
          {"relapses", o.relapses},
          {"resource_count", o.affected},
          {"resources", resources},
          {"steps", list_of(o.steps, outage_views::step_json)},
          {"omitted_steps", o.omitted_steps},
          {"text", outages::story_text(o)}};
}

std::string last_failover_text(const console::node_status& s) {
  if (!s.last_failover || !s.cluster) return {};
  for (const auto& a : s.cluster->outages)
    if (a.what.id == s.last_failover->outage)
      return "Last failover: " + date_text(a.what.began) + ", " + outage_text(a);
  return {};
}

} // namespace troupe::cli
