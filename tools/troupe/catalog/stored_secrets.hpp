// Which secrets are set, and what uses them. Nothing here can read a value.
#pragma once

#include "tools/client/ask.hpp"

#include <map>
#include <set>

namespace troupe::cli::catalog {

struct secret_users {
  std::set<std::string> resources{}, devices{}, alerts{};
};
std::map<std::string, secret_users> secret_users_in(const config::cluster& c);

// Whether any node has a copy. Also true if the daemon does not answer, which the next request reports.
bool is_secret_set(const talk_options& o, const config::cluster& c, const std::string& secret);

struct secret_line {
  std::string name;
  bool is_set = false;
  secret_users users{};
};
struct secret_list {
  std::vector<secret_line> secrets{}; // set or used, by name
  bool complete = true;               // false: unused ones may be missing
};
std::expected<secret_list, no_answer> list_secrets(const talk_options& o, const config::cluster& c);

} // namespace troupe::cli::catalog
