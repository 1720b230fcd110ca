// `troupe fence SITE --confirmed-off`: one question, then an ordinary confirmation for each node of the site. Each
// names the boot that the operator was shown. The command can be repeated after an interruption.
#pragma once

#include "tools/client/ask.hpp"

namespace troupe::cli {

// `shown` has a cluster with that site. Returns the exit status.
int confirm_site_off(const talk_options& o, const console::node_status& shown, const std::string& site,
                     const std::string& reason);

} // namespace troupe::cli
