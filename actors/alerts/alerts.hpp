// The alerts' actor: reads the news that the state keeps, and tells people of them as long as this node leads.
// It also reports what no leader can: this node's loss of quorum, and its own faults meanwhile (own_faults.hpp).
// It runs while alerts are configured (actors/node/root_services.cpp).
#pragma once

#include "actors/alerts/mailroom.hpp"
#include "actors/alerts/news.hpp"
#include "actors/alerts/own_faults.hpp"
#include "actors/attributes/finding_publisher.hpp"
#include "actors/cluster/reports/known_secrets.hpp"
#include "actors/consensus/quorum_watch.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/env/small_file.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::alerts {

struct alerts_settings {
  node_name self;
  caf::actor ledger;
  caf::actor replica;
  agents::alert::cluster_commands commands;
  conf::local_secrets local_secrets{};
};

// Answered on the leader, with itself, when a node next reports a failed track.
struct await_failed_track {};

struct local_alerts {
  own_state own;
  open_faults sent;
  env::small_file file{own_faults_file};
  bool is_asking = false;    // the ledger for its state
  bool is_inherited = false; // an earlier daemon has reported the loss of quorum
  bool has_leader = false;
  instant known_from{}; // a new daemon has tested its conditions by then
  std::optional<instant> look_at{};
};

struct alerts_state {
  env::environment* env = nullptr;
  alerts_settings set;
  news reader;
  mailroom room;
  cluster::known_secrets secrets;
  std::map<std::string, std::string> failing; // the cause, by alert
  attributes::finding_publisher findings;
  std::string cluster;
  std::vector<resource_name> pair_addresses; // those with `pair-failover`, if there are two nodes
  log_index applied{};
  bool light = false; // there may be thousands of light nodes, so they send nothing
  bool watches_quorum = false;
  bool has_state = false;
  local_alerts local;
  caf::response_promise on_failed_track;
  std::uint64_t life = 0; // of this actor; random
  env::alarm alarm;
};
using alerts_actor = caf::stateful_actor<alerts_state, watching::observed<caf::event_based_actor>>;

caf::behavior alerts(alerts_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     alerts_settings set);

// --- alerts_local.cpp ---
void on_own_faults_file(alerts_actor* self, const env::small_file::answered& answer);
void on_quorum_change(alerts_actor* self, const consensus::quorum_change& change);
void on_own_state(alerts_actor* self, own_state own);
// `then` is called if it adds events later.
void follow_own_faults(alerts_actor* self, void (*then)(alerts_actor*));

} // namespace troupe::alerts
