// An inquiry: one question of an operator that takes thinking, on a copy of the state, in an actor of its own. It
// answers once and ends. A caller's actor waits for it with a limit and stays free; what goes wrong in it costs one
// answer. It computes nothing for a caller that has ended meanwhile.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/diagnosis/own_knowledge.hpp"
#include "actors/console/inquiry/query_limit.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/env/caf.hpp"
#include "actors/threads/thinker.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::console {

inline constexpr duration inquiry_patience = std::chrono::seconds{20};

struct inquire_status { // answered with worked_out
  cluster::state_ptr whole;
  std::string halted;
  stamp now; // cluster time
  own_knowledge known;
  local_status local;
  std::shared_ptr<survival_check> survives{}; // null: no forecast
  std::size_t rows = max_rows;                // see console_settings::status_rows
  std::optional<settle_question> settling{};
  std::shared_ptr<status_cache> cache{}; // may be null
  query_place place{};
  std::optional<failure_tally> tally{};
};

struct inquire_why { // answered with worked_out
  cluster::state_ptr whole;
  std::shared_ptr<const std::vector<event>> history;
  std::string subject;
  own_knowledge known;
  query_place place{};
};
struct inquire_plan { // for plan_inquiry; answered with worked_out
  cluster::state_ptr whole;
  ask_plan what;
  own_knowledge known;
  stamp now; // cluster time
  query_place place{};
};
struct inquire_faults { // answered with found_faults
  cluster::state_ptr whole; // none at formation
  config::cluster next;
};
struct inquire_versions { // answered with worked_out
  cluster::state_ptr whole;
  std::optional<stamp> formed{}; // see formed_at()
  query_place place{};
};
struct found_faults {
  std::string why; // see new_faults
};
struct worked_out {
  answer what;
};

struct inquiry_state {};
using inquiry_actor = caf::stateful_actor<inquiry_state, watching::observed<threads::thinker>>;

caf::behavior inquiry(inquiry_actor* self, const watching::directory_ptr& directory, const std::string& path);
caf::behavior plan_inquiry(watching::observed<threads::plan_thinker>* self, const watching::directory_ptr& directory,
                           const std::string& path);

} // namespace troupe::console
