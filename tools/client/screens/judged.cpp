#include "tools/client/screens/judged.hpp"

#include "messages/findings/queries.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::screens {

using cli::health;

std::string age_text(duration d) {
  using namespace std::chrono;
  if (d < milliseconds{10})
    return fmt::format("{:.1f}ms", static_cast<double>(duration_cast<microseconds>(d).count()) / 1000);
  if (d < seconds{1}) return fmt::format("{}ms", duration_cast<milliseconds>(d).count());
  if (d < minutes{2}) return fmt::format("{}s", duration_cast<seconds>(d).count());
  if (d < hours{2}) return fmt::format("{}min", duration_cast<minutes>(d).count());
  return d < hours{48} ? fmt::format("{}h", duration_cast<hours>(d).count())
                       : fmt::format("{} days", duration_cast<hours>(d).count() / 24);
}

health health_of(const console::device_line& d, const cli::labels& label) {
  return label.of(d.device, !d.good ? health::busy : *d.good ? health::good : health::bad);
}

std::vector<device_row> device_rows(const std::vector<console::device_line>& seen,
                                    const std::vector<cli::problem>& problems) {
  const cli::labels label(problems);
  std::map<device_name, device_row> rows;
  for (const auto& d : seen) {
    auto& row = rows.try_emplace(d.device, device_row{d.device.text, join_names(d.targets), {}}).first->second;
    if (d.targets != std::vector{d.node}) // a node does not check a device that fences only itself
      row.is = std::min(row.is, health_of(d, label));
    row.rehearsed += (row.rehearsed.empty() ? "" : ", ") + d.node.text +
                     (d.rehearsed ? " " + age_text(*d.rehearsed) + " ago" : " not yet");
    if (!d.at.empty()) row.notes.push_back({"in progress on " + d.node.text + ": " + d.at, health::busy});
    if (d.good && !*d.good) row.notes.push_back({"cannot be used from " + d.node.text + ": " + d.trouble, health::bad});
  }
  std::vector<device_row> out;
  for (auto& [name, row] : rows) {
    row.is = label.of(name, row.is);
    out.push_back(std::move(row));
  }
  return out;
}

health health_of(const console::path_line& p) {
  return !p.datagrams && !p.stream                 ? health::bad
         : p.lost > 0 || !p.datagrams || !p.stream ? health::busy
                                                   : health::good;
}

std::string cell_of(const console::path_line& p) {
  if (!p.datagrams && !p.stream) return "down";
  if (p.lost > 0 && p.sent > 0) return fmt::format("{}% lost", (100 * p.lost + p.sent - 1) / p.sent);
  return p.round_trip ? age_text(*p.round_trip) : "up";
}

health health_of(const console::actor_line& a) {
  bool stuck = a.busy && *a.busy > std::chrono::seconds{1};
  return stuck ? health::bad : a.waiting > 1 ? health::busy : health::good;
}

bool is_about_fencing(const console::event& e) {
  using kind = console::event_kind;
  static constexpr kind all[] = {kind::node_suspected,         kind::node_lost,
                                 kind::fence_requested,        kind::fence_request_cancelled,
                                 kind::fence_started,          kind::fence_failed,
                                 kind::fence_may_complete,     kind::fenced,
                                 kind::storage_access_granted, kind::storage_access_failed,
                                 kind::address_lease_expired};
  return std::ranges::count(all, e.data.kind) > 0;
}

bool is_about_fencing(const cli::problem& p) {
  const auto matches = [](const console::finding& f) {
    return entry_of(f.kind).area == console::finding_area::fencing;
  };
  return matches(p.cause) || std::ranges::any_of(p.consequences, matches);
}

bool involves(const cli::problem& p, const std::string& node_or_resource) {
  const auto is_named = [&](const auto& name) { return !name.empty() && name.text == node_or_resource; };
  const auto matches = [&](const console::finding& f) {
    return is_named(f.node) || is_named(f.resource) || std::ranges::any_of(f.nodes, is_named) ||
           std::ranges::any_of(f.resources, is_named);
  };
  return matches(p.cause) || std::ranges::any_of(p.consequences, matches);
}

std::string key_of(const cli::problem& p) {
  const auto& f = p.cause;
  if (!has_subjects(f.kind)) return f.what;
  return fmt::format("{}/{}/{}/{}/{}", entry_of(f.kind).name, f.node.text, f.resource.text, f.device.text, f.name);
}

} // namespace troupe::screens
