// The configuration as a read-only user sees it. A credential can have any name, so a value is hidden unless it is on a
// built-in list. The heuristics of conf/secrets.hpp also apply to the values that are shown. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <string>
#include <string_view>

namespace troupe::conf {

// Whether the parameter only identifies what the resource manages, such as an address or a mount point.
bool is_public_parameter(const config::agent_ref& agent, std::string_view name);

// "https://host/path?query" becomes "https://host/(secret)".
std::string public_part_of_url(const std::string& url);
// The same for each HTTP URL in a text. The history names checks and tracks that no configuration has any more.
std::string without_url_paths(std::string_view text);

config::cluster reader_view(config::cluster c); // conf::mask replaces each hidden value
bool has_hidden_values(config::cluster c);      // it came from reader_view(), and lacks a value

// For a reader's plan: takes each hidden value from `active`. The result does not depend on the reader's guesses.
config::cluster with_active_values(config::cluster proposed, const config::cluster& active);

// Rewrites the keys of a conf::change, which may be joined with ", ": "params.token: a -> b" becomes
// "params.token changed". The history stores only this text, and may have replaced its middle with "...".
std::string without_hidden_changes(std::string_view details, const config::agent_ref& agent);

} // namespace troupe::conf
