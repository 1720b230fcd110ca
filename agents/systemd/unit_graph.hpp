// The units that a walk through systemd's dependencies has needed so far. A walk calls find(), and is repeated after
// the questions that this leaves have been answered. Pure.
#pragma once

#include "agents/systemd/commands.hpp"

#include <map>
#include <set>

namespace troupe::agents::systemd {

inline constexpr std::size_t max_graph_units = 4096; // further units count as not existing
inline constexpr std::size_t max_units_per_question = 64;

class unit_graph {
public:
  explicit unit_graph(const char* properties)
    : properties_(properties) {}

  // An empty state until systemd has answered, and if it has failed to.
  const unit_state& find(const std::string& unit);
  // Without symbolic links. Until that is known, `path` itself.
  std::string real_path(const std::string& path);

  [[nodiscard]] bool has_questions() const { return !unknown_units_.empty() || !unknown_paths_.empty(); }
  [[nodiscard]] command ask() const;
  void take(const outcome& how);
  [[nodiscard]] bool is_incomplete() const { return is_incomplete_; } // a question has failed

private:
  const char* properties_; // an argument of `systemctl show`
  std::map<std::string, unit_state> units_;
  std::map<std::string, std::string> paths_;
  std::set<std::string> unknown_units_, unknown_paths_;
  unit_state no_unit_;
  bool is_incomplete_ = false;
};

} // namespace troupe::agents::systemd
