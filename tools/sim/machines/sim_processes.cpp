#include "tools/sim/machines/process_table.hpp"

namespace troupe::sim {

using namespace agents;

void sim_processes::run(const scope_name& scope, command call, done on_end) {
  if (!shut_) table_.run(scope, std::move(call), std::move(on_end));
}

void sim_processes::end_slice(const std::string& slice, duration grace, done on_end) {
  if (!shut_) table_.end_slice(slice, grace, std::move(on_end));
}

void sim_processes::end_scope(const scope_name& scope, duration grace, done on_end) {
  if (!shut_) table_.end_scope(scope, grace, std::move(on_end));
}

void sim_processes::list(std::function<void(result<living>)> on_list) {
  if (shut_) return;
  auto ticket = ++last_list_;
  lists_[ticket] = std::move(on_list);
  kernel_.after(std::chrono::milliseconds{1}, kernel_.life_of(machine_), [this, ticket] {
    auto node = lists_.extract(ticket);
    if (!node.empty()) node.mapped()(table_.list());
  });
}

void sim_processes::find_busy(std::vector<std::string> slices, std::function<void(std::vector<std::string>)> on_found) {
  if (shut_) return;
  std::erase_if(slices, [this](const std::string& slice) { return !table_.is_busy(slice); });
  on_found(std::move(slices));
}

void sim_processes::watch(const watched& what, gone on_end) {
  if (!shut_) table_.watch(what.slice, [on_end = std::move(on_end)] { on_end(agents::generation::original); });
}

void sim_processes::shut() {
  if (std::exchange(shut_, true)) return;
  lists_.clear();
  table_.forget_callbacks();
}

} // namespace troupe::sim
