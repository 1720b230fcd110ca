#include "tools/troupe/catalog/listing.hpp"

#include "conf/reference/value_json.hpp"
#include "conf/secrets.hpp"
#include "conf/toml/nearest.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/catalog/constraints.hpp"
#include "tools/troupe/catalog/key_arguments.hpp"
#include "tools/troupe/catalog/section_states.hpp"
#include "tools/troupe/change.hpp"

#include <fmt/format.h>

#include <cctype>

namespace troupe::cli::catalog {

namespace listing {

using json = nlohmann::ordered_json;

constexpr std::size_t max_cell = 100; // bytes; `show` prints the whole value

struct layout {
  std::string noun;
  std::string plural; // the field in JSON
  std::string adder;  // the command that adds one
  refusal_kind unknown;
  std::string subject; // of a refusal
  bool has_state, runs;
  std::vector<std::string> columns; // keys
};

const layout& layout_of(const std::string& kind) {
  using enum cause_kind;
  static const std::map<std::string, layout> all{
      {"resource",
       {"resource", "resources", "resource add", unknown_resource, "resource", true, true, {"agent", "params"}}},
      {"group", {"group", "groups", "group add", unknown_resource, "resource", true, true, {"members"}}},
      {"fence",
       {"fence device",
        "devices",
        "device add",
        unknown_device,
        "device",
        true,
        false,
        {"agent", "targets", "params"}}},
      {"node", {"node", "nodes", "join", unknown_node, "node", true, false, {"addresses"}}},
      {"alert",
       {"alert", "alerts", "alert add", unknown_name, "name", false, false, {"program", "url", "recipients"}}}};
  return all.at(kind);
}

std::vector<std::string> section_names(const config::cluster& c, const std::string& kind) {
  std::vector<std::string> out;
  conf::find_section(kind)->each(c, [&](const std::string& name, const conf::section_object&) { out.push_back(name); });
  return out;
}

struct item {
  conf::section section;
  const section_state* state = nullptr;
  std::vector<constraint> constraints{}; // only for `show`
};

// Those of a resource include the constraints of its group, and those of a group the constraints of its members.
std::vector<constraint> constraints_for(const config::cluster& c, const std::vector<constraint>& all,
                                        const conf::section& s) {
  std::set<std::string> names{s.name};
  for (const auto& g : c.groups)
    for (const auto& member : g.members)
      if (g.name.text == s.name || member.text == s.name) names.insert({g.name.text, member.text});
  std::vector<constraint> out;
  for (const auto& each : all)
    if (s.kind == "node" ? names_node(each, s.name) : layout_of(s.kind).runs && names_resource(each, names))
      out.push_back(each);
  return out;
}

std::string cell_of(const conf::section& s, const std::string& key) {
  const auto* found = conf::find(s.content, key);
  if (found == nullptr) return "-";
  std::vector<std::string> words;
  if (conf::find_key(conf::find_section(s.kind)->keys, key)->type.is == conf::value_type::form::map)
    for (const auto& e : std::get<conf::table>(found->held.content))
      words.push_back(e.key + "=" + argument_text(e.held));
  else
    words.push_back(argument_text(found->held));
  return console::cut(printable(fmt::format("{}", fmt::join(words, " "))), max_cell);
}

std::string table_text(const layout& l, const std::vector<item>& items) {
  std::vector<table_row> rows{{"NAME"}};
  if (l.has_state) rows[0].emplace_back("STATE");
  if (l.runs) rows[0].emplace_back("RUNS ON");
  for (auto key : l.columns) {
    for (auto& c : key) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    rows[0].push_back(std::move(key));
  }
  for (const auto& each : items) {
    auto& row = rows.emplace_back(1, each.section.name);
    if (l.has_state) row.push_back(each.state != nullptr ? printable(each.state->text) : "-");
    if (l.runs) row.push_back(each.state != nullptr ? each.state->runs_on : "-");
    for (const auto& key : l.columns) row.push_back(cell_of(each.section, key));
  }
  return table_of(rows);
}

std::string details_text(const item& shown) {
  auto out = conf::toml_text(std::vector{shown.section});
  if (const auto* state = shown.state) {
    out += "\nState: " + state->text + (state->nodes.empty() ? "" : " (" + state->runs_on + ")") + "\n";
    for (const auto& line : state->details) out += "  " + printable(line) + "\n";
  }
  if (!shown.constraints.empty()) out += "\nConstraints\n";
  for (const auto& c : shown.constraints) out += "  " + constraint_arguments(c.written) + "\n";
  return printable(out, "\n");
}

const char* health_word(health h) {
  if (h == health::good) return "ok";
  if (h == health::off) return "inactive";
  return h == health::busy ? "in-progress" : "problem";
}

json item_json(const item& shown, bool with_details) {
  const section_state none;
  const auto& state = shown.state != nullptr ? *shown.state : none;
  json out{{"name", shown.section.name},
           {"definition", conf::json_of({{}, shown.section.content})},
           {"state", shown.state != nullptr ? json(state.text) : json()},
           {"health", shown.state != nullptr ? json(health_word(state.is)) : json()},
           {"runs_on", state.nodes}};
  if (!with_details) return out;
  out["details"] = state.details;
  out["constraints"] = constraints_json(shown.constraints);
  return out;
}

void print_items(const talk_options& o, const layout& l, const std::vector<item>& items, bool with_details,
                 bool no_quorum) {
  if (o.json) {
    auto all = json::array();
    for (const auto& each : items) all.push_back(item_json(each, with_details));
    json out{{l.plural, std::move(all)}};
    if (no_quorum) out["no_quorum"] = true;
    print(out);
  } else if (items.empty()) {
    fmt::print("No {} is configured. Add one with `troupe {}`.\n", l.noun, l.adder);
  } else if (with_details) {
    for (const auto& each : items) fmt::print("{}{}", &each == &items.front() ? "" : "\n", details_text(each));
  } else {
    fmt::print("{}", table_text(l, items));
  }
}

} // namespace listing

bool is_listing(const std::string& action) {
  return action == "list" || action == "show";
}

int list_sections(const talk_options& o, const std::string& kind, const std::string& action,
                  const std::vector<std::string>& names) {
  const bool with_details = action == "show";
  return with_configuration(o, {}, [&](const console::config_answer& now) -> int {
    const auto c = conf::without_secrets(now.configuration);
    for (const auto& name : names)
      if (!has_section(c, kind, name)) return fail(o, unknown_section(c, kind, name));
    const auto states = states_of(o, c, kind);
    if (!states) return fail(o, states.error());
    if (states->no_quorum) fail("warning: no quorum, so the states may be out of date. Run `troupe status`.");
    const auto constraints = with_details ? constraints_of(c) : std::vector<constraint>{};
    std::vector<listing::item> items;
    for (auto& s : conf::sections_of(c)) {
      if (s.kind != kind || !(names.empty() || std::ranges::count(names, s.name) > 0)) continue;
      const auto state = states->by_name.find(s.name);
      auto related = constraints.empty() ? constraints : listing::constraints_for(c, constraints, s);
      items.push_back({std::move(s), state != states->by_name.end() ? &state->second : nullptr, std::move(related)});
    }
    listing::print_items(o, listing::layout_of(kind), items, with_details, states->no_quorum);
    return good;
  });
}

bool has_section(const config::cluster& c, const std::string& kind, const std::string& name) {
  return std::ranges::count(listing::section_names(c, kind), name) > 0;
}

no_answer unknown_section(const config::cluster& c, const std::string& kind, const std::string& name) {
  const auto& l = listing::layout_of(kind);
  const auto known = listing::section_names(c, kind);
  const auto advice = kind == "resource" && has_section(c, "group", name) ? "run `troupe group show " + name + "`"
                      : known.empty()                                     ? "add one with `troupe " + l.adder + "`"
                                                                          : conf::suggestion(name, known, "configured");
  return {bad, fmt::format("there is no {} '{}'; {}", l.noun, name, advice),
          because(l.unknown, subject_of(kind, name))};
}

console::refusal_subjects subject_of(const std::string& kind, const std::string& name) {
  return {{listing::layout_of(kind).subject, name}};
}

} // namespace troupe::cli::catalog
