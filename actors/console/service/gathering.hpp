// A node's status, gathered from its parts, each by itself: one that is silent is left out rather than the whole
// answer, because a status is for when something is wrong.
#pragma once

#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/query_limit.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/diagnosis/own_knowledge.hpp"
#include "actors/env/caf.hpp"
#include "actors/watching/directory.hpp"
#include "messages/console/console.hpp"

#include <functional>

namespace troupe::node {
struct node_parts;
}

namespace troupe::console {

// How long a part of this node may take to say how it is. What waits for the cluster (init, order) has no limit here:
// the caller goes when it has waited enough.
inline constexpr duration part_patience = std::chrono::seconds{2};

std::string text_of(caf::local_actor* self, const caf::error& e);

struct status_place {
  node_name self;
  caf::actor root;
  watching::directory_ptr directory;
  std::string path;                           // of who gathers
  std::shared_ptr<survival_check> survives{}; // null: the status has no survival forecast
  std::size_t rows = max_rows;                // see console_settings::status_rows
  std::optional<settle_question> settling{};
  std::shared_ptr<status_cache> cache{};
  query_limit queries{max_pending_queries};
  status_scope scope = status_scope::whole;
  std::string resource{}, caller{}; // see ask_status
  std::optional<failure_tally> tally{};
};

// Calls then() with a node_status, or `failed`.
void gather_status(caf::event_based_actor* self, const status_place& where, std::function<void(answer)> then);

// Calls then() with what replica and executor know beside the log. A replica that is silent hears no leader.
void gather_knowledge(caf::event_based_actor* self, const node_name& here, const node::node_parts& parts,
                      std::function<void(own_knowledge)> then);

} // namespace troupe::console
