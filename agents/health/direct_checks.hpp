// Makes the HTTP and TCP checks that have a command::url with libcurl, on one thread of its own. A process for each
// would cost fifty times as much. The results are those of the programs, and everything else is passed on.
//
// libcurl is loaded for the first such check, so that other nodes need neither the library nor its memory. Without it,
// the program runs.
#pragma once

#include "agents/processes.hpp"

#include <memory>

namespace troupe::agents::health {

class direct_checks final : public processes {
public:
  explicit direct_checks(processes& real);
  ~direct_checks() override; // checks in progress get no answer

  void run(const scope_name& scope, command run, done on_end) override;
  void end_slice(const std::string& slice, duration grace, done on_end) override;
  void end_scope(const scope_name& scope, duration grace, done on_end) override;
  void watch(const watched& what, gone on_end) override { real_.watch(what, std::move(on_end)); }
  void list(std::function<void(result<living>)> on_list) override { real_.list(std::move(on_list)); }
  void find_busy(std::vector<std::string> slices, std::function<void(std::vector<std::string>)> on_found) override {
    real_.find_busy(std::move(slices), std::move(on_found));
  }

private:
  class worker;
  processes& real_;
  std::unique_ptr<worker> worker_;
};

} // namespace troupe::agents::health
