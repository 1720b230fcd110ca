// The root's part in finding a node that was restored to a state from before its peers joined
// (links/member_certificate.hpp). A node that is not in the genesis collects certificates and keeps them in a file.
// An issuer that is shown one for a configuration that its own log never had admits the holder. The replicas then
// find the fork.
#pragma once

#include "actors/node/root.hpp"

namespace troupe::node {

struct certificate_disk_result {
  bool is_read = false;
  env::disk_result result;
};

// Call after a change of the configuration, the level or the session.
void review_certificates(root_actor* self);
void on_certificate_time(root_actor* self);
void on_certificate_disk(root_actor* self, const certificate_disk_result& done);
void on_certificate_asked(root_actor* self, const node_name& from);
void on_certificate_issued(root_actor* self, const node_name& from, byte_view encoded);
void on_certificate_shown(root_actor* self, const links::member_certificate& c);

} // namespace troupe::node
