// Whether a host can pause this machine, as for a snapshot or a live migration.
#pragma once

#include <algorithm>
#include <array>
#include <fstream>
#include <string>

namespace troupe::cli {

// Only x86 processors have a flag for it. Other machines are recognized by the product name of their firmware.
inline bool is_virtual_machine() {
  std::ifstream processors("/proc/cpuinfo");
  for (std::string line; std::getline(processors, line);)
    if (line.starts_with("flags")) return (line + " ").find(" hypervisor ") != std::string::npos;
  std::ifstream firmware("/sys/class/dmi/id/product_name");
  std::string product;
  std::getline(firmware, product);
  constexpr std::array words{"Virtual", "KVM", "QEMU", "VMware", "OpenStack", "Google Compute Engine"};
  return std::ranges::any_of(words, [&](const char* word) { return product.find(word) != std::string::npos; });
}

} // namespace troupe::cli
