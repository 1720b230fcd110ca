#include "actors/console/checks/device_check.hpp"

#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/console/checks/resource_check.hpp"
#include "actors/fencing/supply_readings.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/findings/queries.hpp"

#include <algorithm>

namespace troupe::console::checks {

static check_line line_of_plug(const fencing::plug_reading& read, bool online, bool another_is_on, bool is_redundant) {
  using agents::fence::power;
  auto line = [&](check_result result, std::string detail) {
    return check_line{check_kind::plug, result, read.plug, std::move(detail), read.target};
  };
  if (read.power.is == power::unknown) return line(check_result::failed, "cannot read its state: " + read.power.why);
  if (!read.has_status_line)
    return line(check_result::warning, "on, but the agent prints no status line. Fencing fails unless it prints "
                                       "\"Status: OFF\". Remove any parameter that redirects its output");
  if (read.power.is == power::on) return line(check_result::passed, "on");
  if (!online) return line(check_result::passed, "off");
  if (is_redundant)
    return line(check_result::warning, "off, but it was on earlier. " + read.target.text +
                                           " may be running on its other power supply. Switch this plug on again");
  return line(another_is_on ? check_result::warning : check_result::failed,
              "off although the node is online. A wrong plug risks split brain. Check that this plug belongs to " +
                  read.target.text);
}

// The log lists a node without power as online during boot-grace, and for as long as there is no quorum.
static bool is_known_to_run(const cluster::state& s, const own_knowledge& known, const node_name& node) {
  if (!cluster::acting_session(s, node)) return false;
  if (node == known.self) return true;
  return known.unled ? known.answering.contains(node) : std::ranges::count(known.unheard, node) == 0;
}

bool is_fencing_in_progress(const cluster::state& s) {
  return std::ranges::any_of(s.all<cluster::attempt_key>(),
                             [](const auto& each) { return each.second.value.ended == cluster::attempt::end::open; });
}

std::vector<check_line> lines_of_test(const cluster::state& s, const own_knowledge& known,
                                      const fencing::device_status& tested) {
  const auto& test = tested.last_test;
  auto out = check_secrets(s, known.self, tested.device.params);
  if (std::ranges::count(out, check_result::failed, &check_line::result) > 0) return out;
  if (!test.trouble.empty())
    out.push_back({check_kind::device, check_result::failed, tested.device.agent, test.trouble});
  else
    out.push_back({check_kind::device, test.weakness.empty() ? check_result::passed : check_result::warning,
                   tested.device.agent, test.weakness});
  for (const auto& [target, plugs] : test.readings) {
    bool any_on = std::ranges::any_of(plugs, [](const auto& p) { return p.power.is == agents::fence::power::on; });
    auto is_other_supply = [&, &node = target](const auto& d) {
      return fencing::is_other_supply(d, tested.device, node);
    };
    bool is_redundant = cluster::was_seen_on(s, tested.device, target) &&
                        std::ranges::any_of(s.config().value.devices, is_other_supply) &&
                        !cluster::distrusted_since(s, target, tested.device.level);
    const auto is_unreadable = [](const auto& p) { return p.power.is == agents::fence::power::unknown; };
    const bool has_other_fault = test.faults.contains(target) && std::ranges::none_of(plugs, is_unreadable);
    for (const auto& read : plugs) {
      auto& line = out.emplace_back(line_of_plug(read, is_known_to_run(s, known, target), any_on, is_redundant));
      if (line.result != check_result::passed || !has_other_fault) continue;
      line.result = check_result::warning;
      line.detail += ", but this test cannot show that the plug switches, and " + test.faults.at(target);
    }
  }
  return out;
}

bool is_health_published(const cluster::state& s, const own_knowledge& known, const device_name& device) {
  bool is_unusable = false;
  std::set<node_name> published, observed; // targets
  for (const auto& f : cluster::findings_of(s, known.self)) {
    is_unusable = is_unusable || rules_out_device(f, device, known.self);
    if (f.device == device && blames_plug(f)) published.insert(f.node);
  }
  for (const auto& [each, target] : known.failing_targets)
    if (each == device) observed.insert(target);
  return is_unusable == std::ranges::contains(known.failing_devices, device) && published == observed;
}

} // namespace troupe::console::checks
