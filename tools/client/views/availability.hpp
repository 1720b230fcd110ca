// The availability report for `troupe history --availability`, the API and the web page. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json_fwd.hpp>

namespace troupe::cli {

// `asked` is the filter of the request that `answer` belongs to.
std::string availability_text(const console::outage_list& answer, const console::event_filter& asked);
nlohmann::ordered_json availability_json(const console::outage_list& answer, const console::event_filter& asked);

// For an answer whose `as_of` is 0.
inline constexpr std::string_view no_availability_report =
    "The availability report needs cluster level 13. Upgrade all nodes, then run `troupe raise-level`.";

} // namespace troupe::cli
