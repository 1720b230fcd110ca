#include "actors/console/checks/change_preparation.hpp"

#include "actors/cluster/rules/restore_conflicts.hpp"
#include "actors/console/checks/agent_traits.hpp"
#include "conf/cluster/rebase.hpp"
#include "conf/cluster/reloads.hpp"

namespace troupe::console::checks {

namespace preparation {

std::vector<std::string> changed_since(const cluster::state& s, log_index version) {
  const auto* kept = s.find(cluster::kept_version_key{version});
  auto keys = kept != nullptr && kept->value.what ? conf::changed_keys(*kept->value.what, s.config().value)
                                                  : std::vector<std::string>{};
  if (keys.empty()) keys.emplace_back("the configuration version");
  return keys;
}

// A version that is newer than this node's state is left to the kernel.
// A daemon of level 12 does not read the limits of a unit.
void set_unit_timeouts(config::cluster& c) {
  for (auto& r : c.resources) {
    if (config::uses_unit_limit(r, config::action::start)) r.start_timeout = config::least_unit_timeout;
    if (config::uses_unit_limit(r, config::action::stop)) r.stop_timeout = config::least_unit_timeout;
  }
}

prepared_change for_state(const cluster::state& s, command::config_set change, const change_terms& terms) {
  if (!s.has(feature::unit_timeouts)) set_unit_timeouts(change.configuration);
  const auto active = s.version_of(cluster::configuration_key{});
  if (change.replaces < active) {
    auto merged = terms.basis ? conf::rebase(*terms.basis, change.configuration, s.config().value)
                              : conf::rebased{{}, changed_since(s, change.replaces)};
    if (!merged.conflicts.empty()) return {std::move(change), std::move(merged.conflicts)};
    change.configuration = std::move(merged.configuration);
    change.replaces = active;
  }
  if (auto newer = cluster::restore_conflicts(s, change); !newer.empty()) return {std::move(change), std::move(newer)};
  const bool restores_nothing = change.restored.directives.empty() && change.restored.attributes.empty() &&
                                change.configuration == s.config().value;
  if (restores_nothing) change.restored.as_of = {};
  return {std::move(change)};
}

} // namespace preparation

caf::behavior change_preparation(inquiry_actor* self, env::environment* env, const watching::directory_ptr& directory,
                                 const std::string& path, installed_agents installed) {
  self->publish(directory, path, "inquiry");
  return {[=](prepare_change& asked) -> caf::result<prepared_change> {
    if (threads::has_ended(self->current_sender())) {
      self->quit();
      return caf::make_error(caf::sec::request_receiver_down);
    }
    const auto whole = asked.whole;
    auto out = std::make_shared<prepared_change>(preparation::for_state(*whole, *asked.change, *asked.terms));
    conf::agent_names names;
    if (out->conflicts.empty())
      names.resource = conf::agents_that_may_reload(whole->config().value, out->change.configuration);
    with_agent_traits(self, env, directory, path, installed, std::move(names),
                      [self, whole, out, promise = self->make_response_promise()](const conf::agent_traits& traits) {
                        out->change.reloadable =
                            conf::reloadable_resources(whole->config().value, out->change.configuration, traits);
                        caf::response_promise(promise).deliver(std::move(*out));
                        self->quit();
                      });
    return caf::delegated<prepared_change>{};
  }};
}

} // namespace troupe::console::checks
