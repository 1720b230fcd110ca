// The alerts' actor: reads the news that the state keeps, and tells people of them as long as this node leads.
// It also reports when this node loses or regains quorum, which no leader can do.
// It runs while alerts are configured (actors/node/root_services.cpp).
#pragma once

#include "actors/alerts/mailroom.hpp"
#include "actors/alerts/news.hpp"
#include "actors/attributes/finding_publisher.hpp"
#include "actors/cluster/reports/known_secrets.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::alerts {

struct alerts_settings {
  node_name self;
  caf::actor ledger;
  caf::actor replica;
  agents::alert::cluster_commands commands;
  conf::local_secrets local_secrets{};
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
  bool quorum_lost = false; // as last reported
  std::uint64_t life = 0;   // of this actor; random
  env::alarm alarm;
};
using alerts_actor = caf::stateful_actor<alerts_state, watching::observed<caf::event_based_actor>>;

caf::behavior alerts(alerts_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     alerts_settings set);

} // namespace troupe::alerts
