// What an operator reads when the cluster refuses what he said: in his words, with the name that was wrong. The kernel
// answers with a code, which is the same for whoever asks.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace troupe::cli {

std::string refusal_text(const console::request& asked, refusal why);

// Whom `still_holds` speaks of when a configuration was refused: the nodes that it leaves out, though they are here or
// hold something. Empty: none, by now.
std::string still_needed(const console::cluster_status& c, const std::vector<node_name>& kept);

// The `kind` and `subjects` of a refusal in --json (docs/reference/json.md#refusals).

// Adds both fields to an object.
nlohmann::ordered_json with_cause(nlohmann::ordered_json object, const console::refusal_cause& cause);
// Also adds `error`.
nlohmann::ordered_json error_json(const std::string& why, const console::refusal_cause& cause,
                                  nlohmann::ordered_json object = {});

// The kernel answers with a code. The subjects are those of the request.
console::refusal_cause cause_of(const console::request& asked, refusal why);
console::refusal_cause cause_of(const console::ordered& configuration_change);

} // namespace troupe::cli
