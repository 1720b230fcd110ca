// Turns what is observed about the instances of a resource into its outages, its totals and its availability log.
#pragma once

#include "actors/cluster/outages/availability_logs.hpp"
#include "actors/cluster/outages/onset.hpp"
#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules {

// Sets the node of a resource that serves, if its earlier node no longer does.
void follow_open_term(outages::availability& a);

// Lasts for one command. The caller stores each availability that it has passed.
class bookkeeper {
public:
  bookkeeper(transaction& t, outage_book& book)
    : t_(t)
    , s_(t.now())
    , now_(steady_time(s_, s_.now()))
    , book_(book)
    , logs_(t) {}

  [[nodiscard]] stamp now() const { return now_; } // steady time
  [[nodiscard]] availability_logs& logs() { return logs_; }

  // Counts the present interruption up to now.
  void settle(outages::availability& a);
  // The instance on this node has not served since `first`.
  void cut(outages::availability& a, const node_name& node, const onset& first);
  // The node has served outside the log. Returns the downtime that this takes back from the resource.
  outages::periods add_service(outages::availability& a, const node_name& node, outages::period when);
  // When all resources are stored: takes it back from the outages and logs whose resources have all served.
  void uncount_shared(const resource_name& resource, const outages::periods& taken_back);

  // For a resource that is not down.
  void enter(outages::availability& a, const onset& first, const outages::downtime& past = {}, std::uint64_t id = 0);
  void leave(outages::availability& a, outages::service_state next);
  // The rest of a planned outage is unplanned. Its related resources follow in commit().
  void turn_unplanned(outages::availability& a, const onset& first, const outages::downtime& past = {});

  void commit();

private:
  struct turn {
    resource_name resource;
    std::uint64_t from = 0, to = 0;
  };
  void add(outages::availability& a, const outages::downtime& more);
  void add(outages::availability& a, outages::record& o, const outages::downtime& more);
  bool add_to_earlier_outage(outages::availability& a, const outages::downtime& more);
  void describe(outages::record& o, const onset& first, const outages::downtime& past);
  [[nodiscard]] bool extends_outage(const outages::availability& a, const outages::periods& more) const;

  transaction& t_;
  const state& s_;
  stamp now_;
  outage_book& book_;
  availability_logs logs_;
  std::vector<turn> turns_;
};

} // namespace troupe::cluster::outage_rules
