// With which key an agent logs in that does so by ssh: without a word about it with that of root on the node that
// fences, as ssh itself does. fence_virsh and its like refuse to begin without a password or a key.
#pragma once

#include "agents/fence/parameters.hpp"
#include "agents/metadata.hpp"
#include "messages/config/config.hpp"

#include <filesystem>
#include <string>

namespace troupe::agents::fence {

// What was given under that name, or an older one of the same.
inline const std::string* given_as(const config::parameters& given, const metadata& described, const char* name) {
  if (auto own = given.find(name); own != given.end()) return &own->second;
  if (const auto* known = described.find(name))
    for (const auto& older : known->replaces)
      if (auto own = given.find(older); own != given.end()) return &own->second;
  return nullptr;
}

inline bool lacks_a_key(const config::parameters& given, const metadata* described) {
  if (described == nullptr || described->find("identity_file") == nullptr) return false;
  for (const char* name : {"identity_file", "password", "password_script"})
    if (given_as(given, *described, name) != nullptr) return false;
  const auto* said = given_as(given, *described, "ssh");
  const auto* ssh = described->find("ssh");
  if (said == nullptr && ssh != nullptr && ssh->usual) said = &*ssh->usual;
  return said != nullptr && flag_value(*said) == true;
}

// The first that ssh would try; empty: there is none.
inline std::string own_key(const std::filesystem::path& folder = "/root/.ssh") {
  for (const char* name : {"id_rsa", "id_ecdsa", "id_ed25519"})
    if (std::error_code wrong; std::filesystem::is_regular_file(folder / name, wrong)) return folder / name;
  return {};
}

} // namespace troupe::agents::fence
