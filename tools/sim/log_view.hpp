// A copy of the records that operators and judges read between two commands: what is configured and requested, and what
// the cluster believes. It offers none of the product's conclusions.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>
#include <tuple>

namespace troupe::sim {

class log_view {
public:
  void follow(instant at, const cluster::state& s); // ignores a state that is not newer

  [[nodiscard]] bool empty() const { return index_ == log_index{}; }
  [[nodiscard]] log_index index() const { return index_; }
  [[nodiscard]] const config::cluster& config() const { return config_; }
  [[nodiscard]] log_index config_version() const { return config_version_; }
  [[nodiscard]] const std::vector<voter>& voters() const { return voters_; }
  [[nodiscard]] std::uint32_t level() const { return level_; }
  [[nodiscard]] stamp after(duration d) const { return stamp_ + std::chrono::ceil<stamp::duration>(d); }
  [[nodiscard]] instant time_of(stamp cluster_time) const { return followed_at_ + (cluster_time - stamp_); }
  [[nodiscard]] bool lacks_storage(const node_name& node) const { return without_storage_.contains(node); }

  template <class Key>
  [[nodiscard]] const cluster::table<Key>& all() const {
    return std::get<cluster::table<Key>>(tables_);
  }
  template <class Key>
  [[nodiscard]] const cluster::record_of_t<Key>* find(const Key& key) const {
    auto found = all<Key>().find(key);
    return found == all<Key>().end() ? nullptr : &found->second.value;
  }
  [[nodiscard]] const config::resource* resource(const std::string& name) const;
  [[nodiscard]] const cluster::directive* directive(command::directive_kind kind, const std::string& subject,
                                                    const node_name& node = {}) const {
    return find(cluster::directive_key{kind, subject, node});
  }
  template <class Presence>
  [[nodiscard]] bool is(const node_name& node) const {
    const auto* member = find(cluster::member_key{node});
    return member != nullptr && std::holds_alternative<Presence>(member->here);
  }

private:
  template <class... Key>
  using tables_of = std::tuple<cluster::table<Key>...>;

  tables_of<cluster::member_key, cluster::inventory_key, cluster::holder_key, cluster::assignment_key,
            cluster::attempt_key, cluster::failure_key, cluster::directive_key, cluster::attribute_key,
            cluster::ticket_key, cluster::token_key, cluster::evacuation_key, cluster::lease_key,
            cluster::operation_key, cluster::address_lease_key, cluster::sync_set_key, cluster::replica_scores_key,
            cluster::definition_key>
      tables_;
  config::cluster config_;
  std::vector<voter> voters_;
  std::set<node_name> without_storage_;
  log_index index_, config_version_;
  std::uint32_t level_ = 0;
  stamp stamp_{};
  instant followed_at_{};
};

} // namespace troupe::sim
