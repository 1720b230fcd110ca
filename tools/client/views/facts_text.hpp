// What all nodes say of themselves, as text: links, fence devices, what agents answered, actors. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace troupe::cli {

std::string facts_text(const console::node_facts& told);

// What `troupe actors` shows: a line an actor.
std::string actors_text(const console::actor_list& list);
nlohmann::ordered_json actors_json(const console::actor_list& list);

} // namespace troupe::cli
