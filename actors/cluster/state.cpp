#include "actors/cluster/changes.hpp"

#include "messages/command/record_codec.hpp"
#include "messages/config/model.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster {

namespace {

// The digest of the whole is the sum of its records' digests, lane by lane: order does not matter, and one record
// can be taken out again. (A multiset hash in the manner of Clarke et al., "Incremental Multiset Hash Functions",
// 2003; it guards against our own divergence, not against an adversary.)
template <class Combine>
void lanes(digest& sum, const digest& part, Combine combine) {
  for (std::size_t at = 0; at < sum.size(); at += 8) {
    auto lane = le_bytes(combine(get_le<std::uint64_t>(sum, at), get_le<std::uint64_t>(part, at)));
    std::copy(lane.begin(), lane.end(), sum.begin() + static_cast<std::ptrdiff_t>(at));
  }
}
void add(digest& sum, const digest& part) {
  lanes(sum, part, [](std::uint64_t a, std::uint64_t b) { return a + b; });
}
void subtract(digest& sum, const digest& part) {
  lanes(sum, part, [](std::uint64_t a, std::uint64_t b) { return a - b; });
}

constexpr auto number = le_bytes<std::uint64_t>;

struct hashed_record {
  digest hash;
  std::size_t bytes;
};

// Each report of a probe rewrites this record, and encoding thousands of names takes several times as long as hashing.
hashed_record record_hash(const inventory_key& key, const entry<inventory>& e) {
  constexpr std::size_t word = 8, fixed_part = 16 * word;
  auto encoded_size = [](const std::string& text) { return (2 + text.size() / word) * word; }; // with its pointer
  const auto& [boot, pending] = e.value; // a new member must be hashed too
  std::string names = key.node.text;
  auto bytes = fixed_part + encoded_size(names);
  for (const auto& name : pending) {
    (names += '\0') += name.text; // no name contains that byte
    bytes += encoded_size(name.text);
  }
  return {digest_of({std::as_bytes(std::span(names)), number(boot.value), number(e.version.value)}), bytes};
}

template <class Key>
hashed_record record_hash(const Key& key, const entry<record_of_t<Key>>& e) {
  const auto encoded = canonical::encode_record(std::pair{&key, &e.value});
  return {digest_of({encoded, number(e.version.value)}), encoded.size()};
}

template <class Key>
void recount(state_bytes& sum, std::size_t before, std::size_t after) {
  constexpr bool counts =
      !std::is_same_v<Key, kept_version_key> && !is_account_key<Key> && !std::is_same_v<Key, client_key>;
  constexpr bool is_attribute = std::is_same_v<Key, attribute_key> || std::is_same_v<Key, delayed_key>;
  if (counts) sum.total = sum.total - before + after;
  if (is_attribute) sum.attributes = sum.attributes - before + after;
}

} // namespace

std::size_t state::size() const {
  return std::apply([](auto&... t) { return (t.size() + ...); }, tables_);
}

TROUPE_DEFINE_SPECIAL_MEMBERS(state);

digest state::content() const {
  return digest_of({sum_, number(index_.value), number(static_cast<std::uint64_t>(now_.time_since_epoch().count()))});
}

const configuration& state::config() const {
  auto* found = find(configuration_key{});
  TROUPE_ASSERT(found, "a state has a configuration from genesis on");
  return found->value;
}

std::shared_ptr<const config::cluster> state::shared_config() const {
  const auto& value = config().value;
  return {find(configuration_key{})->shared, &value};
}

std::shared_ptr<const config::model> model_of(const std::shared_ptr<const configuration>& c) {
  return std::make_shared<const config::model>(std::shared_ptr<const config::cluster>(c, &c->value));
}

const std::shared_ptr<const config::model>& state::shared_model() const {
  auto* found = find(configuration_key{});
  TROUPE_ASSERT(found, "a state has a configuration from genesis on");
  return found->model;
}

const charter& state::constitution() const {
  auto* found = find(charter_key{});
  TROUPE_ASSERT(found, "a state has a charter from genesis on");
  return found->value;
}

transaction::transaction(state& of, log_index at, stamp now, because origin)
  : state_(of), at_(at), origin_(origin), index_before_(of.index_), now_before_(of.now_), sum_before_(of.sum_),
    bytes_before_(of.bytes_) {
  state_.index_ = at;
  state_.now_ = std::max(state_.now_, now);
}

transaction::~transaction() {
  if (committed_) return;
  for (auto step = undo_.rbegin(); step != undo_.rend(); ++step) (*step)();
  state_.index_ = index_before_;
  state_.now_ = now_before_;
  state_.sum_ = sum_before_;
  state_.allowed_on_.clear();
  state_.bytes_ = bytes_before_;
}

state_bytes transaction::measure() {
  for (auto& one : touched_) std::visit([&](auto& key) { add_hash(key); }, one);
  return state_.bytes_;
}

std::span<const resource_name> transaction::allowed_on(const node_name& node) const {
  auto found = state_.allowed_on_.find(node);
  if (found == state_.allowed_on_.end()) return {};
  return *found->second;
}

void transaction::note_allowed_on(const node_name& node, std::vector<resource_name> resources) {
  if (resources.empty())
    state_.allowed_on_.erase(node);
  else
    state_.allowed_on_[node] = std::make_shared<const std::vector<resource_name>>(std::move(resources));
}

std::vector<record_key> transaction::commit() {
  measure();
  committed_ = true;
  return std::move(touched_);
}

// Takes a record's value out of its place, which is about to be written or to go.
template <class Key>
void transaction::remember(const Key& key) {
  auto& t = std::get<table<Key>>(state_.tables_);
  auto found = t.find(key);
  if (found == t.end()) {
    undo_.push_back([&t, key] { t.erase(key); });
  } else {
    undo_.push_back([&t, key, before = std::move(found->second)] { t.insert_or_assign(key, before); });
  }
  touched_.push_back(key);
  if constexpr (std::is_same_v<Key, configuration_key>) state_.allowed_on_.clear();
}

template <class Key>
void transaction::put(const Key& key, record_of_t<Key> value) {
  auto& t = std::get<table<Key>>(state_.tables_);
  auto found = t.find(key);
  if (found != t.end() && found->second.value == value) return;
  remember(key);
  if (found == t.end()) found = t.try_emplace(key).first;
  auto& place = found->second;
  subtract(state_.sum_, place.hash);
  recount<Key>(state_.bytes_, place.bytes, 0);
  place = {std::move(value), at_, origin_, {}};
}

// Of a record that was written, unless it has its hash already.
template <class Key>
void transaction::add_hash(const Key& key) {
  auto& t = std::get<table<Key>>(state_.tables_);
  auto found = t.find(key);
  if (found == t.end() || found->second.hash != digest{}) return;
  const auto hashed = record_hash(key, found->second);
  found->second.hash = hashed.hash;
  found->second.bytes = hashed.bytes;
  recount<Key>(state_.bytes_, 0, hashed.bytes);
  add(state_.sum_, found->second.hash);
}

template <class Key>
void transaction::erase(const Key& key) {
  auto& t = std::get<table<Key>>(state_.tables_);
  auto found = t.find(key);
  if (found == t.end()) return;
  remember(key);
  subtract(state_.sum_, found->second.hash);
  recount<Key>(state_.bytes_, found->second.bytes, 0);
  t.erase(found);
}

template <class Key>
void restorer::put(const Key& key, record_of_t<Key> value, log_index version, because origin) {
  auto& t = std::get<table<Key>>(state_.tables_);
  if (t.contains(key)) return; // only in damaged data, whose digest then does not match
  auto& added = t.emplace(key, entry<record_of_t<Key>>{std::move(value), version, origin, {}}).first->second;
  const auto hashed = record_hash(key, added);
  added.hash = hashed.hash;
  added.bytes = hashed.bytes;
  recount<Key>(state_.bytes_, 0, hashed.bytes);
  add(state_.sum_, hashed.hash);
}

state restorer::finish(log_index index, stamp now) {
  state_.index_ = index;
  state_.now_ = now;
  return std::move(state_);
}

std::vector<change> changes_of(const state& s, const std::vector<record_key>& touched) {
  std::vector<change> out;
  std::set<record_key> keys(touched.begin(), touched.end());
  out.reserve(keys.size());
  for (auto& one : keys)
    std::visit(
        [&]<class Key>(const Key& key) {
          auto* found = s.find(key);
          out.push_back(row_change<Key>{key, found ? std::optional(*found) : std::nullopt});
        },
        one);
  return out;
}

void mirror::follow(const delta& d) {
  state_.index_ = d.at;
  state_.now_ = d.now;
  state_.allowed_on_.clear();
  for (auto& one : d.changes)
    std::visit(
        [&]<class Key>(const row_change<Key>& row) {
          auto& t = std::get<table<Key>>(state_.tables_);
          if (auto old = t.find(row.key); old != t.end()) {
            subtract(state_.sum_, old->second.hash);
            recount<Key>(state_.bytes_, old->second.bytes, 0);
            if (!row.now) t.erase(old);
          }
          if (!row.now) return;
          add(state_.sum_, row.now->hash);
          recount<Key>(state_.bytes_, 0, row.now->bytes);
          t.insert_or_assign(row.key, *row.now);
        },
        one);
}

#define TROUPE_DOOR(key, record)                                                                                       \
  template void transaction::put(const key&, record_of_t<key>);                                                        \
  template void transaction::erase(const key&);                                                                        \
  template void restorer::put(const key&, record_of_t<key>, log_index, because);
TROUPE_RECORDS(TROUPE_DOOR)
#undef TROUPE_DOOR

} // namespace troupe::cluster
