// A set of confidential values, and where they occur in a text. The search takes time linear in the text, however many
// values there are.
#pragma once

#include <bitset>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::conf {

bool is_word_character(char c);

class masked_values {
public:
  struct occurrence {
    std::size_t begin = 0, end = 0;
    std::string_view shown; // in its place; valid until the set changes
  };

  // Also in its quoted forms. A value of fewer than four bytes is found only as a whole word.
  void add(const std::string& value, const std::string& shown, bool only_as_word = false);
  // Appends the occurrences, which may overlap.
  void find(std::string_view text, std::vector<occurrence>& out) const;

private:
  struct treatment {
    std::string shown;
    bool only_as_word = false;
  };
  void find_literally(std::string_view text, std::vector<occurrence>& out) const;

  std::map<std::string, treatment, std::less<>> values_;
  std::bitset<1U << 16> first_bytes_; // the first two of each value
};

// Overlapping occurrences become one `mask`.
std::string replace_occurrences(std::string_view text, std::vector<masked_values::occurrence> found);

} // namespace troupe::conf
