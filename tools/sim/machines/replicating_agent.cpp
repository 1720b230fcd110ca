#include "tools/sim/machines/replicating_agent.hpp"

#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

namespace troupe::sim {

namespace replicating_detail {

constexpr int ocf_error = 1, ocf_not_configured = 6;
constexpr std::size_t usual_lag = 20; // commits, which a healthy replica applies within one monitor
constexpr duration time_to_apply = std::chrono::milliseconds{10}; // for each commit

class agent_call {
public:
  agent_call(kernel& k, replicated_database& database, machine_index machine, const agents::command& call)
    : kernel_(k)
    , database_(database)
    , machine_(machine)
    , server_(database.on(machine))
    , action_(call.arguments[1])
    , environment_(call.environment) {}

  // Gets the exit code of the ordinary agent.
  int finish(int status) {
    if (!server_.runs) return action_ == "position" ? ocf_not_running : status;
    if (action_ == "position") return report_position();
    if (!server_.is_primary) {
      follow_primary();
      return status;
    }
    if (variable("TROUPE_LAST_PRIMARY") == node()) server_.led = promotion();
    if (action_ == "promote" && is_shown_alone()) server_.waits = false;
    if (action_ == "monitor") {
      request_members();
      report_lags();
    }
    return status;
  }

  [[nodiscard]] const std::string& output() const { return output_; }

private:
  [[nodiscard]] std::string variable(const std::string& name) const {
    return environment_.contains(name) ? environment_.at(name) : "";
  }
  [[nodiscard]] const std::string& node() const { return kernel_.name(machine_); }
  [[nodiscard]] std::uint64_t promotion() const { return std::stoull("0" + variable("TROUPE_PROMOTION")); }
  [[nodiscard]] bool is_shown_alone() const { return variable("TROUPE_SYNC_SET") == node(); }
  [[nodiscard]] bool is_instance(machine_index m) const {
    return (" " + variable("TROUPE_INSTANCES") + " ").find(" " + kernel_.name(m) + " ") != std::string::npos;
  }

  // A server that the cluster does not know yet must not acknowledge commits.
  void follow_primary() {
    const auto primary = variable("TROUPE_PRIMARY");
    if (primary.empty() || primary == node() || !is_instance(machine_)) return;
    const auto source = kernel_.find(node_name{primary});
    if (std::exchange(server_.source, source) != source) server_.is_connected = false;
    server_.source_promotion = promotion();
  }

  int report_position() {
    if (server_.is_primary) return ocf_error;
    server_.source.reset();
    server_.is_connected = false;
    server_.applied = server_.log.size();
    output_ = fmt::format("troupe-position: {}\n", server_.applied);
    return server_.can_answer(promotion()) ? ocf_success : ocf_error;
  }

  void request_members() {
    const auto replicas = database_.connected_to(machine_);
    if (replicas.empty()) {
      if (is_shown_alone()) server_.waits = false;
      return request(node());
    }
    server_.waits = true;
    const auto has_confirmed_commits = [&](machine_index m) {
      return is_instance(m) && database_.on(m).log.size() >= server_.confirmed;
    };
    if (std::ranges::any_of(replicas, has_confirmed_commits)) request(variable("TROUPE_INSTANCES"));
  }

  void request(const std::string& members) {
    if (members == variable("TROUPE_SYNC_SET")) return;
    output_ += fmt::format("troupe-sync-set: {}\n", members);
    database_.set_requests().tell(machine_);
  }

  void report_lags() {
    for (const auto m : database_.connected_to(machine_)) {
      const auto& replica = database_.on(m);
      const auto behind = server_.log.size() - replica.applied;
      if (replica.can_answer(promotion()))
        output_ += fmt::format("troupe-lag: {} {} commits\n", kernel_.name(m), behind > usual_lag ? behind : 0);
    }
  }

  kernel& kernel_;
  replicated_database& database_;
  machine_index machine_;
  database_server& server_;
  std::string action_;
  agents::variable_map environment_;
  std::string output_;
};

} // namespace replicating_detail

bool calls_replicating_agent(const agents::command& call) {
  return call.arguments.front().ends_with("/" + std::string(replicating_agent));
}

void add_replication(program_run& run, kernel& k, database_map& databases, machine_index machine,
                     const std::string& resource, const agents::command& call) {
  using namespace replicating_detail;
  const auto& action = call.arguments[1];
  if (action == "meta-data")
    run.output.insert(run.output.find("</actions>"), "<action name=\"position\" timeout=\"20s\"/>\n");
  if (action != "start" && action != "monitor" && action != "promote" && action != "position") return;
  if (action == "start" && !call.environment.contains("TROUPE_PROMOTION")) {
    run = {.takes = run.takes, .status = ocf_not_configured};
    return;
  }
  auto& database = databases.try_emplace(resource, k, resource).first->second;
  if (const auto& server = database.on(machine); action == "position")
    run.takes += time_to_apply * static_cast<std::int64_t>(server.log.size() - server.applied);
  auto running = std::make_shared<agent_call>(k, database, machine, call);
  run.answer = [running, ordinary = std::move(run.answer)] { return running->finish(ordinary ? ordinary() : 0); };
  run.prints = [running] { return running->output(); };
}

} // namespace troupe::sim
