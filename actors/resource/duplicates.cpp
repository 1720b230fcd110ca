#include "actors/resource/duplicates.hpp"

#include "messages/config/model.hpp"

namespace troupe::resource {

bool duplicates::note(const node_view& view, const command::probed& probe, instant now) {
  if (probe.found != command::finding::started && probe.found != command::finding::promoted) return false;
  auto others = view.duplicated_on({probe.resource, probe.ordinal});
  if (others.empty() || (all_.size() >= max_duplicates && !all_.contains(probe.resource))) return false;
  all_[probe.resource] = {std::move(others), view.index(), now + duplicate_warning_time};
  return true;
}

void duplicates::drop_outdated(const node_view& view, instant now) {
  std::erase_if(all_, [&](const auto& each) {
    const auto& name = each.first;
    if (now >= each.second.until || view.model().named(name.text).as_resource == nullptr) return true;
    const auto& cleanup = view.last_cleanup();
    return cleanup && cleanup->at > each.second.found_at &&
           (cleanup->resource.empty() || cleanup->resource == name ||
            cleanup->resource.text == view.model().group_of(name));
  });
}

} // namespace troupe::resource
