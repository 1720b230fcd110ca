// Requests to the daemon for commands that take several steps.
#pragma once

#include "actors/env/posix_basics.hpp"
#include "messages/types/result.hpp"
#include "tools/client/ask.hpp"
#include "tools/client/settle/poll.hpp"

namespace troupe::cli::setup {

template <class Answer>
result<Answer> query(const talk_options& o, const console::request& request) {
  return answer_to<Answer>(o, request).transform_error([](const no_answer& none) { return error{none.why}; });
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

inline result<void> check_has_cluster(const console::node_status& s) {
  if (!s.cluster) return failure("this node is not in a cluster. Run `troupe setup` or `troupe join`.");
  return {};
}

// False if the time ran out.
inline bool poll_until(duration limit, const std::function<bool()>& is_met) {
  return settle::holds_within(limit, is_met);
}

} // namespace troupe::cli::setup
