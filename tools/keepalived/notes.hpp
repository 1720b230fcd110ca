// What the import reports about its input, by file and line.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace troupe::keepalived {

inline constexpr std::size_t max_notes = 2'000; // one more fails the import, so that none is lost

struct place {
  std::string file{};
  std::uint32_t line = 0; // 0: the file as a whole
  bool operator==(const place&) const = default;
};
[[nodiscard]] std::string to_text(const place& at); // "n1.conf:12"

enum class note_kind : std::uint8_t {
  error,      // there is no result
  differs,    // Troupe may behave differently
  remark,     // the behavior is kept, but the operator should know how
  not_needed, // the setting concerns only VRRP or Keepalived's own processes
};

// The values of settings that are not converted never appear in a note, because they may be passwords.
struct note {
  note_kind kind = note_kind::error;
  place at{};
  std::string keyword{};
  std::string text{};
};

class notes {
public:
  void add(note_kind kind, const place& at, const std::string& keyword, std::string text);
  [[nodiscard]] bool failed() const { return failed_; }
  [[nodiscard]] const std::vector<note>& all() const { return all_; }

private:
  std::vector<note> all_;
  bool failed_ = false;
};

} // namespace troupe::keepalived
