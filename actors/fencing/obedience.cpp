#include "actors/fencing/obedience.hpp"

#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "agents/fence/protocol.hpp"

#include <fmt/format.h>

namespace troupe::fencing {

static cluster::attribute_key key_of(const node_name& node, const device_name& device) {
  return {node, command::lifetime::forever, std::string(cluster::sbd_attribute) + device.text};
}

// Empty: it has never joined.
static std::string boot_of(const cluster::state& s, const node_name& node) {
  const auto* m = s.find(cluster::member_key{node});
  return m == nullptr || m->value.boot.value == 0 ? std::string() : std::to_string(m->value.boot.value);
}

static std::optional<std::string> said(const cluster::state& s, const node_name& node, const device_name& device) {
  const auto* word = s.find(key_of(node, device));
  return word == nullptr ? std::nullopt : std::optional(word->value.value);
}

bool needs_obedience(const config::fence_device& d) {
  return d.agent == agents::fence::own_agent;
}

std::string disks_to_agree_on(const config::fence_device& d, const std::string& own) {
  if (d.params.contains("devices")) return {};
  return own.empty() ? "no disk" : own;
}

// "4711", or "4711 /dev/a;/dev/b"
static std::string word_for(const std::string& boot, const std::string& disks) {
  return disks.empty() ? boot : boot + " " + disks;
}

std::optional<command::attributes> word_of(const cluster::state& s, const node_name& self, const device_name& device,
                                           bool obeys, const std::string& disks) {
  auto boot = boot_of(s, self);
  auto word = obeys && !boot.empty() ? std::optional(word_for(boot, disks)) : std::nullopt;
  if (word == said(s, self, device)) return std::nullopt;
  auto key = key_of(self, device);
  return command::attributes{{{key.node, key.lasts, key.name, std::move(word)}}};
}

std::string disobedience(const cluster::state& s, const node_name& target, const device_name& device,
                         const std::string& disks) {
  auto boot = boot_of(s, target);
  auto word = said(s, target, device);
  if (!boot.empty() && word == word_for(boot, disks)) return {};
  if (!boot.empty() && !disks.empty() && word && word->starts_with(boot + " "))
    return fmt::format("sbd on {} uses {}, but this node uses {}: configure the same disks on both", target.text,
                       word->substr(boot.size() + 1), disks);
  return fmt::format("{} has not reported a working sbd since it booted, so SBD cannot fence it", target.text);
}

} // namespace troupe::fencing
