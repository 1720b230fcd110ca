#include "conf/table/row.hpp"

#include "messages/types/assert.hpp"

namespace troupe::conf::rows {

std::function<bool(const value&)> is_tagged(std::string tag) {
  return [tag = std::move(tag)](const value& v) {
    const auto* entries = std::get_if<table>(&v.content);
    return entries != nullptr && find(*entries, tag) != nullptr;
  };
}

bool has_secret(const value& parameters) {
  return std::ranges::any_of(std::get<table>(parameters.content), is_tagged("secret"), &entry::held);
}

key_spec table_spec(std::string_view name, const char* description, key_specs keys) {
  key_spec out;
  out.name = name;
  out.description = description;
  out.keys = std::move(keys);
  return out;
}

key_spec value_spec(std::string_view name, const char* description, const value_type& type,
                    decltype(key_spec::read) read, decltype(key_spec::get) get, const void* initial) {
  auto out = table_spec(name, description, {});
  out.type = type;
  out.read = std::move(read);
  out.get = std::move(get);
  if (auto v = out.get(initial); v && !means_unset(type, *v)) out.fixed_default = std::move(v);
  return out;
}

key_specs nested_in(key_specs keys, const std::function<void*(void*)>& inner,
                    const std::function<const void*(const void*)>& const_inner) {
  for (auto& k : keys) {
    TROUPE_ASSERT(!k.is_table() && !k.derived_default, "an optional table has only plain keys");
    k.read = [inner, read = k.read](void* object, const slot& s) { read(inner(object), s); };
    k.get = [const_inner, get = k.get](const void* object) { return get(const_inner(object)); };
  }
  return keys;
}

section_spec single_section(const char* name, const char* description, row_list<config::cluster> keys) {
  section_spec out{name, section_spec::form::single, 1, description, specs_of<config::cluster>(keys)};
  out.add = [](config::cluster& c, const std::string&, const slot&, const section_spec::filler& fill) { fill(&c); };
  out.each = [](const config::cluster& c, const section_spec::visitor& visit) { visit({}, borrowed(&c)); };
  return out;
}

std::optional<slot> slot_below(const slot& s, std::string_view name) {
  const auto* entries = std::get_if<table>(&s.held.content);
  const auto* found = entries != nullptr ? find(*entries, name) : nullptr;
  return found != nullptr ? std::optional(s.item(*found)) : std::nullopt;
}

} // namespace troupe::conf::rows
