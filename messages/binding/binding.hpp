// Converts between a C++ struct and a Cap'n Proto struct without code for each field. The nth member is the nth field.
//
//   bool, enum, integer       the same; an enum can also be a UInt8
//   ordinal                   UInt64
//   score                     Int32
//   duration                  Int64 (nanoseconds)
//   stamp, milliseconds       Int64 (milliseconds); milliseconds can also be a UInt32
//   std::string, label        Text
//   struct with `bytes`       Data
//   std::optional<struct>     the struct, or null
//   any other std::optional   union { unset :Void; value :T }, a T after a Bool with $presence, or a null text
//   std::vector, std::set     List of structs, texts, enums, ordinals or UInt32
//   std::map                  List of structs (key, value)
//   std::variant of structs   a struct that is one unnamed union
//   std::tuple of structs     one struct that has the members of all of them
//
// Empty texts, empty lists and default structs stay null, so an unused field never changes the canonical form.
// Commands and records differ: see $dense in schema/limits.capnp.
#pragma once

#include "messages/binding/layout.hpp"
#include "messages/binding/members.hpp"
#include "messages/types/score.hpp"
#include "messages/wire_values.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

namespace troupe::binding {

template <class T>
inline constexpr bool is_ordinal = false;
template <class Tag>
inline constexpr bool is_ordinal<ordinal<Tag>> = true;
template <class T>
inline constexpr bool is_variant = false;
template <class... Each>
inline constexpr bool is_variant<std::variant<Each...>> = true;

// Specialize it for a struct that has no field of its own. Its members are fields of the struct around it.
template <class T>
inline constexpr bool is_inline = false;

template <class T>
concept time_span = std::is_same_v<T, duration> || std::is_same_v<T, stamp::duration>;
template <class T>
concept number = std::is_integral_v<T> || std::is_enum_v<T> || time_span<T> || std::is_same_v<T, stamp> ||
                 std::is_same_v<T, score> || is_ordinal<T>;
template <class T>
concept text = std::is_same_v<T, std::string> || requires(T value) {
  value.text;
  value.empty();
};
template <class T>
concept fixed_bytes = requires(T value) { value.bytes.size(); };
template <class T>
concept optional = requires(T value) { value.has_value(); };
template <class T>
concept list = !text<T> && requires(T value) { value.begin(); };
template <class T>
concept map = requires { typename T::mapped_type; };

// One entry of a map, as the schema has it. Specialize it for a map whose entries have other fields.
template <class Key, class Value>
struct map_entry {
  Key key;
  Value value;

  static map_entry from(const Key& k, const Value& v) { return {k, v}; }
  Value take_value() { return std::move(value); }
};

template <class T>
struct item_of {
  using type = typename T::value_type;
};
template <map T>
struct item_of<T> {
  using type = map_entry<typename T::key_type, typename T::mapped_type>;
};

template <class T>
auto& string_in(T& value) {
  if constexpr (requires { value.text; })
    return value.text;
  else
    return value;
}

template <class Struct, class Visit>
void for_each_field(Struct& value, Visit& visit) {
  if constexpr (requires { std::tuple_size<std::remove_const_t<Struct>>::value; })
    std::apply([&](auto&... parts) { (for_each_field(parts, visit), ...); }, value);
  else
    for_each_member(value, [&]<class T>(T& member) {
      if constexpr (is_inline<std::remove_const_t<T>>)
        for_each_field(member, visit);
      else
        visit(member);
    });
}

// --- checking that the struct and the schema agree ---

template <class T>
constexpr capnp::schema::Type::Which wire_type_of() {
  using type = capnp::schema::Type;
  if (std::is_same_v<T, bool>) return type::BOOL;
  if (std::is_enum_v<T>) return type::ENUM;
  if (std::is_same_v<T, std::uint16_t>) return type::UINT16;
  if (std::is_same_v<T, std::uint32_t>) return type::UINT32;
  if (std::is_same_v<T, std::int32_t> || std::is_same_v<T, score>) return type::INT32;
  if (std::is_same_v<T, std::int64_t> || time_span<T> || std::is_same_v<T, stamp>) return type::INT64;
  if (std::is_same_v<T, std::uint64_t> || is_ordinal<T>) return type::UINT64;
  if (text<T>) return type::TEXT;
  return fixed_bytes<T> ? type::DATA : type::STRUCT;
}

template <number T>
std::int64_t to_number(T value) {
  if constexpr (time_span<T>)
    return value.count();
  else if constexpr (std::is_same_v<T, stamp>)
    return value.time_since_epoch().count();
  else if constexpr (is_ordinal<T>)
    return static_cast<std::int64_t>(value.value);
  else if constexpr (std::is_same_v<T, score>)
    return value.value();
  else
    return static_cast<std::int64_t>(value);
}

template <number T>
T from_number(std::int64_t value) {
  if constexpr (std::is_same_v<T, stamp>)
    return stamp{stamp::duration{value}};
  else if constexpr (is_ordinal<T>)
    return T{static_cast<std::uint64_t>(value)};
  else
    return static_cast<T>(value);
}

template <class Struct>
void check_struct(const struct_layout& layout);

template <class T>
void check_type(const field_layout& field) {
  if constexpr (optional<T> || list<T>) {
    check_type<typename item_of<T>::type>(field);
  } else {
    const bool is_narrow = (std::is_enum_v<T> && field.type == capnp::schema::Type::UINT8) ||
                           (std::is_same_v<T, stamp::duration> && field.type == capnp::schema::Type::UINT32);
    TROUPE_ASSERT(field.type == wire_type_of<T>() || is_narrow, "a member has the type of its field");
    if constexpr (wire_type_of<T>() == capnp::schema::Type::STRUCT) check_struct<T>(*field.inner);
  }
}

template <class... Each>
void check_union(const struct_layout& layout, std::type_identity<std::variant<Each...>>) {
  TROUPE_ASSERT(layout.fields.size() == sizeof...(Each), "the union has one field for each alternative");
  auto next = layout.fields.begin();
  (check_type<Each>(*next++), ...);
}

template <class Struct>
void check_members(const struct_layout& layout) {
  const Struct defaults{};
  auto next = layout.fields.begin();
  auto check_next = [&]<class T>(const T& member) {
    TROUPE_ASSERT(next != layout.fields.end(), "the schema has a field for each member");
    const auto& field = *next++;
    check_type<T>(field);
    TROUPE_ASSERT(field.is_list == list<T>, "a container is a list");
    const bool is_marked = field.tag_offset || field.flag;
    TROUPE_ASSERT(is_marked ? optional<T> : !optional<T> || field.bits == 0, "an optional number has a tag or a flag");
    if (layout.dense) return;
    if constexpr (number<T>)
      TROUPE_ASSERT(to_number(member) == static_cast<std::int64_t>(field.default_bits),
                    "a member has the default of its field");
    else
      TROUPE_ASSERT(member == T{}, "only numbers have defaults");
  };
  for_each_field(defaults, check_next);
  TROUPE_ASSERT(next == layout.fields.end(), "the struct has a member for each field");
}

template <class Struct>
void check_struct(const struct_layout& layout) {
  TROUPE_ASSERT(layout.choice_offset.has_value() == is_variant<Struct>, "a variant is a union");
  if constexpr (is_variant<Struct>)
    check_union(layout, std::type_identity<Struct>{});
  else
    check_members<Struct>(layout);
}

template <class Schema, class Struct>
const struct_layout& checked_layout() {
  static const auto checked = [] {
    auto layout = layout_of(capnp::Schema::from<Schema>());
    check_struct<Struct>(layout);
    return layout;
  }();
  return checked;
}

// --- writing ---

template <class Struct>
void write_struct(capnp::AnyStruct::Builder to, const struct_layout& layout, const Struct& value);

inline capnp::Text::Reader text_for(const field_layout& field, const std::string& value) {
  return field.dense ? capnp::Text::Reader(value.c_str()) : text_reader(value);
}

template <list T>
void write_list(capnp::AnyPointer::Builder to, const field_layout& field, const T& items) {
  using item_type = typename item_of<T>::type;
  unsigned i = 0;
  if constexpr (std::is_enum_v<item_type>) {
    auto out = to.initAs<capnp::List<std::uint16_t>>(list_size(items));
    for (auto item : items) out.set(i++, static_cast<std::uint16_t>(item));
  } else if constexpr (is_ordinal<item_type>) {
    auto out = to.initAs<capnp::List<std::uint64_t>>(list_size(items));
    for (auto item : items) out.set(i++, item.value);
  } else if constexpr (std::is_same_v<item_type, std::uint32_t>) {
    auto out = to.initAs<capnp::List<std::uint32_t>>(list_size(items));
    for (auto item : items) out.set(i++, item);
  } else if constexpr (text<item_type>) {
    auto out = to.initAs<capnp::List<capnp::Text>>(list_size(items));
    for (const auto& item : items) out.set(i++, text_for(field, string_in(item)));
  } else {
    auto out = to.initAsListOfAnyStruct(field.inner->data_words, field.inner->pointers, list_size(items));
    for (const auto& item : items) {
      if constexpr (map<T>)
        write_struct(out[i++], *field.inner, item_type::from(item.first, item.second));
      else
        write_struct(out[i++], *field.inner, item);
    }
  }
}

template <class T>
void write_field(capnp::AnyStruct::Builder to, const field_layout& field, const T& value) {
  if constexpr (optional<T>) {
    write_presence(to, field, value.has_value());
    if (value)
      write_field(to, field, *value);
    else if (field.flag)
      write_field(to, field, typename T::value_type{});
  } else if constexpr (number<T>) {
    write_number(to, field, to_number(value));
  } else {
    capnp::AnyPointer::Builder out = to.getPointerSection()[field.offset];
    if constexpr (text<T>)
      out.setAs<capnp::Text>(text_for(field, string_in(value)));
    else if constexpr (fixed_bytes<T>)
      set_bytes(out.initAs<capnp::Data>(list_size(value.bytes)), value.bytes);
    else if constexpr (list<T>)
      write_list(out, field, value);
    else
      write_struct(out.initAsAnyStruct(field.inner->data_words, field.inner->pointers), *field.inner, value);
  }
}

template <class Struct>
void write_struct(capnp::AnyStruct::Builder to, const struct_layout& layout, const Struct& value) {
  auto field = layout.fields.begin();
  auto write_next = [&]<class T>(const T& member) {
    if (number<T> || (field->dense && !field->sparse) || member != T{}) write_field(to, *field, member);
    ++field;
  };
  if constexpr (is_variant<Struct>) {
    write_choice(to, layout, value.index());
    field += static_cast<std::ptrdiff_t>(value.index());
    std::visit(write_next, value);
  } else {
    for_each_field(value, write_next);
  }
}

// --- reading; throws `malformed` ---

template <class Struct>
Struct read_struct(capnp::AnyStruct::Reader from, const struct_layout& layout);

inline std::string read_text(capnp::Text::Reader from, const field_layout& field) {
  if (std::cmp_less(from.size(), field.min)) throw malformed{std::string(field.name) + " is too short"};
  return text_from(from, static_cast<std::size_t>(field.max), field.name);
}

template <class T, class Item>
void append(T& items, Item item, const field_layout& field) {
  bool in_order = true;
  if constexpr (map<T>) {
    in_order = items.empty() || items.rbegin()->first < item.key;
    items.emplace_hint(items.end(), std::move(item.key), item.take_value());
  } else {
    bool sorted = field.sorted || requires { typename T::key_type; };
    if (sorted && !items.empty()) {
      if constexpr (requires { item.name; })
        in_order = items.rbegin()->name < item.name;
      else if constexpr (!is_variant<Item> && std::totally_ordered<Item>)
        in_order = *items.rbegin() < item;
    }
    items.insert(items.end(), std::move(item));
  }
  if (!in_order) throw malformed{std::string(field.name) + " out of order"};
}

template <list T>
T read_list(capnp::AnyPointer::Reader from, const field_layout& field) {
  using item_type = typename item_of<T>::type;
  T items;
  auto read_all = [&](auto in, auto convert) {
    bounded(in.size(), field.max_items, field.name);
    if (in.size() < field.min_items) throw malformed{std::string(field.name) + " is too short"};
    if constexpr (requires { items.reserve(0); }) items.reserve(in.size());
    for (auto item : in) append(items, convert(item), field);
  };
  if constexpr (std::is_enum_v<item_type>)
    read_all(from.getAs<capnp::List<std::uint16_t>>(),
             [&](auto n) { return static_cast<item_type>(in_range(n, field)); });
  else if constexpr (is_ordinal<item_type>)
    read_all(from.getAs<capnp::List<std::uint64_t>>(), [](auto n) { return item_type{n}; });
  else if constexpr (std::is_same_v<item_type, std::uint32_t>)
    read_all(from.getAs<capnp::List<std::uint32_t>>(), [](auto n) { return n; });
  else if constexpr (text<item_type>)
    read_all(from.getAs<capnp::List<capnp::Text>>(), [&](auto t) { return item_type(read_text(t, field)); });
  else
    read_all(struct_list(from), [&](auto s) { return read_struct<item_type>(s, *field.inner); });
  return items;
}

template <class T>
T read_field(capnp::AnyStruct::Reader from, const field_layout& field) {
  if constexpr (optional<T>) {
    if (!is_present(from, field)) return std::nullopt;
    return read_field<typename T::value_type>(from, field);
  } else if constexpr (number<T>) {
    return from_number<T>(read_number(from, field));
  } else {
    capnp::AnyPointer::Reader in = read_pointer(from, field);
    if constexpr (text<T>)
      return T(read_text(in.getAs<capnp::Text>(), field));
    else if constexpr (fixed_bytes<T>)
      return in.isNull() && !field.dense ? T{} : T{bytes_from<sizeof(T::bytes)>(in.getAs<capnp::Data>(), field.name)};
    else if constexpr (list<T>)
      return read_list<T>(in, field);
    else
      return read_struct<T>(in.getAs<capnp::AnyStruct>(), *field.inner);
  }
}

template <class... Each>
void read_union(capnp::AnyStruct::Reader from, const struct_layout& layout, std::variant<Each...>& value) {
  const auto chosen = read_choice(from, layout);
  std::size_t i = 0;
  ((i++ == chosen ? void(value = read_field<Each>(from, layout.fields[chosen])) : void()), ...);
}

template <class Struct>
Struct read_struct(capnp::AnyStruct::Reader from, const struct_layout& layout) {
  if (!layout.dense) refuse_unknown_fields(from, layout);
  Struct value{};
  if constexpr (is_variant<Struct>) {
    read_union(from, layout, value);
  } else {
    auto field = layout.fields.begin();
    auto read_next = [&]<class T>(T& member) { member = read_field<T>(from, *field++); };
    for_each_field(value, read_next);
  }
  return value;
}

// --- entry points ---

template <class Builder, class Struct>
void write(Builder to, const Struct& value) {
  write_struct(std::move(to), checked_layout<typename Builder::Builds, Struct>(), value);
}

// The counterpart of read<std::tuple<Key, Value>>().
template <class Builder, class Key, class Value>
void write(Builder to, const Key& key, const Value& value) {
  write_struct(std::move(to), checked_layout<typename Builder::Builds, std::tuple<Key, Value>>(), std::tie(key, value));
}

template <class ListBuilder, class Struct>
void write_each(ListBuilder to, const std::vector<Struct>& items) {
  for (unsigned i = 0; i < to.size(); ++i) write(to[i], items[i]);
}

template <class Struct, class Reader>
Struct read(Reader from) {
  return read_struct<Struct>(from, checked_layout<typename Reader::Reads, Struct>());
}

template <class Struct, class ListReader>
std::vector<Struct> read_each(ListReader from, std::size_t max_items, const char* what) {
  bounded(from.size(), max_items, what);
  std::vector<Struct> items;
  for (auto item : from) items.push_back(read<Struct>(item));
  return items;
}

} // namespace troupe::binding
