#include "conf/table/key_table.hpp"
#include "messages/types/assert.hpp"

namespace troupe::conf {

static void apply_default(const key_spec& k, void* object, const value& v) {
  diagnostics found;
  k.read(object, {v, {}, found});
  TROUPE_ASSERT(found.good(), "a key refuses its own default");
}

static void read_tables(const key_spec& k, void* object, const slot& s, const config::cluster& c) {
  if (k.max_tables == 1 || !std::holds_alternative<list>(s.held.content))
    return read_keys(k.keys, k.add_table(object), s, c);
  if (const auto* items = items_of(s, k.needs_empty_list != nullptr ? 0 : 1, k.max_tables))
    for (std::size_t i = 0; i < items->size(); ++i) read_keys(k.keys, k.add_table(object), s.item((*items)[i], i), c);
}

void read_keys(const key_specs& keys, void* object, const slot& s, const config::cluster& c) {
  const value no_keys{{}, table{}};
  table_reader in(s);
  std::vector<const key_spec*> derived;
  for (const auto& k : keys) {
    auto given = in.take(k.name);
    if (k.is_table()) {
      if (given || k.implicit) read_tables(k, object, given.value_or(slot{no_keys, {}, s.out}), c);
      continue;
    }
    auto errors = s.out.errors();
    if (given) k.read(object, *given);
    // An invalid value gets the default too, so that validation reports no follow-up errors.
    if (given && s.out.errors() == errors) continue;
    if (k.required && !given) in.missing(k.name, "add it, for example " + k.name + " = " + k.example);
    if (!k.initialized) apply_default(k, object, k.fixed_default.value());
    if (k.derived_default) derived.push_back(&k);
  }
  for (const auto* k : derived)
    if (const auto v = k->derived_default(object, c); v != value{{}, std::string()}) apply_default(*k, object, v);
  in.finish();
}

} // namespace troupe::conf
