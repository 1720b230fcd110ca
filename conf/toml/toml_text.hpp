// Values as TOML, each in one line; what parse() reads back as the same.
#pragma once

#include "conf/toml/tree.hpp"

namespace troupe::conf {

std::string toml_key(std::string_view name); // in quotes where it must be
std::string toml_text(const value& v);       // 5, "a b", [1, 2], { ip = "10.0.0.1" }
// A whole line. Unlike a string, a comment cannot say a control character in any way: it becomes a space.
std::string toml_comment(std::string text);

} // namespace troupe::conf
