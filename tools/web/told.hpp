// What the browser is told, as events of a stream (server-sent events) with JSON in them. The page draws it and judges
// nothing: how well something is, is said here by the same view as in `troupe status` and the console. Pure.
#pragma once

#include "tools/client/screens/known.hpp"
#include "tools/client/views/view.hpp"

#include <nlohmann/json.hpp>

#include <deque>
#include <string>

namespace troupe::web {

nlohmann::ordered_json cluster_json(const screens::known& k);
nlohmann::ordered_json events_json(const std::deque<console::event>& events, bool anew); // anew: forget older ones
nlohmann::ordered_json failovers_json(const screens::known& k);                          // newest first
// `definition`: the subject's sections of cluster.toml; empty for a node.
nlohmann::ordered_json why_json(const screens::known& k, const std::string& definition = {});
nlohmann::ordered_json actions_json(const screens::known& k, const std::string& subject);
nlohmann::ordered_json addresses_json(const config::cluster& c); // the IP of each virtual IP, by resource
nlohmann::ordered_json facts_json(const screens::known& k, const console::ask_node& asked,
                                  const std::vector<cli::problem>& problems);
// Events that the stream of the cluster does not have. `is_complete`: the history has no older ones.
nlohmann::ordered_json older_json(const std::vector<console::event>& events, bool is_complete);

std::string event_text(std::string_view name, const nlohmann::ordered_json& data);

} // namespace troupe::web
