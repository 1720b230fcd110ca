// Finds the <node_state> elements of a CIB without keeping them in memory.
#pragma once

#include <istream>
#include <optional>
#include <string>
#include <vector>

namespace troupe::pacemaker::cib {

struct byte_range {
  std::size_t offset = 0;
  std::size_t size = 0;
};

struct outline {
  std::string frame; // the document without its node states
  std::vector<byte_range> states;
};

inline constexpr std::size_t outline_chunk = std::size_t{128} << 10; // bytes per read

// Returns nothing if only an XML parser can find the states: the status section has comments, the encoding is not
// UTF-8, an element is not closed, or a part is larger than max_bytes.
std::optional<outline> outline_of(std::istream& source);

} // namespace troupe::pacemaker::cib
