// The checks of one resource on this node, as a sequence of programs to run. None of them starts or stops anything.
// Pure.
#pragma once

#include "actors/console/checks/address_check.hpp"
#include "actors/console/checks/eligibility.hpp"
#include "actors/resource/calls.hpp"
#include "agents/systemd/unit_survey.hpp"
#include "conf/secrets.hpp"
#include "messages/console/checks.hpp"

#include <deque>

namespace troupe::console::checks {

inline constexpr duration longest_check_call = std::chrono::seconds{60};

// The subject of check_task::resource for units that are not resources yet: this prefix, then their names with spaces
// between them. No resource has such a name, so an older daemon answers that it has not checked anything. Each obstacle
// is a failed line. If it has an item, it does not apply when that unit becomes a resource too.
inline constexpr std::string_view new_units_prefix = "systemd:";

// The same for a resource with one of Troupe's own agents: this prefix and the agent's type, then a line NAME=VALUE for
// each parameter. The agent's `validate-all` decides.
inline constexpr std::string_view new_resource_prefix = "ocf:troupe:";

// One line for each secret that the parameters refer to.
std::vector<check_line> check_secrets(const cluster::state& s, const node_name& node, const config::parameters& params);

class resource_check {
public:
  // `task` is check_task::resource or probe, or stability for an instance without monitors.
  resource_check(const cluster::state& s, const eligibility& where, const resource::agent_place& here,
                 const resource_name& name, check_task task);
  // check_task::new_address
  resource_check(const std::string& ip, const std::string& interface);

  // An address is inspected before any program runs. nullopt: no inspection is due.
  [[nodiscard]] std::optional<agents::address::question> inspection() const;
  // Returns the questions for the neighbours. If there are any, call answered().
  std::vector<agents::address::neighbour_question> inspected(const result<agents::address::survey>& found);
  void answered(const result<agents::address::neighbour_answers>& answers);

  [[nodiscard]] std::optional<agents::command> next() const; // nullopt: the lines are complete
  void ended(const agents::outcome& how);
  [[nodiscard]] const std::vector<check_line>& lines() const { return lines_; }

private:
  enum class purpose : std::uint8_t {
    metadata,
    validate,
    script,
    unit,
    survey,
    program,
    user_program,
    command,
    track,
    weighted_track,
    probe,
  };
  struct step {
    purpose is{};
    resource::agent_call what;
  };

  void plan_drill(const resource::agent_place& here, const resource::blueprint& how, bool is_held);
  void plan_command(const resource::agent_place& here, const resource::blueprint& how, const config::node& self);
  void plan_tracks(const resource::agent_place& here, const config::resource& r, const config::node& self);
  void plan_program(const std::string& path);
  void plan_hooks(const config::resource& r, const node_name& self);
  void judge_agent(const step& done, const agents::outcome& how);
  void judge_validation(const step& done, const agents::outcome& how);
  [[nodiscard]] check_line command_line(const step& done, const agents::outcome& how) const;
  void judge_track(const step& done, const agents::outcome& how);
  void judge_user_program(const step& done, const agents::outcome& how);
  void judge_unit(const step& done, const agents::outcome& how);
  void plan_new_units(const config::cluster& c, const std::string& units);
  void plan_new_resource(const resource::agent_place& here, const std::string& description);
  void continue_survey();
  void judge_probe(const step& done, const agents::outcome& how);
  void add_dependent(check_line line);

  std::optional<address_check> address_;
  std::deque<step> steps_;
  std::vector<check_line> lines_;
  resource_name missing_dependency_, missing_address_;
  std::string unit_;
  std::optional<agents::systemd::unit_survey> survey_;
  conf::secrets passwords_; // in the arguments of the drill command and the tracks
  bool advertises_validation_ = false;
  bool must_run_ = false; // for its probe to pass
};

} // namespace troupe::console::checks
