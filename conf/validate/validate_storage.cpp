// Devices that shut a node out of a storage, and resources that take their word.
#include "conf/own_agent.hpp"
#include "conf/validate/validation.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>
#include <map>

namespace troupe::conf::validation {

namespace storage_checks {

constexpr std::size_t longest_key = 16; // hexadecimal digits

// As the agents compare it, as text, with what the disk answers.
bool is_key(const std::string& key) {
  return !key.empty() && key.size() <= longest_key && key.front() != '0' &&
         key.find_first_not_of("0123456789abcdef") == std::string::npos;
}

void check_keys(subject& s, const config::fence_device& d, const key_path& at) {
  if (!d.params.contains("devices"))
    s.error(at / "params", "the `devices` parameter is missing",
            "list the disks: params = { devices = "
            "\"/dev/disk/by-id/...\" }");
  for (const char* name : {"key", "plug", "port", "nodename"})
    if (d.params.contains(name))
      s.error(at / "params" / name, "each node needs its own reservation key",
              R"(remove it; keys go into plugs = { n1 = "a1", n2 = "a2" })");
  if (d.targets.size() < 2)
    s.error(at / "targets",
            "at least two targets are needed, because only a registered node can remove another "
            "node's key",
            "list all nodes that use these disks");
  std::map<std::string, node_name> whose;
  for (const auto& n : d.targets) {
    auto key = config::reservation_key(d, n);
    if (d.agent == config::multipath_agent && !d.plugs.contains(n))
      s.error(at / "plugs", "no reservation key for '" + n.text + "'",
              "write the reservation_key of its multipath.conf, without 0x: plugs = { " + n.text + " = \"a1\" }");
    else if (!is_key(key))
      s.error(at / "plugs" / n.text, "invalid reservation key",
              "write up to 16 lowercase hexadecimal digits, without 0x or a leading 0");
    else if (auto [other, fresh] = whose.emplace(key, n); !fresh && other->second != n)
      s.error(at / "plugs" / n.text, "same reservation key as '" + other->second.text + "'",
              "give each node its own key");
  }
}

void check_shutter(subject& s, const config::fence_device& d) {
  key_path at{"fence", d.name.text};
  if (d.agent == own_fence_agent) s.error(at / "proves", "SBD resets the node and is not storage fencing", "remove it");
  if (!d.reboot)
    s.error(at / "action", "does not apply to storage fencing, which lasts until the node reboots", "remove it");
  if (config::goes_by_keys(d)) check_keys(s, d, at);
}

void check_node(subject& s, const node_name& n) {
  const config::fence_device *first = nullptr, *scsi = nullptr;
  for (const auto* d : config::storage_devices_of(s.c, n)) {
    key_path at{"fence", d->name.text};
    if (first == nullptr) first = d;
    if (d->level != first->level)
      s.error(at / "level",
              "'" + n.text + "' is also fenced by storage device '" + first->name.text +
                  "', which has a different level",
              "give both devices the same level");
    if (d->agent != config::scsi_agent) continue;
    if (scsi == nullptr) scsi = d;
    if (config::reservation_key(*d, n) != config::reservation_key(*scsi, n))
      s.error(at / "plugs", "'" + n.text + "' has a different key in '" + scsi->name.text + "'",
              "use the same key in both devices, because fence_scsi stores one key for each node");
  }
}

// Once: there may be thousands.
void check_others(subject& s) {
  auto only_so = std::ranges::find_if(s.c.nodes, [&](const config::node& n) {
    return !config::storage_devices_of(s.c, n.name).empty() && !config::can_be_proved_dead(s.c, n.name);
  });
  auto waits = std::ranges::find_if(s.c.resources, [](const config::resource& r) {
    return !r.accepts.contains(config::proof_kind::storage) && !r.accepts.contains(config::proof_kind::watchdog);
  });
  if (only_so == s.c.nodes.end() || waits == s.c.resources.end()) return;
  s.warning({"node", only_so->name.text},
            "no power fencing: if this node fails, '" + waits->name.text +
                "' and other resources that do not accept 'storage' are blocked until you confirm that it is off",
            "add it to the targets of a power fence device");
}

} // namespace storage_checks

void check_storage(subject& s) {
  using namespace storage_checks;
  auto accepts = [](const config::resource& r) { return r.accepts.contains(config::proof_kind::storage); };
  auto first = std::ranges::find_if(s.c.devices, config::shuts_out);
  if (first == s.c.devices.end()) {
    for (const auto& r : s.c.resources)
      if (accepts(r))
        s.warning({"resource", r.name.text, "accepts"}, "no fence device provides the proof 'storage'",
                  "add a [fence.NAME] with proves = \"storage\", or remove \"storage\" here");
    return;
  }
  for (const auto& d : s.c.devices)
    if (config::shuts_out(d)) check_shutter(s, d);
  for (const auto& n : s.c.nodes) check_node(s, n.name);
  check_others(s);
  key_path at{"fence", first->name.text, "proves"};
  if (std::ranges::none_of(s.c.resources, accepts))
    s.warning(at, "no resource accepts the proof 'storage', so this device is never used",
              "add \"storage\" to `accepts` of resources that only write through this device");
  if (s.c.nodes.size() == 2 && config::electors(s.c).size() < 2)
    s.warning(at, "storage fencing does not restore quorum, so the node without a vote cannot continue alone",
              "add a witness, or power fencing for both nodes");
}

} // namespace troupe::conf::validation
