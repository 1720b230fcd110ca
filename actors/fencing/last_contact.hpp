// The time from which both halves of an even split count their turns (turn_schedule.hpp), as a file in the data
// directory. A restarted daemon reads it, and so keeps to the same schedule as the other half.
//
// The time is monotonic, so the file is valid only in the boot that wrote it, and needs no sync.
#pragma once

#include "messages/consensus.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/ids.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <optional>

namespace troupe::fencing {

inline constexpr const char* last_contact_file = "last-contact";

struct last_contact {
  boot_id boot;
  slot_number chosen; // the log has advanced if the halves have met since
  instant at;
};
using last_contact_bytes = std::array<std::byte, sizeof(last_contact)>;

[[nodiscard]] inline byte_buffer encode_last_contact(const last_contact& c) {
  const auto bytes = std::bit_cast<last_contact_bytes>(c);
  return {bytes.begin(), bytes.end()};
}

// Unset if the file is damaged, or is about another boot or outage.
[[nodiscard]] inline std::optional<instant> last_contact_in(byte_view file, const boot_id& boot, slot_number chosen,
                                                            instant now) {
  last_contact_bytes bytes{};
  if (file.size() != bytes.size()) return std::nullopt;
  std::ranges::copy(file, bytes.begin());
  const auto c = std::bit_cast<last_contact>(bytes);
  if (c.boot != boot || c.chosen != chosen || c.at <= instant{} || c.at > now) return std::nullopt;
  return c.at;
}

} // namespace troupe::fencing
