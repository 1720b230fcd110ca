#include "tools/troupe/unit_check.hpp"

#include "agents/systemd/boot_units.hpp"
#include "agents/systemd/operation.hpp"
#include "agents/systemd/resource_units.hpp"
#include "agents/systemd/unit_survey.hpp"
#include "conf/toml/nearest.hpp"
#include "conf/toml/units.hpp"
#include "tools/troupe/run_briefly.hpp"

namespace troupe::cli {

namespace unit_detail {

// Without the ending that most have, which would make any two names alike.
std::string stem(std::string name) {
  constexpr std::string_view usual = ".service";
  if (name.ends_with(usual)) name.resize(name.size() - usual.size());
  return name;
}

// Of all units that systemd has a file for here.
std::string nearest_unit(const std::string& wanted) {
  auto listing = agents::systemd::show(wanted);
  listing.arguments = {agents::systemd::systemctl, "list-unit-files", "--no-legend", "--plain"};
  auto said = run_briefly(listing, metadata_time).value_or("");
  std::vector<std::string> names;
  for (std::size_t at = 0; at < said.size(); at = std::min(said.find('\n', at), said.size() - 1) + 1)
    names.push_back(stem(said.substr(at, said.find_first_of(" \n", at) - at)));
  std::erase_if(names, [](auto& name) { return name.ends_with('@'); }); // templates
  return conf::nearest(stem(wanted), names);
}

void check_stop_limit(const config::resource& r, const std::string& unit, const agents::systemd::unit_state& s,
                      std::vector<conf::finding>& out) {
  if (config::uses_unit_limit(r, config::action::stop)) return;
  const auto at = conf::key_path{"resource", r.name.text} / "stop" / "timeout";
  const auto fenced = "; the node would be fenced after " + conf::text_of(r.stop_timeout);
  if (s.never_killed)
    out.push_back({conf::severity::warning, at, "systemd does not kill " + unit + " if its stop hangs" + fenced,
                   "give the unit a shorter TimeoutStopSec= than that, and do not set SendSIGKILL=no"});
  else if (s.stop_within && r.stop_timeout <= *s.stop_within)
    out.push_back({conf::severity::warning, at,
                   "systemd gives " + unit + " " + conf::text_of(*s.stop_within) + " to stop before it kills it" + fenced,
                   "set it higher than the unit's TimeoutStopSec="});
}

// A stop waits for all these units. Another resource is checked by itself.
void check_members(const config::resource& r, const std::string& unit, const agents::systemd::unit_state& s,
                   const std::set<std::string>& resources, std::vector<conf::finding>& out) {
  using namespace agents::systemd;
  unit_family family(unit, std::make_shared<const std::set<std::string>>(resources));
  family.take({s});
  while (family.learn(relation::dependent)) {
    auto states = read_states(run_briefly(show(family.names()), metadata_time).value_or(""));
    if (states.size() != family.names().size()) break;
    family.take(std::move(states));
  }
  for (const auto& m : family.members()) {
    if (resources.contains(m.name) || m.is == relation::trigger || m.is == relation::owner) continue;
    check_stop_limit(r, m.name, m.state, out);
  }
}

std::vector<conf::finding> compare(const config::resource& r, const std::string& unit,
                                   const agents::systemd::unit_state& s, const std::set<std::string>& resources) {
  std::vector<conf::finding> out;
  check_stop_limit(r, unit, s, out);
  check_members(r, unit, s, resources, out);
  for (const auto& alias : s.names)
    if (alias != unit && resources.contains(alias))
      out.push_back({conf::severity::warning, conf::key_path{"resource", r.name.text, "agent"},
                     unit + " and " + alias + " are the same unit, so two resources start and stop it",
                     "remove one of the two resources"});
  return out;
}

} // namespace unit_detail

void check_unit(const config::resource& r, const std::set<std::string>& resources, agent_check& out) {
  using namespace unit_detail;
  auto unit = agents::systemd::unit_name(r.agent.type);
  auto name = conf::text_of(r.agent);
  auto said = run_briefly(agents::systemd::show(unit), metadata_time);
  if (!said) return out.not_checked.push_back(name + ": systemd is not responding on this machine");
  auto state = agents::systemd::read_state(*said);
  if (state.load != "not-found") {
    out.checked.push_back(name);
    auto found = compare(r, unit, state, resources);
    return void(out.found.insert(out.found.end(), found.begin(), found.end()));
  }
  out.not_checked.push_back(name + ": " + unit + " is not known to systemd on this machine");
  if (auto near = nearest_unit(unit); !near.empty())
    out.found.push_back({conf::severity::warning, conf::key_path{"resource", r.name.text, "agent"},
                         name + " is not installed on this machine",
                         "did you mean '" + near + "'? Ignore this if it is installed on the nodes that will run it"});
}

static void survey_units(const config::cluster& c, agent_check& out) {
  using namespace agents::systemd;
  survey_scope scope{{}, units_of(c), covered_units(c), single_filesystems(c)};
  for (const auto& [unit, resource] : exclusive_units(c)) scope.exclusive.insert(unit);
  unit_survey survey(std::move(scope));
  while (const auto call = survey.next())
    survey.ended(agents::exited{0, false, run_briefly(*call, metadata_time).value_or(""), {}});
  for (const auto& o : survey.obstacles())
    for (const auto& r : c.resources)
      if (r.agent.standard == "systemd" && unit_name(r.agent.type) == o.unit)
        out.found.push_back({conf::severity::warning, conf::key_path{"resource", r.name.text, "agent"}, o.what, o.fix});
}

void check_boot(const config::cluster& c, const config::cluster* known, agent_check& out) {
  survey_units(c, out);
  auto guesses = agents::systemd::units_like(c);
  std::erase_if(guesses, [](auto& g) { return g.own; }); // survey_units() looks at those
  const auto earlier = known != nullptr ? agents::systemd::units_like(*known) : decltype(guesses){};
  std::erase_if(guesses, [&](const auto& g) { return std::ranges::contains(earlier, g); });
  if (guesses.empty()) return;
  auto said = run_briefly(agents::systemd::ask_boot(guesses), metadata_time);
  if (!said) return; // no systemd starts anything here
  for (auto& g : agents::systemd::started_at_boot(guesses, *said))
    out.found.push_back({conf::severity::warning, conf::key_path{"resource", g.resource.text, "agent"},
                         agents::systemd::boot_text(g), agents::systemd::way_to_end(g, true)});
}

} // namespace troupe::cli
