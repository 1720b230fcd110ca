// A change reports the warnings that it causes, and not those that the configuration had before.
#pragma once

#include "conf/check.hpp"
#include "messages/config/config.hpp"

namespace troupe::cli {

// `found` is about the configuration that replaces `active`. `more` repeats the checks that are not in validate(), and
// is called only if needed. If there are errors, nothing is left out.
conf::diagnostics without_known_warnings(const conf::diagnostics& found, const config::cluster& active,
                                         const conf::more_checks& more);

// `next` without the resources and fence devices that are the same in `active`.
config::cluster changed_sections(const config::cluster& active, config::cluster next);

} // namespace troupe::cli
