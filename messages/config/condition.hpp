// On which nodes a location counts, as people write it:
//
//   pingd > 0                                   an attribute of the node, as a number
//   site == berlin and not drained              as text, whose letters have no case; whether anybody has set it
//   node != n3 or (kernel >= version 5.10)      the node's name; numbers between dots
//   hour in 8-17 and weekday in 1-5             the calendar, UTC; also `date < '2026-12-24 18:00'`
//   anywhere                                    every node
//
// What nobody has set equals nothing: of all comparisons only `!=` holds. A number that is compared with what is none
// is a text. `not` stands before a name only: so whatever is said can be turned into a rule of Pacemaker's, and back.
//
// It travels as the text that its author wrote. Rejected: a table of keys, which nobody could read aloud.
#pragma once

#include "messages/types/result.hpp"
#include "messages/types/time.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::config {

inline constexpr std::size_t max_condition = 4096;  // bytes of its text
inline constexpr unsigned max_condition_depth = 32; // of parentheses

enum class relation : std::uint8_t { equal, unequal, less, at_most, greater, at_least };
enum class measure : std::uint8_t { text, number, version };

struct condition {
  enum class what : std::uint8_t {
    all,      // of its parts; without any it holds anywhere
    any,      // of its parts
    set,      // somebody has set the attribute
    unset,    //
    compared, // the attribute with a value
    date,     // now with a date
    calendar, // a field of now lies in a range
  };
  what kind = what::all;
  std::vector<condition> parts;
  std::string name; // of the attribute, or of the field
  relation is = relation::equal;
  measure as = measure::text;
  std::string value;
  stamp date{};
  std::optional<int> from, to; // both ends count; none: open
  bool operator==(const condition&) const = default;
};

// One sentence says what is wrong, and what to write.
result<condition> read_condition(std::string_view text);
std::string text_of(const condition& c);

// `node` is the node's name, `#kind` what it is.
inline constexpr std::string_view node_itself = "node";
struct viewpoint {
  std::function<const std::string*(const std::string& attribute)> attribute; // nullptr: nobody has set it
  stamp date{};
};
bool holds(const condition& c, const viewpoint& from);

std::set<std::string> attributes_in(const condition& c);
// When it may say something else though no attribute has changed; nullopt: never.
std::optional<stamp> changes_after(const condition& c, stamp now);
// A quick look that spares the reading of most: false if it hangs on no date.
bool may_hang_on_time(std::string_view text);

} // namespace troupe::config
