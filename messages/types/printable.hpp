// Makes text from users, agents and other nodes safe for terminals, logs and XML.
#pragma once

#include <string>
#include <string_view>

namespace troupe {

// Replaces control characters, bidirectional overrides and invalid UTF-8 by escapes such as `\x1b` and `\u202e`.
// Characters in `keep` stay. The result is cut to `max` bytes. Backslashes stay, so a second call changes nothing.
std::string printable(std::string_view text, std::string_view keep = {}, std::size_t max = std::string::npos);

// The same for a JSON document, whose value does not change.
std::string printable_json(std::string_view document);

} // namespace troupe
