// The only code that reads sentences. Daemons up to level 8 stored and sent history entries as English text, and this
// turns that text into kinds. The patterns are frozen. Text that matches none becomes the `cause` of the kind `other`.
#pragma once

#include "messages/events/event.hpp"

namespace troupe::console::released_history {

// Sets `data` and `parts` of an entry whose `refused` is set. A file has the parts separately. An answer has them
// within the sentence, and `parts` is empty.
void read(event& e, std::string_view sentence, const std::vector<std::string>& parts = {});

// Up to level 8, node_lost has the time without contact only in its evidence: "no answer for 2.05s; ...".
std::chrono::milliseconds silence_in(std::string_view evidence);

} // namespace troupe::console::released_history
