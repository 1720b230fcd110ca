// Values of cluster.toml as command-line arguments, which need neither TOML's quotes nor its brackets. Pure.
//
//   100  false  a,b  promoted:db      are      100  false  ["a", "b"]  { promoted = "db" }
#pragma once

#include "conf/cluster/set_key.hpp"
#include "conf/table/key_table.hpp"
#include "messages/types/result.hpp"

namespace troupe::cli::catalog {

using assignment = std::pair<std::string, std::string>;
// Splits at the first '='. `form` is the expected syntax, for the error.
result<assignment> split_assignment(const std::string& text, std::string_view form);

// The type of the key decides how the text is read. What does not fit stays a string, which the key's reader refuses.
conf::value argument_value(const conf::value_type& type, const std::string& text);
std::string argument_text(const conf::value& v);

// For conf::set_key(), which reads TOML: translates a value in the forms above. `key` begins with its section.
conf::key_change change_of_key(const std::string& key, const std::string& text);

} // namespace troupe::cli::catalog
