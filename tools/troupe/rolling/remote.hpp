// A login to a node of the cluster.
#pragma once

#include "tools/client/shell_words.hpp"
#include "tools/client/ssh.hpp"
#include "tools/troupe/rolling/options.hpp"

namespace troupe::cli::rolling {

class remote_shell {
public:
  // Tries the node's addresses in turn. If ssh fails for the node on which this program runs, it uses a local shell.
  static result<remote_shell> connect(const options& o, const node_name& node, bool is_local);

  // The output goes to standard error. A timeout is a failure.
  [[nodiscard]] remote_exit run(const std::string& line, duration timeout) const;
  // A shutdown is scheduled or in progress, or ssh does not answer.
  [[nodiscard]] bool is_going_down() const;

private:
  ssh_target target_;
};

} // namespace troupe::cli::rolling
