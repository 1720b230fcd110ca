#include "actors/console/service/caller.hpp"

#include "actors/cluster/large.hpp"
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/live.hpp"
#include "actors/console/service/permission.hpp"
#include "actors/console/service/veil.hpp"
#include "actors/threads/offload.hpp"
#include "messages/causes/kinds.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace {

struct next_request {};

} // namespace
} // namespace troupe::console

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::console::next_request)

namespace troupe::console {

namespace serving {

constexpr std::size_t max_waiting = max_request + (std::size_t{64} << 10); // bytes of a caller: a request and a read

static bool has_large_configuration(const answer& a) {
  if (const auto* told = std::get_if<config_answer>(&a)) return cluster::is_large(told->configuration);
  const auto* backup = std::get_if<backup_data>(&a);
  return backup != nullptr && cluster::is_large(backup->configuration);
}

// The next request is a message of its own: a caller may have sent thousands that are answered at once.
void reply(caller_actor* self, answer a) {
  auto& state = self->state;
  if (!state.continuations.empty()) {
    auto next = std::move(state.continuations.back());
    state.continuations.pop_back();
    return next(std::move(a));
  }
  if (!state.may_all) hide_secrets(a, state.passwords);
  const bool is_long = has_large_configuration(a);
  const auto framed = std::make_shared<byte_buffer>();
  threads::offload_if(
      is_long, self,
      [framed, a = std::move(a)] {
        auto bytes = encode(a);
        if (bytes.size() > max_answer)
          bytes = encode(failed{"the response is too large to send", because(refusal_kind::too_large)});
        *framed = frame(bytes);
      },
      [self, framed] {
        auto& s = self->state;
        s.set.socket->write(s.id, std::move(*framed));
        s.busy = false;
        s.order_waits = false;
        self->send(self, next_request{});
      });
}

void send_away(caller_actor* self, const std::string& why) {
  auto& state = self->state;
  state.set.socket->write(state.id, frame(encode(failed{why})));
  state.set.socket->close(state.id);
  self->quit(caf::exit_reason::user_shutdown);
}

// From now on an actor of its own speaks, until this caller asks something else.
void carry_out(caller_actor* self, watch& asked) {
  auto& state = self->state;
  auto where = status_place_of(self, !asked.without_survival);
  where.path += "/live";
  state.live = self->spawn(live, std::move(where), state.set.peers, std::move(asked), caf::actor_cast<caf::actor>(self));
  state.busy = false;
  self->send(self, next_request{});
}

void end_watch(caller_actor* self) {
  if (auto speaks = std::exchange(self->state.live, {})) self->send_exit(speaks, caf::exit_reason::user_shutdown);
}

static void take_request(caller_actor* self, result<call>& read) {
  auto& state = self->state;
  if (!read) return send_away(self, read.error().text);
  end_watch(self);
  state.busy = true;
  state.unled_told = false;
  state.until.reset();
  state.wait = read->wait;
  if (read->read_only) state.may_all = false; // for the rest of the connection
  if (read->wait.count() > 0) state.until = env::now_of(self) + read->wait;
  auto asked = std::make_shared<request>(std::move(read->what));
  with_permission(self, *asked, [self, asked](std::string why_not) {
    if (!why_not.empty()) return reply(self, failed{std::move(why_not), because(refusal_kind::permission_denied)});
    std::visit([self](auto& one) { carry_out(self, one); }, *asked);
  });
}

void take_next(caller_actor* self) {
  if (self->state.busy) return;
  auto next = self->state.reader.next();
  if (!next) return send_away(self, next.error().text);
  if (!*next) return;
  const bool is_long = (*next)->size() >= cluster::large_message;
  const auto read = std::make_shared<std::optional<result<call>>>();
  threads::offload_if(
      is_long, self, [read, bytes = std::move(**next)] { read->emplace(decode_request(bytes)); },
      [self, read] { take_request(self, **read); });
}

} // namespace serving

void answer_request(caller_actor* self, answer a) {
  serving::reply(self, std::move(a));
}

void carry_out_step(caller_actor* self, request step, std::function<void(answer)> then) {
  self->state.continuations.push_back(std::move(then));
  std::visit([self](auto& one) { serving::carry_out(self, one); }, step);
}

void with_cluster_state(caller_actor* self, const std::function<void(const cluster::state_ptr&)>& use) {
  serving::with_state(self, [use](const cluster::state_ptr& s, const node::node_parts&) { use(s); });
}

caf::behavior caller(caller_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     console_settings settings, transport::caller_id id, transport::caller_credentials who) {
  using namespace serving;
  auto& state = self->state;
  state.env = env;
  state.id = id;
  self->publish(directory, path_of(self), "caller");
  state.directory = directory;
  state.set = std::move(settings);
  auto known = state.set.masters.find(who.user);
  state.may_all = known != state.set.masters.end();
  if (state.may_all) state.user = known->second;
  state.who = std::move(who);
  self->set_exit_handler([self](const caf::exit_msg& e) {
    auto& s = self->state;
    end_watch(self);
    if (s.has_lane) self->send(s.set.root, cluster::close_lane{fmt::format("console/{}", s.id.value)});
    self->quit(e.reason);
  });
  return {[=](const caller_sent& sent) {
            auto& s = self->state;
            s.reader.feed(sent.data);
            if (s.reader.held() > max_waiting) return send_away(self, "too many requests at once");
            take_next(self);
          },
          [=](next_request) { take_next(self); },
          [=](live_said& l) { // one that has ended may have said something before
            auto& s = self->state;
            if (!s.live || self->current_sender() != caf::actor_cast<caf::strong_actor_ptr>(s.live)) return;
            if (!s.may_all) hide_secrets(l.what, s.passwords);
            auto bytes = encode(l.what);
            if (bytes.size() <= max_answer) s.set.socket->write(s.id, frame(bytes));
          },
          [=](env::wake w) {
            if (self->state.alarm.rang(w)) look_for_leader(self);
          }};
}

} // namespace troupe::console
