// The cluster's state, and the one door through which it changes.
//
// A transaction puts and erases records in place and keeps what was there before: it is committed when apply() returns,
// and undone when an assertion breaks, so that a bug halts a replica in the state before the command. (A copy-on-write
// overlay would do the same; undoing leaves the reading side with plain maps.) The door gives every record its version
// and cause, keeps the digest of the whole, and tells what was touched: dirty sets for the scheduler, deltas for
// watchers. Nothing else writes.
#pragma once

#include "messages/command/records.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/compiled_once.hpp"
#include "messages/types/digest.hpp"

#include <functional>
#include <map>
#include <memory>
#include <span>
#include <tuple>

namespace troupe::config {
class model;
}

namespace troupe::cluster {

// Why a record is as it is; outlives the truncation of the log.
struct because {
  reason why = reason::none;
  log_index cause; // the first cause of the command that wrote it
  bool operator==(const because&) const = default;
};

template <class Record>
struct entry {
  Record value;
  log_index version; // the command that wrote it
  because origin;
  digest hash{}; // all zeros while the transaction that wrote it is open
  std::size_t bytes = 0; // encoded; 0 as long as it has no hash
};

// The configuration and the definitions make up most of a large state, and seldom change. All copies of a state, its
// deltas and its followers share them. A write replaces the value, so a reference to `value` never shows a later one.
template <class Record>
concept shared_record = std::is_same_v<Record, configuration> || std::is_same_v<Record, definition>;

std::shared_ptr<const config::model> model_of(const std::shared_ptr<const configuration>& c);
inline std::shared_ptr<const config::model> model_of(const std::shared_ptr<const definition>&) {
  return nullptr;
}

template <shared_record Record>
struct entry<Record> {
  entry(Record record = {}, log_index written_by = {}, because why = {}, digest hashed = {})
    : shared(std::make_shared<const Record>(std::move(record)))
    , value(*shared)
    , model(model_of(shared))
    , version(written_by)
    , origin(why)
    , hash(hashed) {}
  entry(const entry&) noexcept = default;
  // `value` is a reference so that all entries are read in the same way. Only construction can bind it again.
  entry& operator=(const entry& other) noexcept {
    if (this == &other) return *this;
    std::destroy_at(this);
    return *std::construct_at(this, other);
  }

  const std::shared_ptr<const Record> shared;
  const Record& value;
  const std::shared_ptr<const config::model> model; // of a configuration
  log_index version;
  because origin;
  digest hash;
  std::size_t bytes = 0;
};

// Encoded sizes of records. Earlier configurations, pending alerts and clients' answers have their own limits and do
// not count: they grow even when a command removes something.
struct state_bytes {
  std::size_t total = 0;
  std::size_t attributes = 0; // part of the total
  bool operator==(const state_bytes&) const = default;
};

template <class Key>
using table = std::map<Key, entry<record_of_t<Key>>>;
using tables = of_all_records<std::tuple, table>;

class transaction;

class state {
public:
  TROUPE_DECLARE_SPECIAL_MEMBERS(state);

  template <class Key>
  [[nodiscard]] const table<Key>& all() const {
    return std::get<table<Key>>(tables_);
  }
  // nullptr: there is none.
  template <class Key>
  [[nodiscard]] const entry<record_of_t<Key>>* find(const Key& key) const {
    auto& t = all<Key>();
    auto at = t.find(key);
    return at == t.end() ? nullptr : &at->second;
  }
  // 0: there is none.
  template <class Key>
  [[nodiscard]] log_index version_of(const Key& key) const {
    auto* found = find(key);
    return found ? found->version : log_index{};
  }

  // The newest command applied, and the newest stamp seen: time inside of apply(), which counts cluster time.
  [[nodiscard]] log_index index() const { return index_; }
  [[nodiscard]] stamp now() const { return now_; }

  // Of all records with their versions, of the index and of the time: equal states have equal digests.
  [[nodiscard]] digest content() const;

  // These two exist from genesis on.
  [[nodiscard]] const configuration& config() const;
  [[nodiscard]] const charter& constitution() const;
  // config().value, without a copy. It stays valid when the state changes or ends.
  [[nodiscard]] std::shared_ptr<const config::cluster> shared_config() const;
  // The configuration with its names resolved (messages/config/model.hpp). Keep the pointer beyond a change of state.
  [[nodiscard]] const config::model& model() const { return *shared_model(); }
  [[nodiscard]] const std::shared_ptr<const config::model>& shared_model() const;
  [[nodiscard]] bool has(feature f) const { return troupe::has(constitution().level, f); }

  [[nodiscard]] std::size_t size() const;
  [[nodiscard]] const state_bytes& bytes() const { return bytes_; }
  // Calls `visit(key, entry)` for every record, table by table, in the order of the keys.
  template <class Visit>
  void for_each(Visit visit) const {
    std::apply([&](auto&... t) { (visit_table(t, visit), ...); }, tables_);
  }
  template <class Visit>
  void for_each_table(Visit visit) const {
    std::apply([&](auto&... t) { (visit(t), ...); }, tables_);
  }

private:
  friend class transaction;
  friend class restorer;
  friend class mirror;
  template <class Table, class Visit>
  static void visit_table(const Table& t, Visit& visit) {
    for (auto& [key, found] : t) visit(key, found);
  }

  tables tables_;
  log_index index_;
  stamp now_{};
  digest sum_{}; // of the records' hashes, as four 64-bit lanes
  state_bytes bytes_;
  // A cache, which is dropped when the configuration changes: see transaction::allowed_on().
  std::map<node_name, std::shared_ptr<const std::vector<resource_name>>> allowed_on_;
};

// Writes to a state while one command is applied. Undone unless commit() is called.
class transaction {
public:
  transaction(state& of, log_index at, stamp now, because origin);
  ~transaction();
  transaction(const transaction&) = delete;
  transaction& operator=(const transaction&) = delete;

  [[nodiscard]] const state& now() const { return state_; }
  [[nodiscard]] log_index at() const { return at_; }
  [[nodiscard]] const std::vector<record_key>& touched() const { return touched_; } // so far

  // An equal value is no change: the record keeps its version.
  template <class Key>
  void put(const Key& key, record_of_t<Key> value);
  template <class Key>
  void erase(const Key& key);
  // Reads a record that must be there, lets `change` alter a copy and puts it.
  template <class Key, class Change>
  void update(const Key& key, Change change) {
    auto* found = state_.find(key);
    TROUPE_ASSERT(found, "only what is there is updated");
    auto value = found->value;
    change(value);
    put(key, std::move(value));
  }

  // The size of the state with the changes so far.
  state_bytes measure();

  // Sorted resources that are known not to be in config::never_on() for this node; it need not be all of them. That
  // function reads the whole configuration, which is too slow for each report of a probe.
  [[nodiscard]] std::span<const resource_name> allowed_on(const node_name& node) const;
  void note_allowed_on(const node_name& node, std::vector<resource_name> resources);

  // Keeps the changes and brings the digest of the whole up to them: a report writes some records once for each of its
  // items, and only the last of these is hashed. Returns what was touched, in order of writing.
  std::vector<record_key> commit();

private:
  template <class Key>
  void remember(const Key& key);
  template <class Key>
  void add_hash(const Key& key);

  state& state_;
  log_index at_;
  because origin_;
  log_index index_before_;
  stamp now_before_;
  digest sum_before_;
  state_bytes bytes_before_;
  std::vector<std::function<void()>> undo_;
  std::vector<record_key> touched_;
  bool committed_ = false;
};

// Builds a state from the records of a snapshot.
class restorer {
public:
  template <class Key>
  void put(const Key& key, record_of_t<Key> value, log_index version, because origin);
  state finish(log_index index, stamp now);

private:
  state state_;
};

} // namespace troupe::cluster
