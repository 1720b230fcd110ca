#include "actors/console/service/console.hpp"

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/checks/checker.hpp"
#include "actors/console/enrollment/sponsor.hpp"
#include "actors/console/service/caller.hpp"
#include "actors/console/service/change_queue.hpp"
#include "actors/console/service/peers.hpp"
#include "actors/console/service/reader_answers.hpp"
#include "actors/console/service/troubles.hpp"
#include "actors/node/node_main.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace {

struct socket_said {
  transport::control_event event;
};

void on_socket(console_actor* self, const transport::caller_connected& c) {
  auto& state = self->state;
  auto set = state.set;
  set.console = caf::actor_cast<caf::actor>(self);
  auto made = self->spawn<caf::monitored>(caller, state.env, state.directory, std::move(set), c.caller, c.who);
  state.callers.emplace(c.caller, std::move(made));
}

void on_socket(console_actor* self, transport::caller_data& d) {
  auto found = self->state.callers.find(d.caller);
  if (found != self->state.callers.end()) self->send(found->second, caller_sent{std::move(d.data)});
}

void on_socket(console_actor* self, const transport::caller_gone& g) {
  auto found = self->state.callers.find(g.caller);
  if (found != self->state.callers.end()) self->send_exit(found->second, caf::exit_reason::user_shutdown);
}

// A caller's actor that has ended by itself has closed its connection; one that crashed has not.
void on_caller_end(console_actor* self, const caf::down_msg& down) {
  auto& state = self->state;
  for (auto at = state.callers.begin(); at != state.callers.end(); ++at) {
    if (at->second.address() != down.source) continue;
    state.set.socket->close(at->first);
    state.callers.erase(at);
    break;
  }
  if (down.reason == caf::exit_reason::user_shutdown || down.reason == caf::exit_reason::normal) return;
  state.env->log.write(env::log_level::error, "console",
                       "internal error while serving a client: " + self->system().render(down.reason));
}

// To the history, of all refusals as of all orders. It waits for a leader as long as anybody would.
void on_refusal(console_actor* self, const refused_order& r) {
  auto& state = self->state;
  if (!state.refusals.may_tell(env::now_of(self))) return;
  state.env->log.write(env::log_level::warning, "console", fmt::format("permission denied for {}: {}", r.user, r.what));
  node::operator_command said{"console/refusals", r.user, command::denied{r.what}};
  said.patience = longest_wait;
  auto ignore = [](const caf::error&) {}; // the log has it
  self->request(state.set.root, caf::infinite, std::move(said)).then([](const cluster::told_outcome&) {}, ignore);
}

// A console that is not there any more is told nothing: the socket holds it weakly.
std::string open(console_actor* self) {
  return self->state.set.socket->open(self->state.set.path, env::reply_as<socket_said>(self));
}

} // namespace

caf::behavior console(console_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      console_settings settings) {
  auto& state = self->state;
  self->publish(directory, "node/console", "console");
  state.env = env;
  state.directory = directory;
  state.set = std::move(settings);
  self->set_down_handler([self](const caf::down_msg& down) { on_caller_end(self, down); });
  self->set_exit_handler([self](const caf::exit_msg& e) {
    for (auto& [id, one] : self->state.callers) self->send_exit(one, caf::exit_reason::user_shutdown);
    self->send_exit(self->state.sponsor, caf::exit_reason::user_shutdown);
    self->send_exit(self->state.troubles, caf::exit_reason::user_shutdown);
    self->send_exit(self->state.checker, caf::exit_reason::user_shutdown);
    self->send_exit(self->state.peers, caf::exit_reason::user_shutdown);
    self->send_exit(self->state.doorkeeper, caf::exit_reason::user_shutdown);
    self->send_exit(self->state.set.masking, caf::exit_reason::user_shutdown);
    self->send_exit(self->state.set.changes, caf::exit_reason::user_shutdown);
    self->quit(e.reason);
  });
  if (auto wrong = open(self); !wrong.empty()) {
    env->log.write(env::log_level::error, "console", wrong);
    self->quit(caf::exit_reason::user_shutdown);
    return {};
  }
  state.troubles = self->spawn(troubles, directory, state.set.self, state.set.root, env, state.set.data_space,
                               state.set.pacemaker);
  state.checker = self->spawn(checks::checker, env, directory,
                              resource::agent_place{state.set.resource_agents, state.set.self}, state.set.root,
                              state.troubles);
  state.peers = state.set.peers =
      self->spawn(peers, directory, state.set.self, state.set.root, state.checker, state.set.build);
  state.doorkeeper = state.set.doorkeeper = self->spawn(doorkeeper, directory, state.set.lists);
  state.set.masking = self->spawn(reader_answers, directory);
  state.set.changes = self->spawn(change_queue, directory);
  state.sponsor = self->spawn(join_sponsor, directory, state.set.self, state.set.root);
  return {[=](socket_said& s) { std::visit([self](auto& event) { on_socket(self, event); }, s.event); },
          [=](const refused_order& r) { on_refusal(self, r); }};
}

} // namespace troupe::console
