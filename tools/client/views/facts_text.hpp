// What all nodes say of themselves, as text: links, fence devices, what agents answered, actors. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <string>

namespace troupe::cli {

std::string facts_text(const console::node_facts& told);

} // namespace troupe::cli
