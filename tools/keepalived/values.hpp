// Reads the arguments of one statement. An invalid value is an error, and a word that is left over is a difference.
#pragma once

#include "tools/keepalived/settings.hpp"

namespace troupe::keepalived {

void expect_at_most(std::size_t arguments, const statement& s, notes& found);
[[nodiscard]] std::string word_of(const statement& s, notes& found);
[[nodiscard]] int number_of(const statement& s, int lowest, int highest, notes& found);
[[nodiscard]] duration seconds_of(const statement& s, notes& found); // from 0 to an hour, perhaps with a fraction
[[nodiscard]] std::vector<std::string> user_of(const statement& s, notes& found);
// `words` are `[weight N] [reverse|noreverse]`.
[[nodiscard]] weighting weighting_of(const statement& s, const std::vector<std::string>& words, track_kind kind,
                                     notes& found);
// A line of virtual_ipaddress. Without `dev`, the interface is empty.
[[nodiscard]] std::optional<address> address_of(const statement& s, notes& found);

} // namespace troupe::keepalived
