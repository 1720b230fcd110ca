// Which right each question and order of the control socket needs. Pure. Everybody who can open the socket may look;
// root and the daemon's own user may do everything; for the rest [access] of the configuration gives rights one by one.
//
// There is no right to change the configuration: whoever writes one can have any program run as root.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

struct may_look {
  bool operator==(const may_look&) const = default;
};
struct root_only {
  bool operator==(const root_only&) const = default;
};
using need = std::variant<may_look, config::right, root_only>;

need need_of(const request& r);

// What is refused, in a few words, for the history: "standby n1".
std::string told(const request& r);

// To him who was refused: what is missing, and who can give it.
std::string refusal_of(const std::string& user, const need& missing);

// The name of an API token in the history: "@ci (token 3f9a1c07be)".
std::string user_of_token(const token_line& token);
// `granted` is the entry of [access] for the needed right.
bool token_has_right(const std::string& name, const need& needed, const std::vector<std::string>& granted);
std::string token_refusal_of(const std::string& user, const need& missing);

} // namespace troupe::console
