// How far an alert has come, as it stands in the log. Pure.
#pragma once

#include "messages/command/updates.hpp"

#include <string>

namespace troupe::alerts {

using mark = command::alert_position;

log_index position_of(const mark& m, const std::string& recipient);

std::string key_of(const std::string& recipient); // short, whatever its name

} // namespace troupe::alerts
