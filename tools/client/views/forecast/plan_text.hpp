// A plan for people and for programs. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace troupe::cli {

// Everything would end as it should be.
bool ends_well(const console::plan_answer& p);
// What is different between two configurations, a line each with its details.
std::string changes_text(const std::vector<console::change_line>& changes);
nlohmann::ordered_json changes_json(const std::vector<console::change_line>& changes);
std::string plan_text(const console::plan_answer& p);
bool leaves_problems(const console::plan_answer& p);
// The plan of a change, without probes, notices, actions in progress, and the problems of `before`, which is the plan
// without the change. A summary names only the first changes and actions.
enum class plan_length : std::uint8_t { summary, all_actions };
std::string short_plan_text(console::plan_answer p, console::plan_answer before, plan_length length);
nlohmann::ordered_json plan_json(const console::plan_answer& p);
nlohmann::ordered_json wait_json(const console::wait_line& w);
nlohmann::ordered_json conflicts_json(const std::vector<console::conflict_line>& conflicts);

} // namespace troupe::cli
