#include "tools/client/views/why_text.hpp"

#include "messages/config/numbered.hpp"
#include "messages/events/text.hpp"
#include "messages/types/for_people.hpp"
#include "tools/client/views/event_json.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/status/status_text.hpp"

#include <fmt/format.h>

#include <set>
#include <sstream>

namespace troupe::cli {

namespace why_detail {

constexpr std::size_t max_outputs_shown = 3;

constexpr std::size_t max_causes_shown = 20; // the newest; what it waits for shall be in sight

using nlohmann::ordered_json;

std::string numbers(const std::vector<log_index>& all) {
  std::string out;
  for (auto& i : all) out += fmt::format("{}#{}", out.empty() ? "" : ", ", i.value);
  return out;
}

std::string what_of(const console::event& e) {
  auto text = console::display_text(e);
  if (!e.user.empty())
    text += " -- " + user_text(e.user) + " on " + e.node;
  else if (e.why != reason::none && e.why != reason::result)
    text += " (" + std::string(plain_text(e.why)) + ")";
  if (!e.causes.empty()) text += "  <- " + numbers(e.causes);
  return text;
}

ordered_json score_json(const console::node_score& n) {
  auto parts = ordered_json::array();
  for (auto& p : n.parts) parts.push_back({{"rule", p.rule}, {"value", p.value}});
  return {{"node", n.node.text}, {"use", n.use},       {"may_run", !n.out},
          {"score", n.total},    {"chosen", n.chosen}, {"failed_starts", n.failed_starts},
          {"parts", parts}};
}

} // namespace why_detail

std::string why_text(const console::explanation& e) {
  using namespace why_detail;
  std::string out;
  if (e.unled) out += unled_text(*e.unled) + "\n";
  for (auto& line : e.now) out += line + "\n";
  if (e.cause) out += "Cause: " + text_of(*e.cause) + "\n";
  for (std::size_t i = 0; i < std::min(e.outputs.size(), max_outputs_shown); ++i)
    out += "\n" + agent_output_text(e.outputs[i]);
  if (e.outputs.size() > max_outputs_shown)
    out += fmt::format("and the output of {} earlier failures; see `--json`\n", e.outputs.size() - max_outputs_shown);
  if (!e.chain.empty()) {
    out += "\nCauses, newest first\n";
    std::vector<table_row> rows;
    for (auto& each : e.chain)
      if (rows.size() < max_causes_shown)
        rows.push_back({date_text(each.at), fmt::format("#{}", each.index.value), what_of(each)});
    out += table_of(rows, "  ");
  }
  if (e.chain.size() > max_causes_shown)
    out += fmt::format("  and {} earlier events; see `--json`\n", e.chain.size() - max_causes_shown);
  else if (e.longer)
    out += "  and earlier events; see `troupe history --json`\n";
  if (!e.forgotten.empty())
    out += "  " + numbers(e.forgotten) + (e.forgotten.size() == 1 ? " is" : " are") +
           " no longer in this node's history. Try another node.\n";
  if (!e.placement.empty()) {
    out += "\nPlacement\n";
    for (auto& line : e.placement) out += "  " + line + "\n";
  }
  if (!e.waits.empty() || !e.others.empty()) {
    out += "\nWaiting\n";
    for (auto& w : e.waits) out += "  " + w.what + "\n";
    for (auto& o : e.others) out += "  " + o + "\n";
  }
  return out;
}

nlohmann::ordered_json why_json(const console::explanation& e) {
  using namespace why_detail;
  auto forgotten = ordered_json::array();
  for (auto& i : e.forgotten) forgotten.push_back(i.value);
  return {{"subject", e.subject},
          {"unled_as_of", e.unled ? ordered_json(text_of(*e.unled)) : ordered_json()},
          {"now", e.now},
          {"cause", cause_json(e.cause)},
          {"chain", list_of(e.chain, event_json)},
          {"forgotten", forgotten},
          {"longer", e.longer},
          {"placement", {{"text", e.placement}, {"nodes", list_of(e.nodes, score_json)}}},
          {"waits", list_of(e.waits, wait_json)},
          {"others", e.others},
          {"outputs", agent_outputs_json(e.outputs)}};
}

std::string agent_output_text(const console::output_line& output) {
  auto out = fmt::format("Output of the failed {} of {} on {}\n", output.call, output.resource.text, output.node.text);
  std::istringstream lines(output.text);
  for (std::string line; std::getline(lines, line);) out += "  " + line + "\n";
  return out;
}

nlohmann::ordered_json agent_outputs_json(const std::vector<console::output_line>& outputs) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& o : outputs)
    out.push_back({{"resource", o.resource.text},
                   {"node", o.node.text},
                   {"action", o.call},
                   {"exit_code", o.exit_code},
                   {"text", o.text}});
  return out;
}

std::vector<conf::section> definitions_of(const config::cluster& c, const std::string& subject) {
  std::set<std::string> names{subject};
  for (const auto& g : c.groups)
    if (g.name.text == subject)
      for (const auto& member : g.members) names.insert(member.text);
  for (const auto& r : c.resources)
    if (r.name.text == subject) names.insert(config::written_name(r));
  auto out = conf::sections_of(c);
  std::erase_if(out, [&](const conf::section& s) {
    return (s.kind != "resource" && s.kind != "group") || !names.contains(s.name);
  });
  return out;
}

} // namespace troupe::cli
