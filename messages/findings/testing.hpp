// For tests: a finding as its kind and subjects, such as "start-failed n1 db".
#pragma once

#include "messages/findings/kinds.hpp"

namespace troupe::console {

inline std::string signature_of(const finding& f) {
  std::string out(entry_of(f.kind).name);
  for (const auto& subject : {f.node.text, f.resource.text, f.device.text, f.name})
    if (!subject.empty()) out += " " + subject;
  std::string others;
  for (const auto& each : f.nodes) others += " " + each.text;
  for (const auto& each : f.resources) others += " " + each.text;
  return others.empty() ? out : out + " [" + others.substr(1) + "]";
}

} // namespace troupe::console
