// The shell commands that give Troupe's runtime state to Pacemaker. Pure.
#pragma once

#include "tools/client/shell_words.hpp"
#include "tools/troupe/takeover/cib_state.hpp"

namespace troupe::cli::takeover {

using command_list = std::vector<std::string>;

// A copy of the CIB has no attribute daemon, so transient attributes go straight into its status.
enum class cib_kind : std::uint8_t { live, copy };
command_list attribute_commands(const attribute_list& changes, cib_kind kind = cib_kind::live);

// Standby, maintenance of nodes and resources, start, stop, move, ban, and tickets.
command_list request_commands(const std::string& cib, const runtime_state& current, const runtime_state& wanted);

} // namespace troupe::cli::takeover
