// What nodes say of themselves, for the browser: fence devices, links, actors, what agents answered.
#include "agents/ocf/exit_codes.hpp"
#include "messages/types/text.hpp"
#include "tools/client/screens/judged.hpp"
#include "tools/web/told.hpp"
#include "tools/web/words.hpp"

#include <algorithm>
#include <set>

namespace troupe::web {

namespace facts_detail {

using console::about;
using nlohmann::ordered_json;
using screens::age_text;

// Only the pages for debugging show milliseconds.
duration at_least_a_second(duration age) {
  return std::max<duration>(age, std::chrono::seconds{1});
}

ordered_json devices_json(std::vector<console::device_line> lines, const std::vector<cli::problem>& problems) {
  const cli::labels label(problems);
  for (auto& d : lines)
    if (d.rehearsed) d.rehearsed = at_least_a_second(*d.rehearsed);
  auto seen = list_of(lines, [&](const console::device_line& d) {
    auto when = d.rehearsed ? "checked " + age_text(*d.rehearsed) + " ago" : std::string("not checked yet");
    return ordered_json{{"device", d.device.text},
                        {"node", d.node.text},
                        {"targets", list_of(d.targets, [](const node_name& n) { return n.text; })},
                        {"when", when},
                        {"is", word_of(screens::health_of(d, label))},
                        {"trouble", d.trouble}};
  });
  auto rows = list_of(screens::device_rows(lines, problems), [](const screens::device_row& d) {
    return ordered_json{{"name", d.name},
                        {"targets", d.targets},
                        {"rehearsed", d.rehearsed},
                        {"is", word_of(d.is)},
                        {"notes", list_of(d.notes, [](const auto& n) {
                           return ordered_json{{"text", n.text}, {"is", word_of(n.is)}};
                         })}};
  });
  return {{"devices", std::move(rows)}, {"seen", std::move(seen)}, {"none_for_it", screens::no_device_text}};
}

ordered_json links_json(const std::vector<console::path_line>& paths) {
  std::set<std::string> nodes;
  for (const auto& p : paths) nodes.insert({p.from.text, p.to.text});
  return {{"nodes", nodes}, {"paths", list_of(paths, [](const console::path_line& p) {
                               return ordered_json{{"from", p.from.text},
                                                   {"to", p.to.text},
                                                   {"text", screens::cell_of(p)},
                                                   {"up", p.datagrams || p.stream}};
                             })}};
}

ordered_json actor_json(const console::actor_line& a) {
  return {{"path", a.path},
          {"kind", a.kind},
          {"waiting", a.waiting},
          {"handled", a.handled},
          {"busy", a.busy ? age_text(*a.busy) : "-"}};
}

ordered_json actors_json(const screens::known& k, const console::node_facts& told, const console::ask_node& asked) {
  if (asked.subject.empty()) return {{"actors", list_of(told.actors, actor_json)}};
  auto self = std::ranges::find(told.actors, asked.subject, &console::actor_line::path);
  return {{"actor", self == told.actors.end() ? ordered_json() : actor_json(*self)},
          {"passed", list_of(k.passed, [](const console::passed_line& m) {
             return ordered_json{{"number", m.number}, {"from", m.from}, {"what", m.what}};
           })}};
}

ordered_json outputs_json(const std::vector<console::output_line>& lines) {
  return {{"outputs", list_of(lines, [](const console::output_line& o) {
             return ordered_json{{"call", o.call + " on " + o.node.text},
                                 {"ago", age_text(at_least_a_second(o.age))},
                                 {"answer", agents::ocf::exit_text(o.exit_code)}};
           })}};
}

ordered_json told_of(const screens::known& k, const console::node_facts& told, const console::ask_node& asked,
                     const std::vector<cli::problem>& problems) {
  switch (asked.what) {
  case about::devices: return devices_json(told.devices, problems);
  case about::links: return links_json(told.paths);
  case about::actors: return actors_json(k, told, asked);
  case about::outputs: return outputs_json(told.outputs);
  case about::build:
  case about::check:
  case about::decisions: break; // no page asks for them (troupe trace)
  }
  return ordered_json::object();
}

std::string_view name_of(about what) {
  switch (what) {
  case about::devices: return "devices";
  case about::links: return "links";
  case about::actors: return "actors";
  case about::outputs: return "outputs";
  case about::build: return "build";
  case about::check: return "check";
  case about::decisions: return "decisions";
  }
  return "nothing";
}

} // namespace facts_detail

nlohmann::ordered_json facts_json(const screens::known& k, const console::ask_node& asked,
                                  const std::vector<cli::problem>& problems) {
  using namespace facts_detail;
  ordered_json out{{"about", name_of(asked.what)}, {"why_not", k.why_not}};
  auto told = k.facts.find(asked.what);
  if (told == k.facts.end()) return out;
  out["silent"] = join_names(told->second.silent);
  out["left_out"] = told->second.left_out;
  out.update(told_of(k, told->second, asked, problems));
  return out;
}

} // namespace troupe::web
