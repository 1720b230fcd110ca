#include "actors/alerts/own_faults.hpp"

#include "actors/cluster/reports/node_findings.hpp"
#include "actors/diagnosis/own_findings.hpp"
#include "actors/diagnosis/pair_sightings.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <iomanip>
#include <sstream>

namespace troupe::alerts {

using console::finding;

static bool has_same(const std::vector<finding>& all, const finding& f) {
  return std::ranges::any_of(all, [&](const finding& each) {
    return std::tie(each.kind, each.resource, each.name) == std::tie(f.kind, f.resource, f.name);
  });
}

std::vector<finding> own_faults(const cluster::state& s, const node_name& self, const own_state& own) {
  const console::own_knowledge known{
      .self = self, .unled = true, .unheard = {}, .stopped = {}, .addresses = own.addresses};
  auto out = console::own_condition_findings(s, known);
  for (const auto& [resource, seen] : console::sightings_of(s, known))
    if (seen.why && urgency_of(*seen.why) <= console::urgency::warning) out.push_back(*seen.why);
  const auto logged = cluster::findings_of(s, self);
  for (auto& f : console::hook_findings(self, own.hooks))
    if (!has_same(logged, f)) out.push_back(std::move(f));
  return out;
}

std::string pair_loss_text(const node_name& self, const address::local_status& status,
                           const std::vector<resource_name>& pair_addresses) {
  if (status.peer.empty()) return {};
  // The others may follow within a second. If they do not, a finding says why.
  auto served = pair_addresses;
  std::erase_if(served, [&](const resource_name& each) {
    return !status.addresses.contains(each) || !status.addresses.at(each).is_active;
  });
  auto out = fmt::format("{0} cannot reach {1}. {1} is down or cut off", self.text, status.peer.text);
  if (!served.empty()) out += fmt::format("; {} serves {}", self.text, join_names(served));
  return out + fmt::format(". Changes and other failovers need {}, which has the only vote.", status.peer.text);
}

open_faults::changes open_faults::follow(const std::vector<finding>& present) {
  changes out;
  for (const auto& f : std::exchange(findings, {})) (has_same(present, f) ? findings : out.cleared).push_back(f);
  for (const auto& f : present)
    if (lacks_quorum && !has_same(findings, f) && findings.size() < command::max_published_findings)
      out.raised.push_back(findings.emplace_back(f));
  return out;
}

std::string open_faults::text() const {
  if (!lacks_quorum && findings.empty()) return {};
  std::ostringstream out;
  out << "open-alerts-1 " << lacks_quorum << '\n';
  for (const auto& f : findings)
    out << entry_of(f.kind).name << ' ' << std::quoted(f.resource.text) << ' ' << std::quoted(f.name) << ' '
        << std::quoted(f.what) << '\n';
  return out.str();
}

open_faults open_faults::read(const std::string& text, const node_name& self) {
  std::istringstream in(text);
  open_faults out;
  std::string word;
  if (!(in >> word) || word != "open-alerts-1" || !(in >> out.lacks_quorum)) return {};
  for (finding f{.node = self};
       out.findings.size() < command::max_published_findings &&
       in >> word >> std::quoted(f.resource.text) >> std::quoted(f.name) >> std::quoted(f.what);) {
    f.kind = console::finding_kind_named(word);
    f.how = console::severity::pending;
    out.findings.push_back(f);
  }
  return out;
}

} // namespace troupe::alerts
