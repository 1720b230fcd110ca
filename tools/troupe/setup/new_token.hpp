// Creates a join token. Its secret never leaves this process, except as output.
#pragma once

#include "tools/troupe/setup/queries.hpp"

namespace troupe::cli::setup {

inline constexpr duration default_token_lifetime = std::chrono::hours{1};

struct new_token {
  command::token_id id;
  std::string text;
  std::string join_command;
  std::string instructions; // for people; includes the command
};

result<void> check_node_creates_tokens(const console::node_status& status, const config::cluster& c);
std::string token_refusal_text(refusal refused); // of command::token_created
result<void> check_can_create_token(const console::node_status& status, const config::cluster& c, duration lifetime);
result<new_token> create_token(const talk_options& o, const console::node_status& status,
                               const command::token_grant& grant, duration lifetime);

} // namespace troupe::cli::setup
