// Operations as text and as JSON.
#pragma once

#include "messages/operations/summary.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

std::string_view state_name(const operations::summary& line); // "running", or how it has ended
std::string progress_line(const operations::summary& line);   // its step, and what it waits for
std::string operations_text(const std::vector<operations::summary>& lines);

nlohmann::ordered_json subjects_json(const operations::cause& c); // only those that are set
nlohmann::ordered_json operation_json(const operations::summary& line);

} // namespace troupe::cli
