// A description of the values that a key accepts. The manual, the JSON Schema and the random configurations of the
// tests are generated from it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace troupe::conf {

struct value_type {
  enum class form : std::uint8_t {
    boolean,
    integer,  // from `least` to `most`
    duration, // from `least` to `most` nanoseconds
    string,   // at most `most` bytes that match `pattern`
    word,     // one of `words`
    array,    // `least` to `most` items of parts[0]
    map,      // at most `most` entries, with names of parts[0] and values of parts[1]
    tagged,   // { WORD = value }, with one of `words` and a value of parts[0]
    any_of,   // one of `parts`
  };
  form is = form::boolean;
  std::int64_t least = 0, most = 0;
  std::string label{};   // the manual's name for the type; empty: the manual spells it out
  std::string pattern{}; // ECMAScript regular expression; empty: any string
  std::vector<std::string> words{};
  std::vector<std::string> examples{}; // of a string
  std::vector<value_type> parts{};
};

} // namespace troupe::conf
