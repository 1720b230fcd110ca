// Finds what keeps the cluster from being the only one to start and stop a unit on this machine. The refusal of a
// change, `check`, `drill` and `status` all use these rules. Pure.
//
// A unit starts at boot if a chain of Wants=, Requires= or BindsTo= leads to it from a target of the boot. Its
// UnitFileState alone does not tell: an entry of fstab is "generated", and Debian's postgresql@15-main.service is
// always "enabled-runtime", but only for postgresql.service.
#pragma once

#include "agents/systemd/resource_units.hpp"
#include "agents/systemd/unit_graph.hpp"

#include <cstdint>
#include <optional>

namespace troupe::agents::systemd {

enum class obstacle_kind : std::uint8_t {
  starts_at_boot, // the unit or a part
  alias,
  foreign_mount, // its start mounts a filesystem that nobody unmounts
  loose_service, // a target starts a service, and does not stop it
  loose_container,
  early_stop, // see shutdown_order.hpp; the only kind that is not refused
};

struct obstacle {
  obstacle_kind kind{};
  std::string unit;    // of the resource
  std::string culprit; // the unit that the text is about
  std::string what;    // one sentence, without its period
  std::string fix;     // an imperative in lower case
  bool operator==(const obstacle&) const = default;
};

struct survey_scope {
  std::set<std::string> exclusive{}; // are checked for all kinds except early_stop
  std::set<std::string> ordered{};   // are checked for early_stop
  std::set<std::string> covered{};   // see covered_units(); no such unit counts as a part of another one
  std::map<std::string, single_filesystem> filesystems{};
};

class unit_survey {
public:
  explicit unit_survey(survey_scope scope);

  [[nodiscard]] std::optional<command> next() const; // without its timeout; none: finished
  void ended(const outcome& how);
  [[nodiscard]] bool failed() const { return graph_.is_incomplete(); } // systemd has not answered
  [[nodiscard]] const std::vector<obstacle>& obstacles() const { return found_; }

private:
  void walk();

  survey_scope scope_;
  unit_graph graph_;
  std::vector<obstacle> found_;
};

obstacle untied_filesystem(const std::string& unit, const std::string& mount, const single_filesystem& of);

std::string text_of(const obstacle& o); // "WHAT. Fix"

} // namespace troupe::agents::systemd
