#include "conf/table/key_table.hpp"

namespace troupe::conf {

bool means_unset(const value_type& type, const value& v) {
  if (const auto* text = std::get_if<std::string>(&v.content)) return text->empty();
  if (const auto* items = std::get_if<list>(&v.content)) return items->empty();
  if (const auto* entries = std::get_if<table>(&v.content)) return entries->empty();
  const auto* number = std::get_if<std::int64_t>(&v.content);
  return number != nullptr && *number == 0 && type.least > 0;
}

static std::optional<value> write_tables(const key_spec& k, const void* object, const config::cluster& c,
                                         with_defaults mode) {
  list out;
  for (const auto* each : k.tables(object))
    if (auto entries = write_keys(k.keys, each, c, mode); !k.implicit || !entries.empty())
      out.push_back({{}, std::move(entries)});
  if (out.empty() && (k.needs_empty_list == nullptr || !k.needs_empty_list(object))) return std::nullopt;
  if (out.size() == 1) return std::move(out.front());
  return value{{}, std::move(out)};
}

std::optional<value> write_key(const key_spec& k, const void* object, const config::cluster& c, with_defaults mode) {
  if (k.is_table()) return write_tables(k, object, c, mode);
  auto v = k.get(object);
  if (!v || k.required) return v;
  if (means_unset(k.type, *v)) return std::nullopt;
  if (mode == with_defaults::yes || k.always_written) return v;
  if (k.derived_default ? *v == k.derived_default(object, c) : v == k.fixed_default) return std::nullopt;
  return v;
}

table write_keys(const key_specs& keys, const void* object, const config::cluster& c, with_defaults mode) {
  table out;
  for (const auto& k : keys)
    if (auto v = write_key(k, object, c, mode)) out.push_back({k.name, {}, std::move(*v)});
  return out;
}

} // namespace troupe::conf
