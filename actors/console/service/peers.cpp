#include "actors/console/service/peers.hpp"

#include "actors/console/service/gathering.hpp"
#include "actors/fencing/messages.hpp"
#include "actors/resource/messages.hpp"
#include "messages/console/console_codec.hpp"
#include "transport/peer_link.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::console {

namespace peer_talk {

using told = std::function<void(node_facts)>;

// What several actors say, each by itself; who is silent is left out.
struct collection {
  node_facts facts;
  std::size_t missing = 1; // until all are asked
  told then;
};
using collection_ptr = std::shared_ptr<collection>;

void one_less(const collection_ptr& c) {
  if (--c->missing == 0) c->then(std::move(c->facts));
}

template <class Answer, class Asked, class Take>
void ask_each(peers_actor* self, const collection_ptr& c, const caf::actor& whom, Asked what, Take take) {
  ++c->missing;
  self->request(whom, part_patience, what)
      .then(
          [c, take](const Answer& a) {
            take(c->facts, a);
            one_less(c);
          },
          [c](const caf::error&) { one_less(c); });
}

void post(peers_actor* self, const node_name& to, transport::route by, const letter& l) {
  self->send(self->state.parts.links, links::post{to, by, transport::message_kind::console, encode(l)});
}

// --- this node's own ---

node_facts own_actors(peers_actor* self, const ask_node& asked) {
  auto& directory = *self->state.directory;
  auto now = env::now_of(self);
  node_facts out;
  for (auto& row : directory.list()) {
    actor_line line{std::move(row.path), std::move(row.kind), row.waiting, row.handled, {}};
    if (row.busy_since) line.busy = now - *row.busy_since;
    append(out.actors, out.left_out, std::move(line));
  }
  if (asked.subject.empty()) return out;
  for (auto& m : directory.follow(asked.subject, asked.since, now))
    out.passed.push_back({m.number, std::move(m.from), cut(std::move(m.type), max_noted), now - m.at});
  return out;
}

node_facts own_decisions(peers_actor* self, const ask_node& asked) {
  auto now = env::now_of(self);
  auto page = self->state.directory->read_decisions(asked.subject, asked.since, now);
  node_facts out;
  out.left_out = page.missed;
  for (auto& n : page.notes) out.passed.push_back({n.number, {}, cut(std::move(n.text), max_shown), now - n.at});
  return out;
}

void measure(peers_actor* self, const links::links_status& s) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (now < state.measures_at || now > state.measures_until) return;
  state.measures_at = now + measure_every;
  state.alarm.set(self, state.measures_at);
  for (const auto& l : s.links) {
    if (!l.datagrams) continue;
    auto number = ++state.last_number;
    state.trips[l.peer].sent(number, now);
    post(self, l.peer, transport::route::datagram, {letter::is::there, number, {}});
  }
}

void own_links(peers_actor* self, const told& then) {
  auto& state = self->state;
  state.measures_until = env::now_of(self) + measured_for;
  self->request(state.parts.links, part_patience, links::ask_links{})
      .then(
          [self, then](const links::links_status& s) {
            measure(self, s);
            auto now = env::now_of(self);
            node_facts out;
            for (const auto& l : s.links) {
              const auto& t = self->state.trips[l.peer];
              append(out.paths, out.left_out,
                     {self->state.self, l.peer, l.datagrams, l.stream, t.middle(), t.count(now), t.lost(now)});
            }
            then(std::move(out));
          },
          [then](const caf::error&) { then({}); });
}

void own_outputs(peers_actor* self, const std::string& name, told then) {
  auto c = std::make_shared<collection>();
  c->then = std::move(then);
  auto take = [self](node_facts& to, const resource::resource_activity& a) {
    for (const auto& w : a.said)
      append(
          to.outputs, to.left_out,
          {self->state.self, a.what.resource, a.what.ordinal, w.call, env::now_of(self) - w.at, w.exit_code, w.text});
  };
  self->request(self->state.parts.executor, part_patience, resource::ask_executor{})
      .then(
          [=](const resource::executor_activity& all) {
            for (const auto& [what, whom] : all.instances)
              if (what.resource.text == name)
                ask_each<resource::resource_activity>(self, c, whom, resource::ask_resource{}, take);
            one_less(c);
          },
          [c](const caf::error&) { one_less(c); });
}

device_line line_of(const node_name& self, const fencing::device_status& s, instant now) {
  device_line d{self, s.device.name, s.device.targets, s.good, cut(s.trouble, max_noted), {}, {}};
  if (s.good) d.rehearsed = now - s.checked;
  if (s.at) d.at = fmt::format("{} {}", agents::fence::name_of(s.at->what), s.at->target.text);
  return d;
}

void own_devices(peers_actor* self, told then) {
  auto c = std::make_shared<collection>();
  c->then = std::move(then);
  auto take = [self](node_facts& to, const fencing::device_status& s) {
    append(to.devices, to.left_out, line_of(self->state.self, s, env::now_of(self)));
  };
  self->request(self->state.parts.fencing, part_patience, fencing::ask_devices{})
      .then(
          [=](const fencing::device_list& all) {
            for (const auto& [name, whom] : all.devices)
              ask_each<fencing::device_status>(self, c, whom, fencing::ask_device{}, take);
            one_less(c);
          },
          [c](const caf::error&) { one_less(c); });
}

void own_check(peers_actor* self, const ask_node& asked, const told& then) {
  self->request(self->state.checker, part_patience, asked)
      .then([then](node_facts& facts) { then(std::move(facts)); },
            [self, then](const caf::error&) { then({.silent = {self->state.self}}); });
}

void own(peers_actor* self, const ask_node& asked, const told& then) {
  const auto& parts = self->state.parts;
  switch (asked.what) {
  case about::actors: return then(own_actors(self, asked));
  case about::build: return then({.builds = {{self->state.self, self->state.build}}});
  case about::check: return own_check(self, asked, then);
  case about::links: return own_links(self, then);
  case about::outputs: return parts.executor ? own_outputs(self, asked.subject, then) : then({});
  case about::decisions: return then(own_decisions(self, asked));
  case about::devices: return parts.fencing ? own_devices(self, then) : then({});
  }
}

// --- other nodes ---

void finish(peers_actor* self, std::uint64_t number) {
  auto found = self->state.open.extract(number);
  if (found.empty()) return;
  auto& q = found.mapped();
  for (const auto& node : q.missing) q.so_far.silent.push_back(node);
  q.then(std::move(q.so_far));
}

void heard(peers_actor* self, std::uint64_t number, const node_name& from, node_facts facts) {
  auto found = self->state.open.find(number);
  if (found == self->state.open.end() || found->second.missing.erase(from) == 0) return;
  std::erase_if(facts.builds, [&](const build_line& line) { return line.node != from; });
  if (facts.builds.size() > 1) facts.builds.resize(1); // a restricted node must not overflow the common answer
  append(found->second.so_far, std::move(facts));
  if (found->second.missing.empty()) finish(self, number);
}

void ask_others(peers_actor* self, const ask_node& asked, const links::links_status& known, told then) {
  auto& state = self->state;
  auto number = ++state.last_number;
  open_question q{std::move(then), {}, {}, env::now_of(self) + peers_patience};
  for (const auto& l : known.links) {
    if (!asked.node.empty() && asked.node != l.peer) continue;
    if (l.datagrams || l.stream)
      q.missing.insert(l.peer);
    else
      q.so_far.silent.push_back(l.peer); // is not waited for
  }
  for (const auto& peer : known.on_demand)
    if (peer != state.self && (asked.node.empty() || asked.node == peer)) q.missing.insert(peer);
  auto reached = q.missing;
  if (asked.node.empty()) q.missing.insert(state.self);
  bool none = q.missing.empty();
  state.alarm.set(self, q.ends);
  state.open.emplace(number, std::move(q));
  if (none) return finish(self, number);
  for (const auto& peer : reached)
    post(self, peer, transport::route::stream, {letter::is::asks, number, encode(request{asked})});
  if (asked.node.empty())
    own(self, asked, [self, number](node_facts f) { heard(self, number, self->state.self, std::move(f)); });
}

// --- the parts of this node: they may be others after a crash of one, and some are there only in a cluster ---

template <class Then>
void with_parts(peers_actor* self, Then then, const std::function<void(caf::error)>& no) {
  self->request(self->state.root, part_patience, node::ask_parts{caf::actor_cast<caf::actor_addr>(self)})
      .then(
          [self, then](const node::node_parts& parts) {
            auto& s = self->state;
            s.parts = parts;
            if (!std::exchange(s.reads_links, true))
              self->send(parts.links,
                         links::subscribe{transport::message_kind::console, caf::actor_cast<caf::actor>(self)});
            then();
          },
          [no](const caf::error& e) { no(e); });
}

void answer_node(peers_actor* self, const node_name& to, const letter& l) {
  auto& state = self->state;
  auto read = decode_request(l.content);
  auto* asked = read ? std::get_if<ask_node>(&read->what) : nullptr;
  if (asked == nullptr || state.asked_by_nodes == max_asked_by_nodes) return;
  ++state.asked_by_nodes;
  told then = [self, to, number = l.number](node_facts f) {
    --self->state.asked_by_nodes;
    auto fits = fitting(std::move(f), transport::max_stream_payload - 64);
    post(self, to, transport::route::stream, {letter::is::tells, number, encode(answer{std::move(fits)})});
  };
  with_parts(
      self, [self, then, what = *asked] { own(self, what, then); },
      [self](const caf::error&) { --self->state.asked_by_nodes; });
}

void on_letter(peers_actor* self, const node_name& from, const letter& l) {
  switch (l.what) {
  case letter::is::asks: return answer_node(self, from, l);
  case letter::is::tells:
    if (auto read = decode_answer(l.content))
      if (auto* facts = std::get_if<node_facts>(&*read)) heard(self, l.number, from, std::move(*facts));
    return;
  case letter::is::there: return post(self, from, transport::route::datagram, {letter::is::back, l.number, {}});
  case letter::is::back:
    if (auto found = self->state.trips.find(from); found != self->state.trips.end())
      found->second.back(l.number, env::now_of(self));
    return;
  }
}

// A restricted node may answer, and may ask about links and builds. Other queries run agents or reveal their output.
bool admit_restricted(peers_actor* self, const node_name& from, const letter& l) {
  if (l.what != letter::is::asks)
    return l.what == letter::is::tells || l.what == letter::is::there || l.what == letter::is::back;
  auto read = decode_request(l.content);
  auto* asked = read ? std::get_if<ask_node>(&read->what) : nullptr;
  if (asked != nullptr && (asked->what == about::links || asked->what == about::build)) return true;
  post(self, from, transport::route::stream,
       {letter::is::tells, l.number, encode(answer{node_facts{.silent = {self->state.self}}})});
  return false;
}

void answer_caller(peers_actor* self, const ask_node& asked, caf::response_promise promise) {
  std::function<void(caf::error)> fail = [promise](caf::error e) mutable { promise.deliver(std::move(e)); };
  told then = [promise](node_facts f) mutable { promise.deliver(std::move(f)); };
  with_parts(
      self,
      [=] {
        bool here = asked.node == self->state.self || (asked.node.empty() && asked.what == about::decisions);
        if (here) return own(self, asked, then);
        self->request(self->state.parts.links, part_patience, links::ask_links{})
            .then(
                [=](const links::links_status& s) {
                  if (!asked.node.empty() && std::ranges::count(s.on_demand, asked.node) == 0 &&
                      std::ranges::none_of(s.links, [&](auto& l) { return l.peer == asked.node; }))
                    return fail(
                        caf::make_error(caf::sec::runtime_error, "there is no node " + asked.node.text +
                                                                     ". Run `troupe status` to list the names."));
                  ask_others(self, asked, s, then);
                },
                [fail](const caf::error& e) { fail(e); });
      },
      fail);
}

void on_time(peers_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  std::vector<std::uint64_t> over;
  for (const auto& [number, q] : state.open)
    if (q.ends <= now)
      over.push_back(number);
    else
      state.alarm.set(self, q.ends);
  for (auto number : over) finish(self, number);
  if (!state.reads_links) { // nobody reads yet what others ask: the node has only begun
    state.alarm.set(self, now + measure_every);
    return with_parts(self, [] {}, [](const caf::error&) {}); // the alarm repeats the request
  }
  if (now > state.measures_until) return state.trips.clear(); // what is old says nothing the next time
  self->request(state.parts.links, part_patience, links::ask_links{})
      .then([self](const links::links_status& s) { measure(self, s); },
            [](const caf::error&) {}); // the next query about links resumes the measurement
}

} // namespace peer_talk

caf::behavior peers(peers_actor* self, const watching::directory_ptr& directory, node_name name, caf::actor root,
                    caf::actor checker, std::string build) {
  self->publish(directory, "node/console/peers", "peers");
  auto& state = self->state;
  state.directory = directory;
  state.self = std::move(name);
  state.build = cut(std::move(build), max_build_name);
  state.root = std::move(root);
  state.checker = std::move(checker);
  state.alarm.set(self, env::now_of(self));
  return {
      [=](const ask_node& asked) -> caf::result<node_facts> {
        peer_talk::answer_caller(self, asked, self->make_response_promise());
        return caf::delegated<node_facts>{};
      },
      [=](const links::delivered& d) {
        if (auto l = decode_letter(d.payload); l && (!d.restricted || peer_talk::admit_restricted(self, d.from, *l)))
          peer_talk::on_letter(self, d.from, *l);
      },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) peer_talk::on_time(self);
      },
  };
}

} // namespace troupe::console
