#include "actors/links/links.hpp"

#include "actors/env/plant.hpp"
#include "messages/level.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::links {

namespace {

constexpr duration show_certificates_every = std::chrono::seconds{1};
constexpr duration verify_certificate_every = std::chrono::milliseconds{20}; // bounds the work for strangers

transport::moment moment_of(links_actor* self) {
  return {env::now_of(self), self->state.random};
}

void tell(links_actor* self, transport::effect&& e) {
  auto& state = self->state;
  if (auto* m = std::get_if<transport::message_received>(&e)) {
    auto reader = state.readers.find(m->head.kind);
    if (reader != state.readers.end())
      self->send(reader->second, delivered{m->from, m->head, std::move(m->payload), state.restricted.contains(m->from)});
  } else if (auto* l = std::get_if<transport::link_changed>(&e)) {
    for (auto& w : state.watchers) self->send(w, link_is{l->peer, l->state});
  } else if (auto* b = std::get_if<transport::stream_broken>(&e)) {
    if (b->stuck)
      state.env->log.write(
          env::log_level::info, "links",
          fmt::format("TCP connection to {} is stalled although UDP works: reconnecting", b->peer.text));
    for (auto& w : state.stream_watchers) self->send(w, stream_lost{b->peer});
  } else if (auto* h = std::get_if<transport::host_answered>(&e)) {
    for (auto& w : state.watchers) self->send(w, host_is_up{h->peer});
  } else if (auto* t = std::get_if<transport::turned_away>(&e)) {
    state.env->log.write(env::log_level::warning, "links",
                         fmt::format("rejected a connection from {}{}: {}", transport::to_text(t->from),
                                     t->who ? " (" + t->who->text + ")" : "", transport::to_text(t->why)));
    auto reader = state.readers.find(transport::message_kind::joining);
    if (t->why == transport::refusal::wrong_lineage && t->who && !state.restricted.contains(*t->who) &&
        reader != state.readers.end())
      self->send(reader->second, other_lineage{*t->who});
  }
}

// Messages that come and go over what is open. The earliest that may follow from them is a keep-alive.
bool plain_traffic(const transport::effects& all) {
  return !all.empty() && std::ranges::all_of(all, [](const transport::effect& e) {
    if (auto* d = std::get_if<transport::send_datagram>(&e)) return !transport::is_handshake(d->data);
    return std::holds_alternative<transport::message_received>(e) || std::holds_alternative<transport::write_stream>(e);
  });
}

void carry_out(links_actor* self) {
  auto& state = self->state;
  bool plain = plain_traffic(state.effects);
  transport::carry_out(state.effects, state.env->network, *state.board,
                       [self](transport::effect&& e) { tell(self, std::move(e)); });
  // The deadline is a walk over all links. Plain traffic needs none while the alarm is early enough; when it comes
  // near, what was said meanwhile has mostly put it off; among many links one is always near, so not at each message.
  auto now = env::now_of(self);
  auto keep_alive = state.board->timing().keep_alive;
  bool good = state.alarm.armed_by(now + keep_alive) &&
              (!state.alarm.armed_by(now + keep_alive / 2) || now < state.looked_at + keep_alive / 16);
  if (plain && good) return;
  state.looked_at = now;
  state.alarm.move(self, state.board->deadline());
}

void set_directory(links_actor* self, transport::directory_of_keys keys) {
  auto& state = self->state;
  state.known.clear();
  for (auto& [name, node] : keys.nodes) state.known.insert(name);
  state.board->set_directory(moment_of(self), std::move(keys), state.effects);
  carry_out(self);
}

void on_join_request(links_actor* self, const transport::datagram_received& datagram) {
  auto& state = self->state;
  auto decision = state.join_gate->on_request(datagram.data, datagram.from, env::now_of(self));
  if (auto* why = std::get_if<transport::refusal>(&decision))
    state.board->reject(moment_of(self), *why, datagram.from, state.effects);
  else if (auto* challenge = std::get_if<transport::send_datagram>(&decision))
    state.effects.emplace_back(std::move(*challenge));
  else if (state.sponsor)
    self->send(state.sponsor, join_asked{std::get<transport::enrollment::authentic_request>(std::move(decision))});
  carry_out(self);
}

// A link that is down wakes this actor for its retries, so this needs no timer.
void show_certificates(links_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (now < state.show_certificates_at) return;
  for (const auto& [issuer, certificate] : state.certificates) {
    const auto* link = state.board->link(issuer);
    if (link == nullptr || link->state().datagrams) continue;
    for (const auto& address : link->peer().addresses)
      state.effects.emplace_back(transport::send_datagram{address, encode(certificate)});
    state.show_certificates_at = now + show_certificates_every;
  }
}

void on_certificate_datagram(links_actor* self, const transport::datagram_received& datagram) {
  auto& state = self->state;
  auto now = env::now_of(self);
  auto certificate = parse_certificate(datagram.data);
  auto reject = [&](transport::refusal why) {
    state.board->reject(moment_of(self), why, datagram.from, state.effects);
    carry_out(self);
  };
  if (!certificate) return reject(transport::refusal::malformed);
  if (certificate->issuer != state.board->me().key()) return reject(transport::refusal::not_for_us);
  const auto* link = state.board->link(certificate->member);
  if ((link != nullptr && link->peer().key == certificate->key) || now < state.verify_certificate_at) return;
  state.verify_certificate_at = now + verify_certificate_every;
  if (!is_authentic(*certificate)) return reject(transport::refusal::bad_signature);
  if (auto reader = state.readers.find(transport::message_kind::joining); reader != state.readers.end())
    self->send(reader->second, certificate_shown{std::move(*certificate)});
}

links_status status_of(links_actor* self) {
  auto& board = *self->state.board;
  links_status out;
  out.problems = self->state.paths->problems();
  for (auto& name : self->state.known)
    if (auto* link = board.link(name))
      out.links.push_back({name, link->state().datagrams, link->state().stream});
    else
      out.on_demand.push_back(name);
  for (auto& l : out.links)
    if (auto* link = board.link(l.peer); self->state.paths->is_unreached(*link) && !link->addresses().configured().empty())
      out.unreached.emplace_back(l.peer, link->addresses().configured().front());
  for (auto& l : out.links)
    if (auto level = board.link(l.peer)->peer_level(); l.datagrams && level != 0 && level < known_level)
      out.older.push_back(l.peer);
  for (std::size_t i = 0; i < transport::refusal_kinds; ++i) {
    auto why = static_cast<transport::refusal>(i);
    auto& tally = board.refusals().of(why);
    if (tally.count == 0) continue;
    auto age = env::now_of(self) - tally.last;
    out.refused_so_far.push_back({why, tally.count, tally.last_from, tally.last_who,
                                  std::chrono::floor<stamp::duration>(self->state.env->calendar.now() - age), age});
  }
  return out;
}

// An actor that is not there any more is told nothing: the network holds it weakly.
std::string open(links_actor* self, const std::vector<transport::endpoint>& listen) {
  return self->state.env->network.open(listen, env::reply_as<network_said>(self));
}

} // namespace

transport::link_timing timing_from(const conf::timers& t) {
  return {t.link_keep_alive, t.link_silent, t.handshake_retry, t.reconnect_min, t.reconnect_max, t.connect_limit};
}

caf::behavior links(links_actor* self, env::environment* env, const watching::directory_ptr& directory, settings s) {
  auto& state = self->state;
  self->publish(directory, "node/links", "links");
  state.env = env;
  state.random = [env](std::span<std::byte> out) { env->entropy.fill(out); };
  std::array<std::byte, 32> cookie_key{};
  env->entropy.fill(cookie_key);
  auto join_cookie_key = digest_of({view_of("join cookies"), cookie_key});
  transport::seed_bytes seed(s.identity_seed);
  state.board = std::make_unique<transport::switchboard>(transport::identity(s.name, seed), s.ours, session_id{},
                                                         transport::secret_bytes<32>(cookie_key));
  state.join_gate.emplace(state.board->me().key(), transport::secret_bytes<32>(join_cookie_key));
  state.board->set_plants({.redial_blocked_address = env->planted(env::plant::redial_blocked_address)});
  if (!env->planted(env::plant::ignore_seed_addresses)) state.board->set_seeds(std::move(s.seeds));
  state.paths = std::make_unique<transport::path_monitor>(*state.board, env->network);
  if (auto wrong = open(self, s.listen); !wrong.empty()) {
    env->log.write(env::log_level::error, "links", wrong);
    self->quit(caf::exit_reason::user_shutdown);
    return {};
  }

  return {
      [=](post& p) {
        self->state.board->send(moment_of(self), p.to, p.by, p.kind, p.payload, self->state.effects);
        carry_out(self);
      },
      [=](post_to_all& p) {
        auto& board = *self->state.board;
        for (auto& to : p.to)
          if (p.only_if_connected)
            board.send_if_connected(moment_of(self), to, p.by, p.kind, p.payload, self->state.effects);
          else
            board.send(moment_of(self), to, p.by, p.kind, p.payload, self->state.effects);
        carry_out(self);
      },
      [=](network_said& n) {
        auto* datagram = std::get_if<transport::datagram_received>(&n.event);
        if (datagram && !self->state.has_keys) return; // a rejection would be reported, although it may be a member
        if (datagram && transport::enrollment::is_request(datagram->data)) return on_join_request(self, *datagram);
        if (datagram && is_certificate(datagram->data)) return on_certificate_datagram(self, *datagram);
        if (self->state.paths->consume(n.event)) return;
        self->state.board->on_event(moment_of(self), std::move(n.event), self->state.effects);
        carry_out(self);
      },
      [=](env::wake w) {
        if (!self->state.alarm.rang(w)) return;
        self->state.board->tick(moment_of(self), self->state.effects);
        show_certificates(self);
        carry_out(self);
      },
      [=](subscribe& s2) {
        if (s2.kind)
          self->state.readers[*s2.kind] = s2.to;
        else
          self->state.watchers.push_back(s2.to);
      },
      [=](certificates_are& c) { self->state.certificates = std::move(c.by_issuer); },
      [=](const join_tokens_are& t) { self->state.join_gate->set_tokens(t.keys); },
      [=](subscribe_to_joins& j) { self->state.sponsor = std::move(j.to); },
      [=](const join_answer& a) { self->state.env->network.send(a.to, encode(a.what, a.id, self->state.board->me())); },
      [=](watch_streams& w) { self->state.stream_watchers.push_back(std::move(w.to)); },
      [=](keys_changed& k) {
        self->state.has_keys = true;
        self->state.restricted = std::move(k.restricted);
        self->state.paths->set_own_networks(k.own_networks);
        set_directory(self, std::move(k.keys));
      },
      [=](probe_paths) {
        self->state.paths->next_round(self->state.known);
        return status_of(self);
      },
      [=](ask_links) { return status_of(self); },
      [=](const timers_are& t) {
        self->state.board->set_timing(timing_from(t.timers));
        carry_out(self);
      },
      [=](const terms_changed& t) { self->state.board->set_terms(t.ours, t.session); },
  };
}

} // namespace troupe::links
