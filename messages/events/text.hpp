// The one place that turns history entries into English.
#pragma once

#include "messages/events/event.hpp"

namespace troupe::console {

std::string text_of(const event_data& d); // "site started on n2"

// One line of at most max_shown bytes. If some parts are about the resource `subject`, only those are shown. Any other
// subject gets the first few.
std::string text_of(const event& e, const std::string& subject = {});

// The `what` of an entry in an answer. A rejected entry says so first, because its text describes what did not happen.
std::string display_text(const event& e);

} // namespace troupe::console

namespace troupe {

// For people. name_of() gives the values that JSON has.
std::string_view plain_text(refusal r);
std::string_view plain_text(reason r);

} // namespace troupe
