// Secrets in the calls of agents. A parameter that refers to one (messages/config/secret_reference.hpp) gets its value
// here, on the last step before the agent is started: in the environment of a resource's agent, on standard input of a
// fence agent. So no actor, trace or log of ours has ever seen it. And if the agent repeats it, it is masked before
// anybody hears of that. So is a password that stands in the configuration, and one that the same agent was told
// earlier in the life of this daemon: it may have kept it. So are the values of [environment], which no other node
// knows. The node's other secrets are masked only in prose: some answers are parsed, and a secret may be one of their
// words.
//
// What this node cannot read: nothing is begun without it (a start, a promotion, a call of a fence agent). But a stop
// or a monitor goes on without that parameter, because a stop that fails costs the node.
#pragma once

#include "agents/environment.hpp"
#include "agents/processes.hpp"
#include "conf/secrets.hpp"

#include <functional>
#include <map>
#include <optional>

namespace troupe::agents {

inline constexpr std::size_t max_former_passwords = 32; // of one slice, besides those of its present call
inline constexpr std::size_t max_slices_told = 16'384;  // whose passwords are remembered

class secret_processes final : public processes {
public:
  using finder = std::function<std::optional<std::string>(const std::string& name)>;

  secret_processes(processes& real, finder find, const variable_map& variables = {}, conf::local_secrets all = {});

  void run(const scope_name& scope, command run, done on_end) override;
  void end_slice(const std::string& slice, duration grace, done on_end) override {
    real_.end_slice(slice, grace, std::move(on_end));
  }
  void end_scope(const scope_name& scope, duration grace, done on_end) override {
    real_.end_scope(scope, grace, std::move(on_end));
  }
  void watch(const watched& what, gone on_end) override { real_.watch(what, std::move(on_end)); }
  void list(std::function<void(result<living>)> on_list) override { real_.list(std::move(on_list)); }
  void find_busy(std::vector<std::string> slices, std::function<void(std::vector<std::string>)> on_found) override {
    real_.find_busy(std::move(slices), std::move(on_found));
  }

private:
  std::vector<std::string> with_former(const std::string& slice, const std::vector<std::string>& present);

  processes& real_;
  finder find_;
  std::shared_ptr<const conf::secrets> variables_; // of [environment]
  std::vector<std::string> variable_names_;
  conf::local_secrets all_;
  std::map<std::string, std::vector<std::string>> told_; // by slice, the newest last
};

} // namespace troupe::agents
