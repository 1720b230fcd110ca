// The `kind` and `subjects` of a refusal in --json (docs/reference/json.md#refusals).
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

// Adds both fields to an object.
nlohmann::ordered_json with_cause(nlohmann::ordered_json object, const console::refusal_cause& cause);
// Also adds `error`.
nlohmann::ordered_json error_json(const std::string& why, const console::refusal_cause& cause,
                                  nlohmann::ordered_json object = {});

// The kernel answers with a code. The subjects are those of the request.
console::refusal_cause cause_of(const console::request& asked, refusal why);
console::refusal_cause cause_of(const console::ordered& configuration_change);

} // namespace troupe::cli
