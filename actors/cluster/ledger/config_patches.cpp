#include "actors/cluster/ledger/config_patches.hpp"

#include <utility>

namespace troupe::cluster {

static command::config_set* change_of_active_version(const state& s, command::body& what) {
  auto* set = std::get_if<command::config_set>(&what);
  return set != nullptr && set->replaces == s.version_of(configuration_key{}) ? set : nullptr;
}

void compress_change(const state& s, command::body& what) {
  auto* set = change_of_active_version(s, what);
  if (set == nullptr || set->patch) return;
  auto made = config::make_patch(s.config().value, std::exchange(set->configuration, config::cluster{}));
  if (made.kept.empty())
    set->configuration = std::move(made.rest);
  else
    set->patch = std::move(made);
}

void expand_change(const state& s, command::body& what) {
  auto* set = change_of_active_version(s, what);
  if (set == nullptr || !set->patch) return;
  auto whole = config::apply_patch(s.config().value, *set->patch);
  if (!whole) return;
  set->configuration = std::move(*whole);
  set->patch.reset();
}

} // namespace troupe::cluster
