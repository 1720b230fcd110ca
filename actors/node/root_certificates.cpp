#include "actors/node/root_certificates.hpp"

#include "actors/env/plant.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/trust.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::node {

namespace certificates {

// Each certificate is padded to max_certificate_size, after its length. Its signature serves as the checksum.
const std::string file_name = "certificates";
constexpr std::size_t record_size = sizeof(std::uint16_t) + links::max_certificate_size;
constexpr std::size_t max_remembered = 2 * config::max_meshed_nodes;
constexpr duration first_pause = std::chrono::seconds{1}, longest_pause = std::chrono::minutes{1};

// The nodes that issue and hold certificates.
std::set<node_name> participants(const config::cluster& c) {
  auto out = config::hubs(c);
  std::erase_if(out, [&](const node_name& n) { return config::is_restricted(c, n); });
  return out;
}

bool has_node(const config::cluster& c, const node_name& name, const public_key& key) {
  const auto* found = config::find_node(c, name);
  return found != nullptr && found->key == key;
}

bool is_ours(const root_state& state, const links::member_certificate& c) {
  return c.lineage == state.formed->lineage && c.member == state.options.name && c.key == state.key;
}

std::map<node_name, links::member_certificate> held_by_issuer(const root_state& state) {
  std::map<node_name, links::member_certificate> out;
  for (const auto& c : state.certificates.held) {
    const auto& nodes = state.configuration->nodes;
    auto issuer = std::ranges::find(nodes, c.issuer, &config::node::key);
    if (issuer != nodes.end() && is_ours(state, c)) out[issuer->name] = c;
  }
  return out;
}

void submit(root_actor* self, bool is_read, env::disk_request request) {
  auto here = caf::actor_cast<caf::actor_addr>(self);
  self->state.env->disk.submit(std::move(request), [here, is_read](env::disk_result r) {
    if (auto alive = caf::actor_cast<caf::actor>(here))
      caf::anon_send(alive, certificate_disk_result{is_read, std::move(r)});
  });
}

void save(root_actor* self) {
  byte_buffer content;
  for (const auto& c : self->state.certificates.held) {
    auto record = links::encode(c);
    put_le(content, static_cast<std::uint16_t>(record.size()));
    record.resize(links::max_certificate_size);
    content.insert(content.end(), record.begin(), record.end());
  }
  const auto temporary = file_name + ".new";
  submit(self, false,
         {env::remove_file{temporary}, env::write_at{temporary, 0, std::move(content)}, env::sync_file{temporary},
          env::rename_to{temporary, file_name}, env::sync_folder{}});
}

std::vector<links::member_certificate> parse_file(byte_view content) {
  std::vector<links::member_certificate> out;
  for (; content.size() >= record_size && out.size() < max_remembered; content = content.subspan(record_size)) {
    auto size = std::min<std::size_t>(get_le<std::uint16_t>(content, 0), links::max_certificate_size);
    auto c = links::parse_certificate(content.subspan(sizeof(std::uint16_t), size));
    if (c && links::is_authentic(*c)) out.push_back(std::move(*c));
  }
  return out;
}

// True only if it is certain. A node that was removed holds a certificate too, for a version that the log did have.
bool log_never_had(const cluster::state& s, log_index version) {
  auto present = s.version_of(cluster::configuration_key{});
  if (version >= present) return version > present;
  const auto& kept = s.all<cluster::kept_version_key>();
  const cluster::kept_version_key key{version};
  return !kept.contains(key) && kept.lower_bound(key) != kept.begin();
}

// Only a node that has joined is known to be up to date. Any other may still be replaying its log.
template <class Use>
void with_current_state(root_actor* self, Use use) {
  if (!self->state.session || !self->state.ledger) return;
  self->request(self->state.ledger, caf::infinite, cluster::ask_state{})
      .then(
          [self, use, session = self->state.session](const cluster::state_is& s) {
            if (self->state.session == session && self->state.configuration) use(*s.whole);
          },
          [](const caf::error&) {}); // the other node repeats its request, or shows its certificate again
}

} // namespace certificates

void review_certificates(root_actor* self) {
  auto& state = self->state;
  auto& own = state.certificates;
  own.ask_at.reset();
  if (!state.configuration) return;
  if (certificates::has_node(state.formed->configuration, state.options.name, state.key)) return; // all states have it
  if (!std::exchange(own.read_begun, true)) certificates::submit(self, true, {env::read_all{certificates::file_name}});
  if (!own.read_done) return;
  self->send(state.links, links::certificates_are{certificates::held_by_issuer(state)});
  own.ask_at = env::now_of(self);
  own.ask_pause = certificates::first_pause;
}

void on_certificate_time(root_actor* self) {
  auto& state = self->state;
  auto& own = state.certificates;
  if (!own.ask_at || env::now_of(self) < *own.ask_at) return;
  own.ask_at.reset();
  if (!state.session || !state.configuration) return;
  auto missing = certificates::participants(*state.configuration);
  if (missing.erase(state.options.name) == 0) return;
  for (const auto& [issuer, c] : certificates::held_by_issuer(state)) missing.erase(issuer);
  if (missing.empty()) return;
  for (const auto& issuer : missing) send_formation(self, issuer, formation::ask_certificate{});
  own.ask_at = env::now_of(self) + own.ask_pause;
  own.ask_pause = next_backoff(own.ask_pause, certificates::longest_pause);
}

void on_certificate_disk(root_actor* self, const certificate_disk_result& done) {
  auto& own = self->state.certificates;
  if (const auto* failure = std::get_if<env::disk_failure>(&done.result))
    say(self, env::log_level::warning, failure->what);
  else if (done.is_read)
    own.held = certificates::parse_file(std::get<env::disk_answer>(done.result).results.at(0));
  if (!done.is_read) return;
  own.read_done = true;
  review_certificates(self);
}

void on_certificate_asked(root_actor* self, const node_name& from) {
  certificates::with_current_state(self, [self, from](const cluster::state& s) {
    const auto& c = s.config().value;
    if (!certificates::participants(c).contains(from)) return;
    auto seed = self->state.options.identity_seed;
    const transport::identity issuer(self->state.options.name, transport::seed_bytes(seed));
    auto issued = links::issue_certificate(issuer, s.constitution().lineage, s.version_of(cluster::configuration_key{}),
                                           from, config::find_node(c, from)->key);
    send_formation(self, from, formation::certificate{links::encode(issued)});
  });
}

void on_certificate_issued(root_actor* self, const node_name& from, byte_view encoded) {
  auto& state = self->state;
  if (!state.configuration || !state.certificates.read_done) return;
  auto c = links::parse_certificate(encoded);
  auto held = certificates::held_by_issuer(state);
  if (!c || held.contains(from) || held.size() >= certificates::max_remembered) return;
  if (!certificates::participants(*state.configuration).contains(from)) return;
  if (!certificates::has_node(*state.configuration, from, c->issuer) || !certificates::is_ours(state, *c)) return;
  if (!links::is_authentic(*c)) return;
  held[from] = *c;
  state.certificates.held.clear();
  for (const auto& [issuer, each] : held) state.certificates.held.push_back(each);
  certificates::save(self);
  self->send(state.links, links::certificates_are{std::move(held)});
}

void on_certificate_shown(root_actor* self, const links::member_certificate& c) {
  auto& state = self->state;
  if (!state.configuration || c.lineage != state.formed->lineage) return;
  if (certificates::has_node(*state.configuration, c.member, c.key)) return;
  if (state.certificates.outdated.contains(c.version) || state.env->planted(plant::ignore_certificates)) return;
  certificates::with_current_state(self, [self, c](const cluster::state& s) {
    auto& own = self->state.certificates;
    if (!certificates::log_never_had(s, c.version)) {
      if (own.outdated.size() >= certificates::max_remembered) own.outdated.clear();
      own.outdated.insert(c.version);
      return;
    }
    if (own.admitted.size() >= certificates::max_remembered || !own.admitted.emplace(c.member, c.key).second) return;
    say(self, env::log_level::error,
        fmt::format("{0} is a member of a configuration that this node had and has lost. This node was probably "
                    "restored from a snapshot. Comparing logs with {0}.",
                    c.member.text));
    live_by(self, *self->state.configuration);
  });
}

} // namespace troupe::node
