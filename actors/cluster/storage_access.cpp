#include "actors/cluster/storage_access.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>
#include <array>
#include <sstream>

namespace troupe::cluster {

namespace access_detail {

constexpr std::array<std::string_view, 9> stages{"needless", "unasked", "asked",   "early", "again",
                                                 "failed",   "in",      "doubted", "out"};

// Not the number of the boot: a machine that was only assumed to be dead gets another one without starting anew.
std::string start_of(const member& m) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out;
  for (auto b : m.boot_mark.bytes) {
    out += digits[std::to_integer<unsigned>(b) / 16];
    out += digits[std::to_integer<unsigned>(b) % 16];
  }
  return out;
}

bool accepts_storage(const definition* d) {
  return d != nullptr && d->accepts.contains(config::proof_kind::storage);
}

bool rests_on_storage(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  return configured != nullptr && accepts_storage(definition_of(s, resource, configured->defined_at));
}

} // namespace access_detail

attribute_key storage_key(const node_name& node) {
  return {node, command::lifetime::forever, std::string(config::storage_attribute)};
}

bool is_storage_key(const attribute_key& key) {
  return key.name == config::storage_attribute;
}

attribute record_of_access(const member& m, const storage_access& a) {
  return {access_detail::start_of(m) + " " + std::string(access_detail::stages.at(static_cast<std::size_t>(a.is))) +
          " " + a.devices + " " + std::to_string(a.attempt.value) + (a.note.empty() ? "" : " " + a.note)};
}

std::optional<storage_access> recorded_access(const attribute& noted) {
  using access_detail::stages;
  std::istringstream in{noted.value};
  std::string boot, stage;
  storage_access out;
  if (!(in >> boot >> stage >> out.devices >> out.attempt.value)) return std::nullopt;
  const auto* known = std::ranges::find(stages, stage);
  if (known == stages.end()) return std::nullopt;
  out.is = static_cast<access>(known - stages.begin());
  std::getline(in >> std::ws, out.note);
  return out;
}

storage_access access_of(const config::cluster& c, const node_name& node, const member& m, const attribute* noted) {
  bool of_this_boot = noted != nullptr && noted->value.starts_with(access_detail::start_of(m));
  auto said = of_this_boot ? recorded_access(*noted) : std::nullopt;
  if (said && said->is == access::out) return *said; // also when the device has gone that took its key
  auto devices = config::storage_fingerprint(c, node);
  if (devices.empty()) return {};
  if (!said || (said->is == access::in && said->devices != devices)) return {access::unasked};
  return *said;
}

storage_access access_of(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr) return {};
  const auto* noted = s.find(storage_key(node));
  return access_of(s.config().value, node, *m, noted == nullptr ? nullptr : &noted->value);
}

bool probes_wait(access a) {
  return a == access::unasked || a == access::asked || a == access::early;
}

bool waits_for_storage(const state& s, const resource_name& resource, const node_name& node) {
  if (!access_detail::rests_on_storage(s, resource)) return false;
  auto a = access_of(s, node).is;
  return a != access::needless && a != access::in;
}

behind_storage freed_by_storage(const state& s, const node_name& node) {
  behind_storage out;
  const auto* m = member_of(s, node);
  if (m == nullptr) return out;
  bool gone = std::holds_alternative<lost>(m->here);
  if (!gone && !std::holds_alternative<joined>(m->here)) return out;
  for_each_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    if ((gone || needs_death(h)) && access_detail::accepts_storage(definition_of(s, key.resource, h.definition)))
      out.holders.push_back(key);
  });
  if (const auto* open = s.find(inventory_key{node}); open != nullptr && gone)
    for (const auto& resource : open->value.pending)
      if (access_detail::rests_on_storage(s, resource)) out.unseen.push_back(resource);
  return out;
}

bool can_be_shut_out(const state& s, const node_name& node) {
  auto a = access_of(s, node);
  bool calls_no_more = a.is == access::in || a.is == access::doubted || a.is == access::out;
  return calls_no_more && a.devices == config::storage_fingerprint(s.config().value, node);
}

bool worth_shutting_out(const state& s, const node_name& node) {
  return can_be_shut_out(s, node) && !freed_by_storage(s, node).empty();
}

bool is_to_shut_out(const state& s, const node_name& node, log_index attempt) {
  return can_be_shut_out(s, node) && access_of(s, node).attempt == attempt;
}

} // namespace troupe::cluster
