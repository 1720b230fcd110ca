#include "agents/systemd/unit_graph.hpp"

namespace troupe::agents::systemd {

const unit_state& unit_graph::find(const std::string& unit) {
  if (const auto known = units_.find(unit); known != units_.end()) return known->second;
  if (!is_incomplete_ && units_.size() + unknown_units_.size() < max_graph_units) unknown_units_.insert(unit);
  return no_unit_;
}

std::string unit_graph::real_path(const std::string& path) {
  if (const auto known = paths_.find(path); known != paths_.end()) return known->second;
  unknown_paths_.insert(path);
  return path;
}

command unit_graph::ask() const {
  if (unknown_units_.empty()) return program({"/usr/bin/realpath", "--", *unknown_paths_.begin()});
  auto call = program({systemctl, "show", properties_, "--"});
  const auto limit = call.arguments.size() + max_units_per_question;
  for (const auto& unit : unknown_units_)
    if (call.arguments.size() < limit) call.arguments.push_back(unit);
  return call;
}

void unit_graph::take(const outcome& how) {
  const auto* said = std::get_if<exited>(&how);
  const auto output = said != nullptr && !said->timed_out && said->status == 0 ? said->output : std::string();
  if (unknown_units_.empty()) {
    const auto path = unknown_paths_.extract(unknown_paths_.begin());
    paths_[path.value()] = output.empty() ? path.value() : output.substr(0, output.find('\n'));
    return;
  }
  auto states = read_states(output);
  if (states.size() > 1 && said->output_cut) states.pop_back(); // it is asked for again
  if (states.empty()) {
    is_incomplete_ = true;
    unknown_units_.clear();
  }
  for (auto& state : states)
    if (!unknown_units_.empty()) units_[unknown_units_.extract(unknown_units_.begin()).value()] = std::move(state);
}

} // namespace troupe::agents::systemd
