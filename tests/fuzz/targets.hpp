// The fuzzers. Each takes any bytes, throws if a property is violated, and returns whether the input was accepted.
// Its seeds and earlier findings are in the directory of its name.
#pragma once

#include <string_view>

namespace troupe::fuzz {

bool any_backup(std::string_view input);
bool any_cib(std::string_view text);
bool any_configuration(std::string_view input);
bool any_corosync(std::string_view input);
bool any_join(std::string_view input);
bool any_keepalived(std::string_view input);
bool any_metadata(std::string_view input);
bool any_nesting(std::string_view input);
bool any_small_files(std::string_view input);
bool any_token(std::string_view input);

} // namespace troupe::fuzz
