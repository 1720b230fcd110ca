#include "actors/console/enrollment/sponsor.hpp"

#include "actors/console/enrollment/admission.hpp"
#include "actors/console/inquiry/inquiry.hpp"
#include "actors/links/messages.hpp"
#include "actors/node/node_main.hpp"
#include "messages/events/text.hpp"

namespace troupe::console {

namespace sponsor_detail {

using transport::enrollment::verdict;

constexpr duration step_limit = std::chrono::seconds{5};

void send_reply(sponsor_actor* self, const join_request& request, join_reply what) {
  self->send(self->state.links, links::join_answer{request.id, request.from, std::move(what)});
}

void finish(sponsor_actor* self, const join_request& request, join_reply what) {
  self->state.busy = false;
  self->state.last_error = what.result == verdict::retry ? what.detail : "";
  send_reply(self, request, std::move(what));
}

void postpone(sponsor_actor* self, const join_request& request, const std::string& why) {
  finish(self, request, {verdict::retry, why + ". Check `troupe status` on " + self->state.self.text + "."});
}

auto on_error(sponsor_actor* self, const join_request& request, const char* why) {
  return [=](const caf::error&) { postpone(self, request, why); };
}

// If the configuration or the token has changed meanwhile, the next request is decided on the new state.
void commit(sponsor_actor* self, const join_request& request, const cluster::state_ptr& before,
            const command::config_set& change) {
  node::operator_command order{"console/join", "token " + change.token.text, change};
  order.patience = step_limit;
  self->request(self->state.root, caf::infinite, std::move(order))
      .then(
          [=](const cluster::told_outcome& told) {
            auto refused = told.answer.refused;
            if (refused == refusal::none)
              return finish(self, request, admission_reply(*before, self->state.self, request.who.node.name));
            bool overtaken = refused == refusal::stale_config || refused == refusal::not_allowed;
            finish(self, request, {overtaken ? verdict::retry : verdict::unsuitable, std::string(plain_text(refused))});
          },
          on_error(self, request, "the cluster has no quorum"));
}

void decide(sponsor_actor* self, const join_request& request, const cluster::state_is& s) {
  auto decision = decide_admission(*s.whole, s.now, self->state.self, request);
  if (auto* ready = std::get_if<join_reply>(&decision)) return finish(self, request, std::move(*ready));
  auto change = std::get<command::config_set>(std::move(decision));
  auto validator = self->spawn(inquiry, self->state.directory, std::string("node/console/sponsor/inquiry"));
  self->request(validator, inquiry_patience, inquire_faults{s.whole, change.configuration})
      .then(
          [=](const found_faults& found) {
            if (found.why.empty()) return commit(self, request, s.whole, change);
            finish(self, request, {verdict::unsuitable, found.why});
          },
          on_error(self, request, "the new configuration could not be validated"));
}

void on_request(sponsor_actor* self, const join_request& request) {
  auto& state = self->state;
  if (std::exchange(state.busy, true)) {
    auto why = state.last_error.empty() ? "a change is waiting to be committed. Check that the cluster has quorum."
                                        : state.last_error;
    return send_reply(self, request, {verdict::retry, why});
  }
  auto failed = on_error(self, request, "the daemon is not responding");
  self->request(state.root, step_limit, node::ask_parts{})
      .then(
          [=](const node::node_parts& parts) {
            // Without a session, the local state may be far behind.
            if (!parts.ledger || !parts.session) return postpone(self, request, self->state.self.text + " is offline");
            self->request(parts.ledger, step_limit, cluster::ask_state{})
                .then([=](const cluster::state_is& s) { decide(self, request, s); }, failed);
          },
          failed);
}

} // namespace sponsor_detail

caf::behavior join_sponsor(sponsor_actor* self, const watching::directory_ptr& directory, node_name name,
                           caf::actor root) {
  self->publish(directory, "node/console/sponsor", "sponsor");
  self->state.directory = directory;
  self->state.self = std::move(name);
  self->state.root = std::move(root);
  self->request(self->state.root, caf::infinite, node::ask_parts{})
      .then(
          [self](const node::node_parts& parts) {
            self->state.links = parts.links;
            self->send(parts.links, links::subscribe_to_joins{caf::actor_cast<caf::actor>(self)});
          },
          [](const caf::error&) {}); // the daemon is exiting
  return {[self](const links::join_asked& asked) { sponsor_detail::on_request(self, asked.request); }};
}

} // namespace troupe::console
