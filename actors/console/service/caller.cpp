#include "actors/console/service/caller.hpp"

#include "actors/cluster/large.hpp"
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/live.hpp"
#include "actors/console/service/permission.hpp"
#include "actors/console/service/reader_answers.hpp"
#include "actors/threads/offload.hpp"
#include "messages/causes/kinds.hpp"
#include "transport/enrollment/api_token.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace {

struct next_request {};

} // namespace

namespace serving {

constexpr std::size_t max_waiting = max_request + (std::size_t{64} << 10); // bytes of a caller: a request and a read
constexpr std::size_t max_unwritten = 64;                                  // answers of a watch
constexpr std::size_t max_small_request = 4096;                            // bytes, from a reader

static bool has_large_configuration(const answer& a) {
  if (const auto* told = std::get_if<config_answer>(&a)) return cluster::is_large(told->configuration);
  const auto* backup = std::get_if<backup_data>(&a);
  return backup != nullptr && cluster::is_large(backup->configuration);
}

// Every answer passes here. The configurations are read after the answer was made, so they have its passwords.
static void frame_for_caller(caller_actor* self, answer given, const std::function<void(framed_answer&)>& use) {
  const auto a = std::make_shared<answer>(std::move(given));
  if (self->state.may_all || std::holds_alternative<noted>(*a)) { // the pulse of a watch must not wait for a thread
    const auto framed = std::make_shared<framed_answer>();
    return threads::offload_if(
        has_large_configuration(*a), self, [a, framed] { *framed = frame_answer(std::exchange(*a, noted{})); },
        [framed, use] { use(*framed); });
  }
  with_configurations(self, [self, a, use](cluster::configurations_are known) {
    const auto& set = self->state.set;
    self->request(set.masking, caf::infinite,
                  mask_answer{std::move(*a), std::move(known.all), set.local_secrets ? set.local_secrets() : nullptr,
                              self->state.sees_values})
        .then([use](framed_answer& framed) { use(framed); }, [self](const caf::error& e) { self->quit(e); });
  });
}

// The next request is a message of its own: a caller may have sent thousands that are answered at once.
void reply(caller_actor* self, answer a) {
  auto& state = self->state;
  if (!state.continuations.empty()) {
    auto next = std::move(state.continuations.back());
    state.continuations.pop_back();
    return next(std::move(a));
  }
  frame_for_caller(self, std::move(a), [self](framed_answer& framed) {
    auto& s = self->state;
    s.set.socket->write(s.id, std::move(framed.bytes));
    s.busy = false;
    s.order_waits = false;
    self->send(self, next_request{});
  });
}

void send_away(caller_actor* self, const std::string& why, const refusal_cause& cause = {}) {
  auto& state = self->state;
  state.set.socket->write(state.id, frame(encode(failed{why, cause})));
  state.set.socket->close(state.id);
  self->quit(caf::exit_reason::user_shutdown);
}

// From now on an actor of its own speaks, until this caller asks something else.
void carry_out(caller_actor* self, watch& asked) {
  auto& state = self->state;
  auto where = status_place_of(self, !asked.without_survival);
  where.path += "/live";
  state.live = self->spawn(live, std::move(where), state.set.peers, std::move(asked), caf::actor_cast<caf::actor>(self));
  if (state.token) state.alarm.set(self, env::now_of(self) + token_check_interval);
  state.busy = false;
  self->send(self, next_request{});
}

void end_watch(caller_actor* self) {
  if (auto speaks = std::exchange(self->state.live, {})) self->send_exit(speaks, caf::exit_reason::user_shutdown);
}

// A watch ends with its token.
static void check_token_of_watch(caller_actor* self) {
  if (!self->state.live || !self->state.token) return;
  with_valid_token(self, [self, watched = self->state.live](const checked_token& token) {
    if (self->state.live != watched) return;
    if (token) return self->state.alarm.set(self, env::now_of(self) + token_check_interval);
    end_watch(self);
    send_away(self, token.error().why, token.error().cause);
  });
}

// A watch that has ended may have said something before.
static void pass_on_update(caller_actor* self, live_said& update) {
  auto& state = self->state;
  if (!state.live || self->current_sender() != caf::actor_cast<caf::strong_actor_ptr>(state.live)) return;
  if (++state.unwritten > max_unwritten) return send_away(self, too_many_queries);
  frame_for_caller(self, std::move(update.what), [self, from = state.live](framed_answer& framed) {
    auto& s = self->state;
    --s.unwritten;
    if (s.live == from && !framed.too_large) s.set.socket->write(s.id, std::move(framed.bytes));
  });
}

static void take_request(caller_actor* self, result<call>& read) {
  auto& state = self->state;
  if (!read) return send_away(self, read.error().text);
  end_watch(self);
  state.busy = true;
  state.unled_told = false;
  state.until.reset();
  state.wait = read->wait;
  if (read->api_token) state.token = transport::enrollment::key_of_api_token(*read->api_token);
  state.publishes = state.publishes || read->read_only;
  if (state.publishes || state.token) state.may_all = false; // for the rest of the connection
  if (!state.may_all) self->give_way();
  if (read->wait.count() > 0) state.until = env::now_of(self) + read->wait;
  auto asked = std::make_shared<request>(std::move(read->what));
  with_permission(self, *asked, [self, asked](std::optional<failed> refused) {
    if (refused) return reply(self, std::move(*refused));
    std::visit([self](auto& one) { carry_out(self, one); }, *asked);
  });
}

void take_next(caller_actor* self) {
  if (self->state.busy) return;
  auto next = self->state.reader.next();
  if (!next) return send_away(self, next.error().text);
  if (!*next) return;
  const auto size = (*next)->size();
  const auto read = std::make_shared<std::optional<result<call>>>();
  auto decode = [read, bytes = std::move(**next)] { read->emplace(decode_request(bytes)); };
  auto then = [self, read] { take_request(self, **read); };
  if (!self->state.may_all && size > max_small_request) return threads::offload_query(self, std::move(decode), then);
  threads::offload_if(size >= cluster::large_message, self, std::move(decode), then);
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
  if (state.may_all)
    state.user = known->second;
  else
    self->give_way();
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
          [=](live_said& update) { pass_on_update(self, update); },
          [=](env::wake w) {
            if (!self->state.alarm.rang(w)) return;
            look_for_leader(self);
            check_token_of_watch(self);
          }};
}

} // namespace troupe::console
