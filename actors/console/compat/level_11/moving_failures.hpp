// Without feature::outages, alerts learn from findings that a resource is down. Such a finding names the node of the
// latest failure, and a new identity would send a `cleared` event for a resource that is still down.
#pragma once

#include "messages/findings/published.hpp"
#include "messages/findings/queries.hpp"

#include <algorithm>

namespace troupe::console::compat {

// The first failure of the same resource in `known`, if `f` is another one. Otherwise `f`.
inline finding as_first_reported(const finding& f, const std::vector<command::published_finding>& known) {
  if (!is_failure(f.kind)) return f;
  const auto first = std::ranges::find_if(known, [&](const command::published_finding& old) {
    return old.resource == f.resource && is_failure(finding_kind_named(old.kind));
  });
  const auto now = to_published(f);
  if (first == known.end() || first->identity() == now.identity()) return f;
  return from_published(cluster::findings_key_of({}, command::finding_source::cluster), *first);
}

} // namespace troupe::console::compat
