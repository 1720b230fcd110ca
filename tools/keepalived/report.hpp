// A conversion as text.
#pragma once

#include "tools/keepalived/convert.hpp"

namespace troupe::keepalived {

// The sections for `troupe apply --add`. The notes precede them as "# differs: KEYWORD: FILE:LINE, ...: TEXT",
// "# note: ..." and "# not needed: ...".
[[nodiscard]] std::string result_text(const conversion& c);
// Each is "FILE:LINE: KEYWORD: TEXT".
[[nodiscard]] std::vector<std::string> error_lines(const conversion& c);
[[nodiscard]] std::string summary(const conversion& c);

} // namespace troupe::keepalived
