// The key table: every section and key of cluster.toml, declared once. It drives the reader, the writer, `diff`, `set`,
// the required cluster level, cluster.toml(5), the JSON Schema and the tables of docs/reference/cluster-toml.md.
//
// The rows are in *_keys.cpp and are type-checked by row.hpp. Here the struct that a key belongs to is an untyped
// `object`, so each algorithm is compiled once instead of once for every struct.
#pragma once

#include "conf/table/value_type.hpp"
#include "conf/toml/reader.hpp"
#include "messages/level.hpp"

#include <memory>

namespace troupe::conf {

struct key_spec {
  struct gate {
    feature needs;
    std::function<bool(const value&)> applies; // empty: to every value except the default
  };

  std::string name;
  std::string description; // sentences; `code` in backquotes
  std::vector<gate> gates;
  std::string default_text; // for the manual, if no fixed value describes the default

  // A key with a value.
  value_type type;
  std::function<void(void* object, const slot&)> read;
  std::function<std::optional<value>(const void* object)> get;
  std::optional<value> fixed_default;
  bool initialized = true; // the struct's initializer already has the fixed default
  std::function<value(const void* object, const config::cluster&)> derived_default; // "": not set
  std::string example;                                                              // TOML; set for required keys
  bool required = false;
  bool always_written = false; // `troupe config` also prints the default
  bool sensitive = false;      // `diff` does not print the value

  // A key with a table of further keys, or with a list of such tables.
  std::vector<key_spec> keys;
  std::function<void*(void* object)> add_table; // returns the object that `keys` belong to
  std::function<std::vector<const void*>(const void* object)> tables;
  std::size_t max_tables = 1;
  bool implicit = false; // leaving the table out means the same as {}
  // Set if leaving the list out means a default, and [] means none. True: without a table, this object needs the [].
  bool (*needs_empty_list)(const void* object) = nullptr;

  [[nodiscard]] bool is_table() const { return !keys.empty(); }
};
using key_specs = std::vector<key_spec>;

// The struct behind one section. It usually points into the configuration. It owns a copy where the stored form differs
// from the written one, as for a numbered clone.
using section_object = std::shared_ptr<const void>;
inline section_object borrowed(const void* object) {
  return {section_object{}, object};
}

struct section_spec {
  enum class form : std::uint8_t { single, named, listed }; // [cluster], [node.NAME], [[order]]
  using filler = std::function<void(void* object)>;
  using visitor = std::function<void(const std::string& name, const section_object&)>;

  std::string name;
  form is = form::single;
  std::size_t most = 1;
  std::string description;
  key_specs keys;
  value_type names{}; // of a named section
  bool required = false;
  // Adds one section to the configuration. `fill` reads the keys.
  std::function<void(config::cluster&, const std::string& name, const slot&, const filler& fill)> add{};
  // Visits all sections of this kind.
  std::function<void(const config::cluster&, const visitor&)> each{};
  bool (*equal)(const void*, const void*) = nullptr; // optional: lets `diff` skip unchanged sections quickly

  [[nodiscard]] std::string heading() const;
};

const std::vector<section_spec>& key_table(); // in reading order
const section_spec* find_section(std::string_view name);
const key_spec* find_key(const key_specs& keys, std::string_view name);

// Reads a table into `object` and applies the defaults. `c` must already have the keys of [cluster].
void read_keys(const key_specs& keys, void* object, const slot& s, const config::cluster& c);

enum class with_defaults : bool { no, yes };
// nullopt: the key is not set, or has a default that is left out.
std::optional<value> write_key(const key_spec& k, const void* object, const config::cluster& c, with_defaults mode);
table write_keys(const key_specs& keys, const void* object, const config::cluster& c, with_defaults mode);

// Members without std::optional use an empty value, or a zero below the range, for "not set".
bool means_unset(const value_type& type, const value& v);

} // namespace troupe::conf
