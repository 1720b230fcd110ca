// Runs shell commands on a node, over ssh.
#pragma once

#include "tools/troupe/rolling/options.hpp"

namespace troupe::cli::rolling {

struct remote_exit {
  enum class kind : std::uint8_t { success, failure, disconnected } how{};
  std::string text{};
};

// One word is a shell command. Several words are a program and its arguments.
std::string shell_line(const std::vector<std::string>& words);

class remote_shell {
public:
  // Tries the node's addresses in turn. If ssh fails for the node on which this program runs, it uses a local shell.
  static result<remote_shell> connect(const options& o, const node_name& node, bool is_local);

  // The output goes to standard error.
  [[nodiscard]] remote_exit run(const std::string& line, duration timeout, bool quiet = false) const;
  // A shutdown is scheduled or in progress, or ssh does not answer.
  [[nodiscard]] bool is_going_down() const;

private:
  std::vector<std::string> prefix_;
};

} // namespace troupe::cli::rolling
