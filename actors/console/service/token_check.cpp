#include "actors/console/service/token_check.hpp"

#include "actors/console/inquiry/listings.hpp"
#include "actors/console/service/caller_steps.hpp"

namespace troupe::console {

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
