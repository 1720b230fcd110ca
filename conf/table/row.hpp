// The notation for rows of the key table:
//
//   key("any-health", &resource::any_health, boolean(), "Ignore node health.")
//
// The default is the member's initializer unless the row names another one. row<S> ensures at compile time that a key
// is only used with its own struct S; all casts from the table's untyped objects are in this file.
#pragma once

#include "conf/table/formats.hpp"
#include "conf/table/key_table.hpp"

namespace troupe::conf::rows {

using namespace formats;
using namespace std::chrono_literals;

// Conditions for since().
std::function<bool(const value&)> is_tagged(std::string tag); // { tag = ... }
bool has_secret(const value& parameters);

template <class S>
struct row {
  key_spec spec;

  row required(const char* example) && {
    spec.required = true;
    spec.example = example;
    spec.fixed_default.reset();
    return std::move(*this);
  }
  row by_default(value v) && {
    spec.fixed_default = std::move(v);
    spec.initialized = false;
    return std::move(*this);
  }
  row by_default(duration d) && { return std::move(*this).by_default(time_span(d, d).write(d)); }
  // A default that depends on other keys.
  row by_default(const char* described, value (*derive)(const S&, const config::cluster&)) && {
    spec.derived_default = [derive](const void* s, const config::cluster& c) {
      return derive(*static_cast<const S*>(s), c);
    };
    spec.fixed_default.reset();
    return std::move(*this).if_unset(described);
  }
  // What the manual says about a key that is not set.
  row if_unset(const char* described) && {
    spec.default_text = described;
    return std::move(*this);
  }
  // The cluster needs the feature for any value except the default, or only for values that `applies` selects.
  row since(feature needs, std::function<bool(const value&)> applies = {}) && {
    spec.gates.push_back({needs, std::move(applies)});
    return std::move(*this);
  }
  row always_written() && {
    spec.always_written = true;
    return std::move(*this);
  }
  row sensitive() && {
    spec.sensitive = true;
    return std::move(*this);
  }
};

template <class S>
using row_list = std::initializer_list<row<std::type_identity_t<S>>>;

template <class S>
key_specs specs_of(row_list<S> all) {
  key_specs out;
  for (const auto& each : all) out.push_back(each.spec);
  return out;
}

key_spec value_spec(std::string_view name, const char* description, const value_type& type,
                    decltype(key_spec::read) read, decltype(key_spec::get) get, const void* initial);
key_spec table_spec(std::string_view name, const char* description, key_specs keys);

// A key that does not map to a single member. `get` returns a T or an optional T.
template <class S, class T, class Get, class Set>
row<S> computed_key(std::string_view name, Get get, Set set, const format<T>& as, const char* description) {
  auto read = [set, convert = as.read](void* s, const slot& given) {
    if (auto v = convert(given)) set(*static_cast<S*>(s), std::move(*v));
  };
  auto write = [get, convert = as.write](const void* s) -> std::optional<value> {
    const auto& v = std::invoke(get, *static_cast<const S*>(s));
    if constexpr (std::is_same_v<decltype(v), const std::optional<T>&>)
      return v ? std::optional(convert(*v)) : std::nullopt;
    else
      return convert(v);
  };
  const S initial{};
  return {value_spec(name, description, as.type, read, write, &initial)};
}

template <class S, class Member, class T>
row<S> key(std::string_view name, Member S::* member, const format<T>& as, const char* description) {
  static_assert(std::is_same_v<Member, T> || std::is_same_v<Member, std::optional<T>>, "wrong format for this member");
  auto set = [member](S& s, T v) { s.*member = std::move(v); };
  return computed_key<S>(name, member, set, as, description);
}

// A table whose keys are members of S itself. Without `is_set`, leaving it out means the same as {}.
template <class S>
row<S> key_group(std::string_view name, const char* description, row_list<S> keys, bool (*is_set)(const S&) = nullptr) {
  auto spec = table_spec(name, description, specs_of<S>(keys));
  spec.implicit = is_set == nullptr;
  spec.add_table = [](void* s) { return s; };
  spec.tables = [is_set](const void* s) {
    return std::vector<const void*>(is_set == nullptr || is_set(*static_cast<const S*>(s)) ? 1 : 0, s);
  };
  return {std::move(spec)};
}

// Makes the keys of a struct usable with an object that contains the struct.
key_specs nested_in(key_specs keys, const std::function<void*(void*)>& inner,
                    const std::function<const void*(const void*)>& const_inner);

// An optional table. `outer_keys` are written in it but are members of S.
template <class S, class Inner>
row<S> key_group(std::string_view name, std::optional<Inner> S::* member, const char* description, row_list<Inner> keys,
                 row_list<S> outer_keys = {}) {
  auto inner = [member](void* s) { return &(static_cast<S*>(s)->*member).value(); };
  auto const_inner = [member](const void* s) { return &(static_cast<const S*>(s)->*member).value(); };
  auto spec = table_spec(name, description, nested_in(specs_of<Inner>(keys), inner, const_inner));
  for (const auto& each : outer_keys) spec.keys.push_back(each.spec);
  spec.add_table = [member](void* s) {
    (static_cast<S*>(s)->*member).emplace();
    return s;
  };
  spec.tables = [member](const void* s) {
    return std::vector<const void*>(static_cast<const S*>(s)->*member ? 1 : 0, s);
  };
  return {std::move(spec)};
}

// One table, or a list of up to `most`.
template <class S, class Inner>
row<S> key_group(std::string_view name, std::vector<Inner> S::* member, std::size_t most, const char* description,
                 row_list<Inner> keys) {
  auto spec = table_spec(name, description, specs_of<Inner>(keys));
  spec.max_tables = most;
  spec.add_table = [member](void* s) { return &(static_cast<S*>(s)->*member).emplace_back(); };
  spec.tables = [member](const void* s) {
    std::vector<const void*> out;
    for (const auto& each : static_cast<const S*>(s)->*member) out.push_back(&each);
    return out;
  };
  return {std::move(spec)};
}

// A section that appears once, with members of config::cluster.
section_spec single_section(const char* name, const char* description, row_list<config::cluster> keys);

// [[name]]. `check` sees each item after its keys were read.
template <class S>
section_spec listed_section(const char* name, std::vector<S> config::cluster::* items, const char* description,
                            row_list<S> keys, void (*check)(S&, const slot&) = nullptr) {
  section_spec out{name, section_spec::form::listed, config::max_constraints, description, specs_of<S>(keys)};
  out.add = [items, check](config::cluster& c, const std::string&, const slot& s, const section_spec::filler& fill) {
    fill(&(c.*items).emplace_back());
    if (check != nullptr) check((c.*items).back(), s);
  };
  out.each = [items](const config::cluster& c, const section_spec::visitor& visit) {
    for (const auto& item : c.*items) visit({}, borrowed(&item));
  };
  return out;
}

// [name.NAME]
template <class S>
section_spec section_by_name(const char* name, std::vector<S> config::cluster::* items, std::size_t most,
                             const format<std::string>& names, const char* description, row_list<S> keys) {
  section_spec out{name, section_spec::form::named, most, description, specs_of<S>(keys), names.type};
  out.add = [items](config::cluster& c, const std::string& called, const slot&, const section_spec::filler& fill) {
    auto& item = (c.*items).emplace_back();
    item.name.text = called;
    fill(&item);
  };
  out.each = [items](const config::cluster& c, const section_spec::visitor& visit) {
    for (const auto& item : c.*items) visit(item.name.text, borrowed(&item));
  };
  out.equal = [](const void* a, const void* b) { return *static_cast<const S*>(a) == *static_cast<const S*>(b); };
  return out;
}

// The value of `name` in the table `s`, for errors that involve several keys.
std::optional<slot> slot_below(const slot& s, std::string_view name);

} // namespace troupe::conf::rows
