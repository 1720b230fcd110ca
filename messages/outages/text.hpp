// Outages in words. `troupe history --outages`, the web page and alerts share these.
#pragma once

#include "messages/outages/outage.hpp"

#include <string>
#include <string_view>

namespace troupe::outages {

// The values in JSON and in the variables of alerts.
[[nodiscard]] std::string_view name_of(cause_kind kind);
[[nodiscard]] std::string_view name_of(uncertainty doubt);
[[nodiscard]] std::string_view name_of(step_kind kind);
[[nodiscard]] std::string_view name_of(step_result result);
[[nodiscard]] std::string_view name_of(service_state state);

[[nodiscard]] std::string length_text(span length);        // "690ms", "5.2s", "41s", "12m 5s"
[[nodiscard]] std::string resources_text(const record& o); // "db, vip"
[[nodiscard]] std::string downtime_text(const account& a); // "down 41s"
[[nodiscard]] std::string story_text(const record& o);     // "n1 rebooted; service resumed on n2"
[[nodiscard]] std::string step_text(const step& s);        // only a finished step reads as finished
[[nodiscard]] std::string notice_text(const notice& n);

inline constexpr span least_slow_action = std::chrono::seconds{5};
// The action that took most of the downtime of a finished outage. Null if there is none, or if it was quick.
[[nodiscard]] const step* slow_action(const record& o);
[[nodiscard]] std::string action_time_text(const step& s); // "the stop of db on n1 took 34s"

} // namespace troupe::outages
