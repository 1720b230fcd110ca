// A part of the status (see status_scope), read from the records without a copy of the state. Its lines equal those of
// the whole status, apart from the fields of a member that need a judgement, such as `unprovable`. Pure.
#pragma once

#include "actors/diagnosis/own_knowledge.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// `now` is cluster time. The result has dates.
cluster_status partial_status(const cluster::state& s, const own_knowledge& known, stamp now, status_scope scope,
                              const std::string& resource = {}, const std::string& caller = {});

} // namespace troupe::console
