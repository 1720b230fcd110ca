#include "tools/sim/machines/address_book.hpp"

#include "messages/types/assert.hpp"
#include "tools/sim/machines/process_table.hpp"

namespace troupe::sim {

void address_book::learn(const config::cluster& c) {
  for (const auto& r : c.resources) {
    if (!config::is_address(r)) continue;
    if (const auto address = config::virtual_ip_of(r)) entries_[*address] = {r.name.text, parameter_text(r.params)};
  }
}

const address_book::entry& address_book::at(const config::virtual_ip& address) const {
  const auto found = entries_.find(address);
  TROUPE_ASSERT(found != entries_.end(), "a daemon adds only addresses that have been configured");
  return found->second;
}

} // namespace troupe::sim
