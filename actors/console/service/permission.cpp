#include "actors/console/service/permission.hpp"

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/inquiry/listings.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/doorkeeper.hpp"
#include "actors/console/service/refusals.hpp"
#include "actors/console/service/rights.hpp"
#include "actors/node/node_main.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::console {

namespace {

using answer_to = std::function<void(std::optional<failed>)>;

failed denial(std::string why) {
  return {std::move(why), because(refusal_kind::permission_denied)};
}

std::vector<std::string> granted(const cluster::configurations_are& known, const need& needed) {
  const auto* right = std::get_if<config::right>(&needed);
  if (known.all.empty() || right == nullptr) return {};
  const auto& all = known.all.front()->access;
  auto found = all.find(*right);
  return found == all.end() ? std::vector<std::string>{} : found->second;
}

void with_token_permission(caller_actor* self, const need& needed, const std::string& what, const answer_to& then) {
  with_valid_token(self, [=](const checked_token& token) {
    if (!token) return then(token.error());
    self->state.user = user_of_token(*token);
    with_configurations(self, [=, name = token->grant.api](const cluster::configurations_are& configured) {
      const auto has_right = [&](const need& right) {
        return token_has_right(name, right, granted(configured, right));
      };
      self->state.sees_values = has_right(config::right::values);
      if (std::holds_alternative<may_look>(needed) || has_right(needed)) return then({});
      self->send(self->state.set.console, refused_order{self->state.user, what});
      then(denial(token_refusal_of(self->state.user, needed)));
    });
  });
}

// A failed lookup of the user only hides the values.
void with_value_access(caller_actor* self, const cluster::configurations_are& configured,
                       const std::function<void()>& then) {
  auto& state = self->state;
  auto users = granted(configured, config::right::values);
  if (users.empty() || state.publishes) return then();
  self->request(state.set.doorkeeper, doorkeeper_patience, who_is_it{state.who, std::move(users)})
      .then(
          [self, then](const caller_known& known) {
            self->state.sees_values = known.granted;
            then();
          },
          [then](const caf::error&) { then(); });
}

void with_user_permission(caller_actor* self, const cluster::configurations_are& configured, const need& needed,
                          const std::string& what, const answer_to& then) {
  if (std::holds_alternative<may_look>(needed)) return then({});
  auto& state = self->state;
  self->request(state.set.doorkeeper, doorkeeper_patience, who_is_it{state.who, granted(configured, needed)})
      .then(
          [self, needed, what, then](const caller_known& known) {
            self->state.user = known.name;
            if (known.granted) return then({});
            self->send(self->state.set.console, refused_order{known.name, what});
            then(denial(refusal_of(known.name, needed)));
          },
          [then](const caf::error&) {
            then(denial("cannot check your permissions: the user and group lookup is not responding. Run the "
                        "command as root."));
          });
}

} // namespace

// No timeout: an answer that was masked without the configuration could contain its passwords.
void with_configurations(caller_actor* self, const std::function<void(cluster::configurations_are)>& use) {
  auto none = [use](const caf::error&) { use({}); };
  self->request(self->state.set.root, caf::infinite, node::ask_parts{})
      .then(
          [self, use, none](const node::node_parts& parts) {
            if (!parts.ledger) return use({});
            self->request(parts.ledger, caf::infinite, cluster::ask_configurations{})
                .then([use](cluster::configurations_are& known) { use(std::move(known)); }, none);
          },
          none);
}

void with_permission(caller_actor* self, const request& asked, answer_to then) {
  auto needed = need_of(asked);
  self->state.sees_values = false;
  if (self->state.token) return with_token_permission(self, needed, told(asked), then);
  if (self->state.may_all) return then({});
  with_configurations(
      self, [self, needed, what = told(asked), then = std::move(then)](const cluster::configurations_are& configured) {
        with_value_access(self, configured, [=] { with_user_permission(self, configured, needed, what, then); });
      });
}

namespace token_check {

static checked_token invalid(const std::string& why) {
  return std::unexpected(
      failed{why + ". Ask root to run `troupe token create --api NAME`.", because(refusal_kind::invalid_token)});
}

static checked_token judge(const cluster::state_read& read) {
  if (!read.halted.empty()) // it would never learn of a revocation
    return std::unexpected(
        failed{"cannot check the API token: this node has stopped applying the log. Use another node.",
               because(refusal_kind::unreachable)});
  const auto& found = std::get<token_list>(read.what).tokens;
  if (found.empty()) return invalid("unknown API token");
  if (found.front().state == command::token_state::valid) return found.front();
  return invalid(found.front().state == command::token_state::revoked ? "the API token was revoked"
                                                                      : "the API token has expired");
}

} // namespace token_check

void with_valid_token(caller_actor* self, const std::function<void(checked_token)>& use) {
  TROUPE_ASSERT(self->state.token.has_value(), "the caller has presented a token");
  const auto unchecked = [self, use](const caf::error& e) {
    use(std::unexpected(
        failed{cut("cannot check the API token: " + text_of(self, e), max_shown), because(refusal_kind::no_answer)}));
  };
  const auto find = [key = *self->state.token](const cluster::state& s, stamp now) -> answer {
    return find_api_token(s, now, key);
  };
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, use, unchecked, find](const node::node_parts& parts) {
            if (!parts.ledger)
              return use(std::unexpected(failed{"cannot check the API token: this node is not in a cluster.",
                                                because(refusal_kind::no_cluster)}));
            self->request(parts.ledger, part_patience, cluster::read_state{find})
                .then([use](const cluster::state_read& read) { use(token_check::judge(read)); }, unchecked);
          },
          unchecked);
}

} // namespace troupe::console
