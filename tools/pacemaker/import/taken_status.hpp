// The state of a Pacemaker cluster, put beside a configuration of ours (cib_of.hpp).
#pragma once

#include "messages/config/config.hpp"
#include "tools/pacemaker/cib/cib.hpp"

namespace troupe::pacemaker::cib {

// `to` was made of `c`. It gets the status of the other CIB, the orders of the moment, and what its machines have.
void take_status(contents& to, const config::cluster& c, const contents& status);

} // namespace troupe::pacemaker::cib
