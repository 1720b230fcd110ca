// A simulated cluster that only the test operates. Its calls return when their virtual time has passed.
#pragma once

#include "tests/simulated/requests/clusters.hpp"
#include "tests/simulated/requests/process_copy.hpp"
#include "tools/sim/log_view.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim::request_matrix {

using namespace std::chrono_literals;

[[nodiscard]] std::string primary_of(const std::string& resource); // as in topic::serves
[[nodiscard]] std::string daemon_on(const node_name& node);        // as in topic::setting

class test_cluster final : private observer {
public:
  test_cluster(cluster_shape shape, trace::line_sink trace); // forms the cluster, and waits until all resources run

  [[nodiscard]] const cluster_shape& shape() const { return shape_; }
  [[nodiscard]] const log_view& log() const { return log_; }
  [[nodiscard]] instant now() { return world_.inside().now(); }
  [[nodiscard]] bool has_daemon(const node_name& node);
  [[nodiscard]] bool has_power(const node_name& node);
  [[nodiscard]] bool runs(const std::string& resource, const node_name& node);
  [[nodiscard]] bool is_empty(const node_name& node) { return world_.processes(machine(node)).services().empty(); }
  [[nodiscard]] bool is_starting(const std::string& resource) const;
  [[nodiscard]] const operations::record* open_operation() const; // the newest

  // A node with a daemon, and another one than `avoided` if possible. Empty: there is none.
  [[nodiscard]] node_name console_node(const node_name& avoided = {});
  console::answer ask(const node_name& where, console::request what);
  void require(console::request what, const node_name& avoided = {}); // throws unless it is accepted

  void strike(fault_kind what, duration lasts = {}) {
    world_.begin({now().time_since_epoch(), lasts, std::move(what)});
  }
  database_server& server(const std::string& resource, const node_name& node) {
    return world_.database(resource)->on(machine(node));
  }
  void let_db_lag(const node_name& node);
  void let_app_die_after_start(const node_name& node) { app_dies_on_.insert(node); }
  void pass(duration time) { world_.run_until(now() + time); }
  bool passes_until(const std::function<bool()>& done, duration limit);
  void await(std::string_view what, const std::function<bool()>& done); // throws after a minute
  void settle(); // until the machines have been idle for a while, and the operations have ended or are stuck

  // What the command of a rolling update does to a node, once it has finished.
  void on_patch(std::function<void(const node_name&)> effect) { patch_effect_ = std::move(effect); }
  void set_patch_time(duration time) { patch_time_ = time; }
  [[nodiscard]] bool is_patching() const { return patching_; }

  void begin_observation(); // forgets earlier fencing and interruptions
  [[nodiscard]] facts observed();

private:
  using instance = std::pair<std::string, node_name>;

  void see(const truth_event& event) override;
  void operation(const operation_event& op) override;
  void applied(instant at, machine_index who, const node::applied_command& what) override;

  void run_rolling_clients();
  void run_rolling_client(const operations::record& update);
  void patch(const operations::record& update, const node_name& node);
  void report_step(const operations::record& update, const node_name& node, operations::rolling_event event);
  void add_services(facts& to);
  void add_settings(facts& to);
  [[nodiscard]] machine_index machine(const node_name& node) { return world_.inside().find(node); }

  cluster_shape shape_;
  log_view log_;
  instant active_at_{}, daemon_changed_at_{};
  std::set<instance> starting_, start_failed_, undisturbed_;
  std::set<node_name> db_lags_on_, app_dies_on_;
  facts events_;
  std::set<std::pair<log_index, node_name>> patched_;
  std::function<void(const node_name&)> patch_effect_;
  duration patch_time_ = 1s;
  bool patching_ = false;
  world world_;
};

[[nodiscard]] bool is_accepted(const console::answer& a);
[[nodiscard]] std::string text_of(const console::answer& a);

} // namespace troupe::sim::request_matrix
