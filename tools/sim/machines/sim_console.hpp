// The control socket of one simulated daemon, with the product's console behind it. Each request is one connection.
#pragma once

#include "actors/node/node_main.hpp"
#include "tools/sim/kernel.hpp"
#include "tools/sim/requests/exchange.hpp"
#include "transport/control_socket.hpp"

#include <map>

namespace troupe::sim {

class sim_console final : public transport::control_socket {
public:
  explicit sim_console(kernel& k)
    : kernel_(k) {}

  [[nodiscard]] caf::actor start(env::environment& env, const caf::actor& root, const node::node_options& options,
                                 std::size_t status_rows);
  void ask(console_call call, answer_handler then);
  void shut();

  std::string open(const std::string& path, handler on_event) override;
  void write(transport::caller_id caller, byte_buffer data) override;
  void close(transport::caller_id caller) override { waiting_.erase(caller); }

private:
  struct open_call {
    exchange so_far;
    answer_handler then;
  };

  kernel& kernel_;
  handler on_event_;
  transport::caller_id last_;
  std::map<transport::caller_id, open_call> waiting_;
};

} // namespace troupe::sim
