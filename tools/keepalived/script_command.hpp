// The command line of a vrrp_script or a notify script, as the arguments of a program.
#pragma once

#include "tools/keepalived/settings.hpp"

namespace troupe::keepalived {

using command_words = std::vector<std::string>;

// Keepalived runs the words without a shell, and searches PATH. Notes are about `keyword` in the line `at`.
[[nodiscard]] result<command_words> command_of(const std::string& text, const place& at, const std::string& keyword,
                                               notes& found);

// Applies the user and group in `own`, or else the node's script_user. Returns the key `user`, which is empty for root.
// That key takes no group, so with one the command itself is changed.
[[nodiscard]] result<std::string> apply_user(command_words& command, const std::vector<std::string>& own,
                                             const settings& node, const place& at, const std::string& keyword,
                                             notes& found);
// Lets the command succeed when it would fail, and the reverse.
void negate(command_words& command);

[[nodiscard]] bool is_utf8_text(const std::string& word);
// Why cluster.toml cannot hold the command. Empty if it can.
[[nodiscard]] std::string command_fault(const command_words& command);

} // namespace troupe::keepalived
