// The word and the text of each kind of cause.
//
// Messages, records and JSON hold the word, never the number. So the kinds can be reordered, and an unknown word from
// a newer version is passed on unchanged.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace troupe {

enum class cause_kind : std::uint8_t; // kinds.hpp

[[nodiscard]] std::string name_of(cause_kind kind); // "unknown-node"
[[nodiscard]] bool operator==(std::string_view word, cause_kind kind);

// The format string for operations::cause_text(). Empty: the word is unknown, or its text depends on the request.
[[nodiscard]] std::string_view cause_pattern(std::string_view word);

} // namespace troupe
