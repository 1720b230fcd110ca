// The warnings of a request or a change. The daemon says what a request costs (actors/operations/cost.hpp).
#pragma once

#include "agents/ocf/operation.hpp"
#include "conf/check.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "messages/config/config.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// Prints to standard error those that this process has not printed yet. with_changed() adds them to the JSON result.
void report_warnings(const std::vector<operations::explained_cause>& warnings);
nlohmann::ordered_json reported_warnings();

// If confirmed() would ask, tries the request and reports its warnings. True: there is one.
bool warn_before_confirmation(const talk_options& o, const console::change_request& change);

// A change reports the warnings that it causes, and not those that the configuration had before.

// `found` is about the configuration that replaces `active`. `more` repeats the checks that are not in validate(), and
// is called only if needed. If there are errors, nothing is left out.
conf::diagnostics without_known_warnings(const conf::diagnostics& found, const config::cluster& active,
                                         const conf::more_checks& more);

// `next` without the resources and fence devices that are the same in `active`.
config::cluster changed_sections(const config::cluster& active, config::cluster next);

// The warning after a configuration change that refers to a secret without a value.

// Prints the daemon's findings about such secrets, for the sections that differ from the version `replaced`. Asks
// nothing if `applied` refers to no secret.
void warn_of_unset_secrets(const talk_options& o, const config::cluster& applied, std::uint64_t replaced);

// Warns of resources that look like an unedited copy, if their agent does not say which parameters must be unique.

// An agent that reads the name of its resource may use it to tell two resources apart, and is left out.
std::vector<conf::finding> find_copied_resources(const config::cluster& c, const conf::agent_traits& traits,
                                                 const agents::ocf::installation& where);

} // namespace troupe::cli
