#include "tools/sim/log_view.hpp"

#include "tools/sim/judges/restraints.hpp"

#include <algorithm>

namespace troupe::sim {

void log_view::follow(instant at, const cluster::state& s) {
  if (s.index() <= index_) return;
  auto update = [&]<class Table>(Table& copy) {
    const auto& source = s.all<typename Table::key_type>();
    for (const auto& [key, record] : source)
      if (empty() || record.version > index_) copy.insert_or_assign(key, record);
    if (copy.size() != source.size()) std::erase_if(copy, [&](const auto& row) { return !source.contains(row.first); });
  };
  std::apply([&](auto&... each) { (update(each), ...); }, tables_);
  if (auto version = s.version_of(cluster::configuration_key{});
      std::exchange(config_version_, version) != version || empty())
    config_ = s.config().value;
  voters_ = s.constitution().voters;
  level_ = s.constitution().level;
  without_storage_.clear();
  if (std::ranges::count(config_.devices, config::proof_kind::storage, &config::fence_device::proves) != 0)
    for (const auto& n : config_.nodes)
      if (!has_its_disks(s, n.name)) without_storage_.insert(n.name);
  index_ = s.index();
  stamp_ = s.now();
  followed_at_ = at;
}

const config::resource* log_view::resource(const std::string& name) const {
  auto found = std::ranges::find(config_.resources, resource_name{name}, &config::resource::name);
  return found == config_.resources.end() ? nullptr : &*found;
}

} // namespace troupe::sim
