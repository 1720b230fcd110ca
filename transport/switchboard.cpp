#include "transport/switchboard.hpp"

#include "transport/path_probe.hpp"

namespace troupe::transport {

const peer_link* switchboard::link(const node_name& name) const {
  auto at = links_.find(name);
  return at == links_.end() ? nullptr : at->second.link.get();
}

peer_link* switchboard::touch(numbered_link& l) {
  touched_.push_back(l.number);
  return l.link.get();
}

// The last step of each input.
void switchboard::file_touched() {
  for (auto number : touched_) {
    auto at = by_number_.find(number);
    if (at == by_number_.end()) continue;
    auto& l = *at->second;
    auto due = l.link->deadline();
    if (l.used_at) due = std::min(due.value_or(instant::max()), *l.used_at + idle_link_ends);
    if (due == l.due) continue;
    if (l.due) due_.erase({*l.due, number});
    if (due) due_.emplace(*due, number);
    l.due = due;
  }
  touched_.clear();
}

peer_link* switchboard::link_with(const node_name& name) {
  auto at = links_.find(name);
  return at == links_.end() ? nullptr : touch(at->second);
}

peer_link* switchboard::link_of(channel_id channel) {
  auto at = by_number_.find(link_number(channel));
  return at == by_number_.end() ? nullptr : touch(*at->second);
}

peer_link* switchboard::link_of(stream_id stream) {
  if (auto at = by_stream_.find(stream); at != by_stream_.end() && at->second->link->stream().holds(stream))
    return touch(*at->second);
  for (auto& [name, l] : links_) {
    if (!l.link->stream().holds(stream)) continue;
    if (l.stream) by_stream_.erase(*l.stream);
    l.stream = stream;
    by_stream_[stream] = &l;
    return touch(l);
  }
  return nullptr;
}

// Numbers are not given again at once, so that a late datagram for a link that ended finds nobody.
std::uint16_t switchboard::free_number() {
  do ++last_number_;
  while (last_number_ == 0 || by_number_.contains(last_number_));
  return last_number_;
}

switchboard::numbered_link& switchboard::begin_link(pinned_node with) {
  auto number = free_number();
  auto& l = links_[with.name];
  l = {number, std::make_unique<peer_link>(me_, std::move(with), ours_, session_, timing_, number)};
  by_number_[number] = &l;
  l.link->set_plants(plants_);
  give_seed(*l.link);
  touch(l);
  return l;
}

void switchboard::give_seed(peer_link& to) const {
  auto seed = seeds_.find(to.peer().name);
  to.set_seed_addresses(seed != seeds_.end() ? seed->second.addresses : std::vector<endpoint>{});
}

void switchboard::set_seeds(std::map<node_name, pinned_node> seeds) {
  seeds_ = std::move(seeds);
  for (auto& [name, l] : links_) give_seed(*touch(l));
  file_touched();
}

// Whoever calls it erases the link.
void switchboard::end_link(const moment& m, const node_name& name, numbered_link& l, effects& out) {
  l.link->stop(m, out);
  out.emplace_back(link_changed{name, {}});
  by_number_.erase(l.number);
  if (l.stream) by_stream_.erase(*l.stream);
  if (l.due) due_.erase({*l.due, l.number});
}

static bool may_link(const identity& me, const directory_of_keys& directory, const pinned_node& node) {
  return node.name != me.name() && node.key != me.key() && !directory.revoked.contains(node.key);
}

peer_link* switchboard::link_for(const moment& m, const node_name& name, bool to_send) {
  auto at = links_.find(name);
  if (at != links_.end() && !at->second.used_at) return touch(at->second);
  auto pinned = directory_.nodes.find(name);
  if (pinned == directory_.nodes.end() || !may_link(me_, directory_, pinned->second)) return nullptr;
  auto& l = at != links_.end() ? at->second : begin_link({name, pinned->second.key, {}, true});
  if (to_send) l.link->set_addresses(pinned->second.addresses);
  if (to_send || !l.used_at) l.used_at = m.now;
  return touch(l);
}

void switchboard::note_use(const moment& m, std::size_t from, const effects& out) {
  for (auto i = from; i < out.size(); ++i) {
    const auto* got = std::get_if<message_received>(&out[i]);
    auto at = got != nullptr ? links_.find(got->from) : links_.end();
    if (at == links_.end() || !at->second.used_at) continue;
    at->second.used_at = m.now;
    touch(at->second);
  }
}

void switchboard::set_directory(const moment& m, directory_of_keys directory, effects& out) {
  directory_ = std::move(directory);
  doorman_.set_known(directory_);
  for (auto at = links_.begin(); at != links_.end();) {
    auto& [name, l] = *at;
    auto pinned = directory_.nodes.find(name);
    bool stays = pinned != directory_.nodes.end() && pinned->second.key == l.link->peer().key &&
                 !directory_.revoked.contains(l.link->peer().key);
    if (!stays) {
      end_link(m, name, l, out);
      at = links_.erase(at);
      continue;
    }
    bool on_demand = pinned->second.on_demand;
    if (!on_demand || !l.link->peer().addresses.empty()) l.link->set_addresses(pinned->second.addresses);
    l.used_at = on_demand ? std::optional(l.used_at.value_or(m.now)) : std::nullopt;
    touch(l);
    ++at;
  }
  for (const auto& [name, node] : directory_.nodes)
    if (!node.on_demand && !links_.contains(name) && may_link(me_, directory_, node)) begin_link(node);
  file_touched();
}

void switchboard::set_terms(const terms& ours, session_id session) {
  ours_ = ours;
  session_ = session;
  for (auto& [name, l] : links_) touch(l)->set_terms(ours, session);
  file_touched();
}

void switchboard::set_timing(const link_timing& timing) {
  timing_ = timing;
  for (auto& [name, l] : links_) touch(l)->set_timing(timing);
  file_touched();
}

bool switchboard::send(const moment& m, const node_name& to, route by, message_kind kind, byte_view payload,
                       effects& out) {
  auto* link = link_for(m, to, true);
  if (link == nullptr) return false;
  link->send(m, by, kind, payload, out);
  file_touched();
  return true;
}

void switchboard::send_if_connected(const moment& m, const node_name& to, route by, message_kind kind,
                                    byte_view payload, effects& out) {
  auto* link = link_for(m, to, true);
  if (link == nullptr) return;
  const bool connected = by == route::datagram ? link->datagrams().sending_channel().has_value()
                                               : link->stream().open_stream().has_value();
  if (connected) link->send(m, by, kind, payload, out);
  file_touched();
}

void switchboard::reject(const moment& m, refusal why, const endpoint& from, effects& out) {
  out.emplace_back(turned_away{why, from, std::nullopt});
  count_refusals(m, out.size() - 1, out);
}

void switchboard::dialled(const node_name& whom, stream_id stream) {
  if (auto* link = link_with(whom)) link->dialled(stream);
  file_touched();
}

void switchboard::on_event(const moment& m, network_event event, effects& out) {
  auto before = out.size();
  std::visit([&](auto& e) { on(m, e, out); }, event);
  note_use(m, before, out);
  count_refusals(m, before, out);
  file_touched();
}

void switchboard::on(const moment& m, datagram_received& event, effects& out) {
  auto refuse = [&](refusal why) { out.emplace_back(turned_away{why, event.from, std::nullopt}); };
  byte_view data = event.data;
  if (!is_handshake(data)) {
    auto* link = link_of(channel_of(data));
    return link != nullptr ? link->on_sealed(m, data, event.from, out) : refuse(refusal::unexpected);
  }
  auto type = type_of(data);
  if (!type) return refuse(type.error());
  if (*type == message_type::hello) return on_hello(m, event, out);
  if (data.size() != size_of(*type)) return refuse(refusal::malformed);
  // Each answer names the receiver's channel, at its own place.
  auto to_at = *type == message_type::welcome ? preamble_size + 20 : preamble_size;
  auto* link = link_of(channel_id{get_le<std::uint32_t>(data, to_at)});
  return link != nullptr ? link->on_answer(m, *type, data, event.from, out) : refuse(refusal::unexpected);
}

// What it calls itself, if that can be shown: a stranger's bytes must not write our log.
static std::optional<node_name> claimed(const admitted<hello>& first) {
  auto plain = [](char c) { return c > ' ' && c <= '~'; };
  return first && std::ranges::all_of(first->from.text, plain) ? std::optional(first->from) : std::nullopt;
}

void switchboard::on_hello(const moment& m, const datagram_received& event, effects& out) {
  byte_view data = event.data;
  auto first = parse_hello(is_padded_probe(data) ? data.first(hello_size) : data);
  if (first && first->what != purpose::datagrams) first = std::unexpected(refusal::wrong_purpose);
  auto who = first.and_then([&](const hello& h) { return recognize(h, me_, directory_, ours_); });
  if (!who) return out.push_back(turned_away{who.error(), event.from, claimed(first)});
  if (!doorman_.admit(*first, event.from, m.now, out)) return;
  if (auto* link = link_for(m, who->name, false)) link->on_hello(m, *first, event.from, out);
}

void switchboard::on(const moment& m, stream_accepted& event, effects& out) {
  doorman_.on_accepted(event.stream, event.from, m.now, out);
}

void switchboard::on(const moment&, stream_connected& event, effects& out) {
  if (auto* link = link_of(event.stream)) link->on_connected(event.stream, out);
}

void switchboard::on(const moment& m, stream_data& event, effects& out) {
  if (auto* link = link_of(event.stream)) return link->on_data(m, event.stream, event.data, out);
  if (auto who = doorman_.on_data(event.stream, event.data, m.now, out)) introduce(m, event.stream, *who, out);
}

void switchboard::introduce(const moment& m, stream_id stream, const doorman::introduction& introduced, effects& out) {
  auto first = parse_hello(introduced.first);
  if (first && first->what != purpose::messages) first = std::unexpected(refusal::wrong_purpose);
  auto who = first.and_then([&](const hello& h) { return recognize(h, me_, directory_, ours_); });
  if (who) {
    if (auto* link = link_for(m, who->name, false))
      return link->on_hello(m, stream, *first, introduced.from, introduced.rest, out);
  }
  out.emplace_back(turned_away{who ? refusal::unknown_node : who.error(), introduced.from, claimed(first)});
  out.emplace_back(close_stream{stream});
}

void switchboard::on(const moment& m, stream_closed& event, effects& out) {
  // The doorman comes first: each TCP probe ends here, and the search for an unknown stream visits all links.
  if (doorman_.holds(event.stream)) return doorman_.on_closed(event.stream);
  if (auto* link = link_of(event.stream)) link->on_closed(m, event.stream, event.why, out);
}

void switchboard::tick(const moment& m, effects& out) {
  auto before = out.size();
  doorman_.tick(m.now, out);
  std::set<node_name> ripe;
  for (auto at = due_.begin(); at != due_.end() && at->first <= m.now; ++at)
    ripe.insert(by_number_.at(at->second)->link->peer().name);
  for (const auto& name : ripe) {
    auto& l = links_.at(name);
    bool idle = l.used_at && m.now >= *l.used_at + idle_link_ends;
    idle ? end_link(m, name, l, out) : touch(l)->tick(m, out);
    if (idle) links_.erase(name);
  }
  count_refusals(m, before, out);
  file_touched();
}

std::optional<instant> switchboard::deadline() const {
  auto first = doorman_.deadline();
  if (due_.empty()) return first;
  return std::min(first.value_or(instant::max()), due_.begin()->first);
}

// Counts every refusal since `from` and leaves only those that should be said.
void switchboard::count_refusals(const moment& m, std::size_t from, effects& out) {
  auto unsaid = [&](const effect& e) {
    const auto* refused = std::get_if<turned_away>(&e);
    return refused != nullptr && !refusals_.add(refused->why, refused->from, refused->who.value_or(node_name{}), m.now);
  };
  auto first = out.begin() + static_cast<std::ptrdiff_t>(from);
  out.erase(std::remove_if(first, out.end(), unsaid), out.end());
}

void carry_out(effects& asked, network& net, switchboard& board, const std::function<void(effect&&)>& take) {
  for (auto& e : asked) {
    if (auto* d = std::get_if<send_datagram>(&e))
      net.send(d->to, std::move(d->data));
    else if (auto* w = std::get_if<write_stream>(&e))
      net.write(w->stream, std::move(w->data));
    else if (auto* c = std::get_if<close_stream>(&e))
      net.close(c->stream);
    else if (auto* doubted = std::get_if<end_if_stuck>(&e))
      net.end_if_stuck(doubted->stream, doubted->retransmits);
    else if (auto* call = std::get_if<dial>(&e))
      board.dialled(call->whom, net.connect(call->to));
    else
      take(std::move(e));
  }
  asked.clear();
}

} // namespace troupe::transport
