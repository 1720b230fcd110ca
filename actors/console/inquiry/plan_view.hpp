// The answer to `troupe plan`: what a configuration changes, and what the cluster would do. Pure.
#pragma once

#include "actors/diagnosis/own_knowledge.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "actors/supervisor/survival/known_faults.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// What is different between two configurations, a line each.
void add_changes(std::vector<change_line>& to, std::uint64_t& left_out, const config::cluster& before,
                 const config::cluster& after, const std::vector<resource_name>& reloadable = {});

void add_steps(plan_answer& out, std::vector<supervisor::planned_step> steps);

// `self`: the node that is asked. `away`: the failing nodes that are gone already.
plan_answer answer_plan(const cluster::state& s, const ask_plan& asked, const node_name& self,
                        supervisor::known_faults faults = {}, stamp now = {},
                        const std::vector<node_name>& away = {});

// The same with what this node knows beside the log: who is awaited is supposed to stay away.
plan_answer answer_plan(const cluster::state_ptr& s, ask_plan asked, const own_knowledge& known, stamp now = {});

} // namespace troupe::console
