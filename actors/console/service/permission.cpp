#include "actors/console/service/permission.hpp"

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/service/doorkeeper.hpp"
#include "actors/console/service/refusals.hpp"
#include "actors/console/service/rights.hpp"
#include "actors/node/node_main.hpp"

namespace troupe::console {

namespace {

using answer_to = std::function<void(std::string why_not)>;

// Calls use(state) with this node's copy; with none where it belongs to no cluster, or cannot say.
void with_own_state(caller_actor* self, std::function<void(cluster::state_ptr)> use) {
  auto none = [use](const caf::error&) { use({}); };
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, use, none](const node::node_parts& parts) {
            if (!parts.ledger) return use({});
            self->request(parts.ledger, part_patience, cluster::ask_state{})
                .then([use](const cluster::state_is& s) { use(s.whole); }, none);
          },
          none);
}

std::vector<std::string> granted(const cluster::state_ptr& s, const need& needed) {
  const auto* right = std::get_if<config::right>(&needed);
  if (!s || right == nullptr) return {};
  const auto& all = s->config().value.access;
  auto found = all.find(*right);
  return found == all.end() ? std::vector<std::string>{} : found->second;
}

// Those of the past as well: they may stand in the history, and still be good elsewhere.
void learn_passwords(conf::secrets& known, const cluster::state& s) {
  known.learn(s.config().value);
  for (const auto& [key, found] : s.all<cluster::kept_version_key>())
    if (found.value.what) known.learn(*found.value.what);
}

// Its history can have it: see command::denied.
bool keeps_refusals(const cluster::state_ptr& s) {
  return s && s->has(feature::denied_requests);
}

} // namespace

void with_permission(caller_actor* self, const request& asked, answer_to then) {
  auto needed = need_of(asked);
  if (self->state.may_all) return then({});
  with_own_state(self, [self, needed, what = told(asked), then = std::move(then)](const cluster::state_ptr& s) {
    auto& state = self->state;
    if (s) learn_passwords(state.passwords, *s);
    if (std::holds_alternative<may_look>(needed)) return then({});
    self->request(state.set.doorkeeper, doorkeeper_patience, who_is_it{state.who, granted(s, needed)})
        .then(
            [self, needed, what, then, kept = keeps_refusals(s)](const caller_known& known) {
              self->state.user = known.name;
              if (known.granted) return then({});
              self->send(self->state.set.console, refused_order{known.name, what, kept});
              then(refusal_of(known.name, needed));
            },
            [then](const caf::error&) {
              then("cannot check your permissions: the user and group lookup is not responding. Run the command as "
                   "root.");
            });
  });
}

} // namespace troupe::console
