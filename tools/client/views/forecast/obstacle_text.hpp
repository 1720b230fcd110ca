// What prevents a failover, as text and as JSON. Pure.
#pragma once

#include "messages/console/forecast.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

struct obstacle_words {
  std::string cause;  // a clause: "n2 is in standby"
  std::string remedy; // a sentence in the imperative
};
obstacle_words words_of(const console::failover_obstacle& o);

// "If n1 fails, db stays down: n2 is in standby. Run `troupe unstandby n2`."
std::string obstacle_text(const console::failover_obstacle& o, const obstacle_words& words);
nlohmann::ordered_json obstacle_json(const std::optional<console::failover_obstacle>& o);

} // namespace troupe::cli
