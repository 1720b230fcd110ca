// The overrides of `troupe address stand-in`. They are kept in the data directory until this node has a log again.
//
// The file is read when `pair-failover` first acts, which is long before the node may stand in.
#pragma once

#include "actors/node/root.hpp"

namespace troupe::node {

enum class override_step : std::uint8_t { read, write, remove };
struct override_disk_result {
  override_step step{};
  env::disk_result result;
};

void follow_overrides(root_actor* self); // after each local_status
void tell_overrides(root_actor* self);   // to a new executor
// The console has checked that `pair-failover` acts for the address.
void on_override_request(root_actor* self, const set_override& asked, caf::response_promise promise);
void on_override_disk(root_actor* self, const override_disk_result& done);
address::own_addresses own_addresses_of(const root_actor* self);

} // namespace troupe::node
