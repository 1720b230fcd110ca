// How fence agents read their parameters. The source is _parse_input_stdin() in fencing.py of fence-agents 4.12.
//
// That library stores a false flag as "0", and nearly all agents test only whether a flag is stored. A flag is
// therefore off only if it is absent, and the library adds an absent flag that is on by default.
#pragma once

#include "agents/metadata.hpp"
#include "messages/config/config.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace troupe::agents::fence {

// '-' and '_' are the same in a name.
std::string canonical_name(std::string_view name);
// In lower case, without surrounding spaces and double quotes.
std::string canonical_value(std::string_view value);

// Unset: the library ignores a flag with this value.
std::optional<bool> flag_value(std::string_view value);

// These two accept any spelling of `name`. nullptr: there is none.
const std::string* value_of(const config::parameters& params, std::string_view name);
const parameter* described_as(const metadata* described, std::string_view name);

bool is_on_by_default(const parameter& p);

// Removes the false flags that the agent would read as true. `described` may be nullptr.
void omit_false_flags(config::parameters& params, const metadata* described);

// A flag with which "off" is no power proof, as a sentence that begins with the agent's name. Empty: there is none.
std::string unfit_flag(std::string_view agent, const config::parameters& params);

// At most longest_asked. Unset: the value is no time.
std::optional<duration> seconds_in(std::string_view value);

// How long the parameters tell the agent to sleep in one `off` call, without the agent's defaults.
duration configured_waits(const config::parameters& params);

} // namespace troupe::agents::fence
