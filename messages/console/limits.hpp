// The version and the size limits of the console protocol.
#pragma once

#include "messages/public_limits.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace troupe::console {

inline constexpr std::uint32_t protocol = 1;
inline constexpr std::size_t max_request =
    public_limits::configuration_bytes + 4096; // a command at its limit, and the rest
inline constexpr std::size_t max_answer =
    2 * public_limits::configuration_bytes + public_limits::attribute_bytes; // a backup fits
inline constexpr std::size_t max_rows = 4'096;         // of one list in an answer; what was left out is counted
inline constexpr std::size_t max_holder_rows = 32'768; // of a status with status_scope::records
inline constexpr std::size_t all_rows = SIZE_MAX;      // for a list that is not sent as it is
inline constexpr std::size_t max_listed = std::size_t{4} << 20; // bytes of attributes in an answer
// Of a list with all attributes. No record of an attribute is encoded in less than 32 bytes.
inline constexpr std::size_t max_all_attributes = (public_limits::attribute_bytes + public_limits::reserve_bytes) / 32;
inline constexpr std::size_t max_api_token = 256; // bytes of the text that a caller presents
inline constexpr std::size_t max_history = 1'000; // lines of one answer
inline constexpr std::size_t max_shown = 1024;    // bytes of a free text in an answer; the rest is cut
inline constexpr std::size_t max_noted = 256;     // of a note in a list: max_rows of them fit into an answer

// Appends while there is room; what has none is counted.
template <class Line>
void append(std::vector<Line>& lines, std::uint64_t& left_out, Line line, std::size_t rows = max_rows) {
  if (lines.size() < rows)
    lines.push_back(std::move(line));
  else
    ++left_out;
}

// At most `max` bytes of a valid text, cut between characters; what was cut ends in "...".
std::string cut(std::string text, std::size_t max);
// The same for what an agent said, and for what begins with where it was said: the middle is left out, as the reason
// stands at the end.
std::string shortened(std::string text, std::size_t max);

} // namespace troupe::console
