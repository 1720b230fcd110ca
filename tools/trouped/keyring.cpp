#include "tools/trouped/keyring.hpp"

#include "actors/cluster/state.hpp"
#include "conf/sealed.hpp"
#include "messages/config/secret_reference.hpp"

namespace troupe::daemon {

keyring::keyring(node_name self, const conf::identity& who, agents::variable_map variables)
  : self_(std::move(self))
  , who_(who)
  , variables_(std::move(variables)) {
  list_confidential();
}

void keyring::list_confidential() {
  auto all = std::make_shared<conf::secrets>();
  for (const auto& [name, value] : variables_) all->learn_variable(name, value);
  for (const auto& [name, each] : all_) all->learn_value(each.value.value_or(""));
  for (const auto& value : former_) all->learn_value(value);
  confidential_ = std::move(all);
}

// After a snapshot the log goes on somewhere else, and after a recovery it is another one.
void keyring::follow(const cluster::applied_command& c) {
  bool goes_on = c.lineage == lineage_ && c.index == last_.next();
  bool concerns_us = c.what != nullptr && (std::holds_alternative<command::attributes>(c.what->what) ||
                                           std::holds_alternative<command::secret_copies>(c.what->what) ||
                                           std::holds_alternative<command::config_set>(c.what->what));
  lineage_ = c.lineage;
  last_ = c.index;
  if (!goes_on || concerns_us) read(*c.after);
}

void keyring::read(const cluster::state& s) {
  std::map<std::string, secret> now;
  auto& attributes = s.all<cluster::attribute_key>();
  cluster::attribute_key first{self_, command::lifetime::forever, std::string(config::secret_attribute)};
  for (auto at = attributes.lower_bound(first); at != attributes.end(); ++at) {
    if (at->first.node != self_ || !at->first.name.starts_with(config::secret_attribute)) break;
    auto name = at->first.name.substr(config::secret_attribute.size());
    auto& sealed = at->second.value.value;
    auto known = all_.find(name);
    now[name] = known != all_.end() && known->second.sealed == sealed
                    ? known->second
                    : secret{sealed, conf::open_sealed(who_, name, sealed)};
  }
  if (now == all_) return;
  for (auto& [name, old] : all_)
    if (auto next = now.find(name); old.value && (next == now.end() || next->second.value != old.value))
      former_.push_back(std::move(*old.value));
  while (former_.size() > max_former_secrets) former_.pop_front();
  all_ = std::move(now);
  list_confidential();
}

std::optional<std::string> keyring::find(const std::string& name) const {
  auto found = all_.find(name);
  return found == all_.end() ? std::nullopt : found->second.value;
}

} // namespace troupe::daemon
