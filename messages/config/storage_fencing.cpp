#include "messages/config/storage_fencing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace troupe::config {

namespace storage_detail {

// FNV-1a. Keys on disks and records in the log are made of it: it never changes.
std::uint64_t hash_of(std::string_view text) {
  std::uint64_t h = 0xcbf29ce484222325;
  for (char c : text) h = (h ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return h;
}

bool is_target(const fence_device& d, const node_name& n) {
  return std::ranges::find(d.targets, n) != d.targets.end();
}

} // namespace storage_detail

bool shuts_out(const fence_device& d) {
  return d.proves == proof_kind::storage;
}

bool switches_power_of(const fence_device& d, const node_name& n) {
  return storage_detail::is_target(d, n) && !shuts_out(d);
}

std::vector<const fence_device*> storage_devices_of(const cluster& c, const node_name& n) {
  std::vector<const fence_device*> out;
  for (const auto& d : c.devices)
    if (shuts_out(d) && storage_detail::is_target(d, n)) out.push_back(&d);
  if (!out.empty() && is_witness(c, n)) out.clear();
  return out;
}

std::string storage_fingerprint(const cluster& c, const node_name& n) {
  std::string all;
  for (const auto* d : storage_devices_of(c, n)) {
    auto plug = d->plugs.find(n);
    all += fmt::format("{}\n{}\n{}\n", d->name.text, d->agent, plug == d->plugs.end() ? "" : plug->second);
    for (const char* name : {"devices", "plug", "port"})
      if (auto given = d->params.find(name); given != d->params.end())
        all += fmt::format("{}={}\n", name, given->second);
  }
  return all.empty() ? all : fmt::format("{:016x}", storage_detail::hash_of(all));
}

bool goes_by_keys(const fence_device& d) {
  return d.agent == scsi_agent || d.agent == multipath_agent;
}

std::string reservation_key(const fence_device& d, const node_name& n) {
  if (auto given = d.plugs.find(n); given != d.plugs.end()) return given->second;
  return fmt::format("7{:015x}", storage_detail::hash_of(n.text) & 0x0fffffffffffffff); // agents compare it as text
}

} // namespace troupe::config
