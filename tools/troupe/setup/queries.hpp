// Requests to the daemon for commands that take several steps.
#pragma once

#include "actors/env/posix_basics.hpp"
#include "messages/types/result.hpp"
#include "tools/client/ask.hpp"

#include <poll.h>

namespace troupe::cli::setup {

template <class Answer>
result<Answer> query(const talk_options& o, const console::request& request) {
  auto heard = ask(o, request);
  if (const auto* none = std::get_if<no_answer>(&heard)) return failure(none->why);
  auto& answer = std::get<console::answer>(heard);
  if (const auto* refused = std::get_if<console::failed>(&answer)) return failure(refused->why);
  if (auto* wanted = std::get_if<Answer>(&answer)) return std::move(*wanted);
  return failure("unexpected response from the daemon. Use the same version for all Troupe programs.");
}

inline result<console::node_status> query_status(const talk_options& o) {
  return query<console::node_status>(o, console::ask_status{});
}

inline result<console::config_answer> query_config(const talk_options& o) {
  return query<console::config_answer>(o, console::ask_config{});
}

inline bool is_online(const result<console::node_status>& s) {
  return s && s->cluster && s->session && !s->unled;
}

inline result<void> check_enrollment_level(const console::node_status& s) {
  if (!s.cluster) return failure("this node is not in a cluster. Run `troupe setup` or `troupe join`.");
  if (has(s.cluster->level, feature::enrollment)) return {};
  return failure("this command needs level " + std::to_string(level_for(feature::enrollment)) +
                 ", but the cluster is at level " + std::to_string(s.cluster->level) +
                 ". Upgrade all nodes, then run `troupe raise-level`.");
}

// False if the time ran out.
template <class Condition>
bool poll_until(duration limit, Condition is_met) {
  constexpr int interval_ms = 200;
  for (auto deadline = env::posix_now() + limit; !is_met(); ::poll(nullptr, 0, interval_ms))
    if (env::posix_now() >= deadline) return false;
  return true;
}

} // namespace troupe::cli::setup
