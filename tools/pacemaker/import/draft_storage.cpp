// Devices that shut a node out of a storage. There they free all that the node ran; here only what accepts their proof.
#include "messages/config/storage_fencing.hpp"
#include "messages/types/text.hpp"
#include "tools/pacemaker/import/draft.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::import_cib {

namespace storage_detail {

// "0x00A1" is "a1".
std::string as_compared(std::string key) {
  key = lower_case(key);
  if (key.starts_with("0x")) key.erase(0, 2);
  return key.erase(0, key.find_first_not_of('0'));
}

// It does nothing but use a disk of its node. Of any other agent nobody can tell what else it touches.
bool only_uses_a_disk(const config::resource& r) {
  if (r.agent.standard != "ocf" || r.agent.provider != "heartbeat") return false;
  if (r.agent.type == "LVM" || r.agent.type == "LVM-activate") return true;
  auto device = r.params.find("device");
  return r.agent.type == "Filesystem" && device != r.params.end() && device->second.starts_with("/dev/") &&
         !device->second.starts_with("/dev/drbd");
}

} // namespace storage_detail

void drafter::shutter(const cib::resource& from, config::fence_device& d) {
  d.proves = config::proof_kind::storage;
  d.reboot = true;
  if (d.agent == config::multipath_agent)
    for (auto& [node, key] : d.plugs) key = storage_detail::as_compared(key);
  if (d.agent != config::scsi_agent) return;
  d.plugs.clear(); // the names that corosync knows
  for (const char* name : {"nodename", "key_value", "corosync_cmap_path"}) d.params.erase(name);
  remark("storage fencing", fmt::format("{}: the nodes get different reservation keys than under Corosync", from.id));
}

// All or none: where two of them were needed, one alone would leave the node a way to its disks.
void drafter::storage() {
  auto& c = out_.cluster;
  if (std::ranges::none_of(c.devices, config::shuts_out)) return;
  config::cluster alone;
  alone.nodes = c.nodes;
  std::ranges::copy_if(c.devices, std::back_inserter(alone.devices), config::shuts_out);
  for (const auto& f : conf::validate(alone, can_)) {
    if (f.level != conf::severity::error || !f.key.text().starts_with("fence.")) continue;
    for (const auto& d : alone.devices) {
      differs("unusable fence device", fmt::format("{}: {}: {}; left out", d.name.text, f.key.text(), f.what));
      std::erase_if(out_.sections,
                    [&](const auto& s) { return s.kind == conf::named_kind::device && s.name == d.name.text; });
    }
    std::erase_if(c.devices, config::shuts_out);
    return;
  }
  std::string freed;
  for (auto& r : c.resources) {
    if (!storage_detail::only_uses_a_disk(r)) continue;
    r.accepts.insert(config::proof_kind::storage);
    freed += (freed.empty() ? "" : ", ") + r.name.text;
  }
  differs("storage fencing",
          fmt::format("storage fencing does not power off a node, so it allows failover of {}. Add \"storage\" to "
                      "`accepts` of any other resource that changes nothing except those disks",
                      freed.empty() ? "no resource yet" : "only " + freed));
}

// The peer's agent for DLM leaves fencing to the peer.
void drafter::lock_manager(const cib::resource& from, config::resource& to) {
  if (to.agent.standard != "ocf") return;
  if (to.agent.type == "o2cb")
    remark("lock manager",
           fmt::format("{}: current OCFS2 versions do not have this daemon; remove the resource", from.id));
  if (to.agent.type != "controld") return;
  to.agent = {"ocf", "troupe", "dlm"};
  std::erase_if(to.params, [&](auto& p) {
    if (p.first != "args") remark("lock manager", fmt::format("{}: {}={}: left out", from.id, p.first, p.second));
    return p.first != "args";
  });
  if (in_.settings.fencing)
    remark("lock manager", fmt::format("{}: converted to ocf:troupe:dlm; keep Corosync running for it", from.id));
  else
    differs("lock manager", fmt::format("{}: it does not start without fencing", from.id));
}

} // namespace troupe::pacemaker::import_cib
