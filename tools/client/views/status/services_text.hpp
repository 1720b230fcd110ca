// The resource table of a status: one line for each resource, and groups with their members. Pure.
#pragma once

#include "actors/console/health/resource_text.hpp"
#include "actors/console/health/status_rows.hpp"
#include "tools/client/views/view.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace troupe::cli {

std::string services_text(const std::vector<service_row>& rows, bool colours = false);
std::string_view word_of(console::service_state s); // for programs
using console::progress_word, console::runs_on, console::state_text;

} // namespace troupe::cli
