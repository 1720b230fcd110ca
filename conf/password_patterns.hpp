// Recognizes passwords that are written in the configuration. The names come from the metadata of resource-agents and
// fence-agents. This is a heuristic: only `troupe secret` hides a value reliably.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace troupe::conf {

inline constexpr std::string_view mask = "(secret)";

bool is_secret_name(std::string_view parameter); // "password", "test_pass", "erlang_cookie", "Authorization"
bool is_file_parameter(std::string_view name);   // "password_script", "erlang_cookie_file"

// The passwords inside a value such as "username=u,password=x", "--password x" or "mysql://u:x@host".
std::vector<std::string> embedded_passwords(std::string_view value);

// The value as a read-only user sees it. Each agent has its own quoting rules, so all text after the start of an
// embedded password is masked. Masking a second time changes nothing.
std::string masked_value(std::string_view name, const std::string& value);

} // namespace troupe::conf
