#include "tools/troupe/unit_check.hpp"

#include "agents/systemd/boot_units.hpp"
#include "agents/systemd/operation.hpp"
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

std::vector<conf::finding> compare(const config::resource& r, const std::string& unit,
                                   const agents::systemd::unit_state& s) {
  std::vector<conf::finding> out;
  conf::key_path at{"resource", r.name.text};
  if (s.enabled.starts_with("enabled"))
    out.push_back({conf::severity::warning, at / "agent",
                   unit + " is enabled on this machine: systemd starts it at boot, outside the cluster's control",
                   "systemctl disable " + unit});
  if (s.stop_within && r.stop_timeout <= *s.stop_within)
    out.push_back({conf::severity::warning, at / "stop" / "timeout",
                   "systemd gives " + unit + " " + conf::text_of(*s.stop_within) +
                       " to stop before it kills it; the node would be fenced after " + conf::text_of(r.stop_timeout),
                   "set it higher than the unit's TimeoutStopSec="});
  return out;
}

} // namespace unit_detail

void check_unit(const config::resource& r, agent_check& out) {
  using namespace unit_detail;
  auto unit = agents::systemd::unit_name(r.agent.type);
  auto name = conf::text_of(r.agent);
  auto said = run_briefly(agents::systemd::show(unit), metadata_time);
  if (!said) return out.not_checked.push_back(name + ": systemd is not responding on this machine");
  auto state = agents::systemd::read_state(*said);
  if (state.load != "not-found") {
    out.checked.push_back(name);
    auto found = compare(r, unit, state);
    return void(out.found.insert(out.found.end(), found.begin(), found.end()));
  }
  out.not_checked.push_back(name + ": " + unit + " is not known to systemd on this machine");
  if (auto near = nearest_unit(unit); !near.empty())
    out.found.push_back({conf::severity::warning, conf::key_path{"resource", r.name.text, "agent"},
                         name + " is not installed on this machine",
                         "did you mean '" + near + "'? Ignore this if it is installed on the nodes that will run it"});
}

void check_boot(const config::cluster& c, agent_check& out) {
  auto guesses = agents::systemd::units_like(c);
  std::erase_if(guesses, [](auto& g) { return g.own; }); // check_unit() looks at those
  if (guesses.empty()) return;
  auto said = run_briefly(agents::systemd::ask_boot(guesses), metadata_time);
  if (!said) return; // no systemd starts anything here
  for (auto& g : agents::systemd::started_at_boot(guesses, *said))
    out.found.push_back({conf::severity::warning, conf::key_path{"resource", g.resource.text, "agent"},
                         agents::systemd::boot_text(g), agents::systemd::way_to_end(g, true)});
}

} // namespace troupe::cli
