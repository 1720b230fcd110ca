// Converts findings to and from the form in which the log stores them.
#pragma once

#include "messages/findings/finding.hpp"

namespace troupe::console {

// Omits the text and the elapsed time, so the result changes only when the facts do.
[[nodiscard]] command::published_finding to_published(const finding& f);

// The result is not described yet. A node can report only about itself: its name replaces any other.
[[nodiscard]] finding from_published(const cluster::findings_key& key, const command::published_finding& f);

} // namespace troupe::console
