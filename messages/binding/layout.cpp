#include "messages/binding/layout.hpp"

#include "messages/capnp_guard.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace troupe::binding {

namespace {

using wire_type = capnp::schema::Type;

// The ids in schema/limits.capnp. The compiler generates no names for annotations.
constexpr std::uint64_t min_id = 0xf1c2d84a7b3e9051;
constexpr std::uint64_t max_id = 0xf1c2d84a7b3e9052;
constexpr std::uint64_t max_items_id = 0xf1c2d84a7b3e9053;
constexpr std::uint64_t sorted_id = 0xf1c2d84a7b3e9054;
constexpr std::uint64_t min_items_id = 0xf1c2d84a7b3e9055;
constexpr std::uint64_t dense_id = 0xf1c2d84a7b3e9056;
constexpr std::uint64_t sparse_id = 0xf1c2d84a7b3e9057;
constexpr std::uint64_t presence_id = 0xf1c2d84a7b3e9058;
constexpr std::uint64_t saturated_id = 0xf1c2d84a7b3e9059;

constexpr unsigned tag_bits = 16;

// Fields are little-endian and aligned to their size, so only a single bit starts inside a byte.
void set_bits(kj::ArrayPtr<kj::byte> data, unsigned offset, unsigned bits, std::uint64_t value) {
  auto first = offset * bits;
  if (bits == 1) value = (value & 1) << first % 8;
  for (unsigned i = 0; i < bits; i += 8) data[(first + i) / 8] |= static_cast<kj::byte>(value >> i);
}

std::uint64_t get_bits(capnp::Data::Reader data, unsigned offset, unsigned bits) {
  auto first = offset * bits;
  if (first + bits > data.size() * 8) return 0; // the canonical form omits trailing zeros
  std::uint64_t value = 0;
  for (unsigned i = 0; i < bits; i += 8) value |= std::uint64_t{data[(first + i) / 8]} << i;
  return bits == 1 ? value >> first % 8 & 1 : value;
}

template <class Number>
void describe_number(field_layout& field, Number default_value) {
  field.bits = std::is_same_v<Number, bool> ? 1 : 8 * sizeof(Number);
  field.default_bits = static_cast<std::uint64_t>(default_value);
  field.min = std::numeric_limits<Number>::min();
  field.max = std::numeric_limits<Number>::max();
}

void describe_slot(field_layout& field, capnp::schema::Field::Slot::Reader slot) {
  field.offset = slot.getOffset();
  auto value = slot.getDefaultValue();
  switch (slot.getType().which()) {
  case wire_type::BOOL: return describe_number(field, value.getBool());
  case wire_type::UINT8: return describe_number(field, value.getUint8());
  case wire_type::UINT16: return describe_number(field, value.getUint16());
  case wire_type::UINT32: return describe_number(field, value.getUint32());
  case wire_type::INT32: return describe_number(field, value.getInt32());
  case wire_type::INT64: return describe_number(field, value.getInt64());
  case wire_type::UINT64: return describe_number(field, static_cast<std::int64_t>(value.getUint64())); // all bits count
  case wire_type::ENUM: return describe_number(field, value.getEnum());
  default: TROUPE_ASSERT(!slot.getHadExplicitDefault(), "only numbers have defaults");
  }
}

void read_limits(field_layout& field, capnp::schema::Field::Reader proto) {
  for (auto annotation : proto.getAnnotations()) {
    auto value = annotation.getValue();
    if (annotation.getId() == min_id) field.min = value.getInt64();
    if (annotation.getId() == max_id) field.max = value.getInt64();
    if (annotation.getId() == max_items_id) field.max_items = static_cast<std::size_t>(value.getInt64());
    if (annotation.getId() == min_items_id) field.min_items = static_cast<std::size_t>(value.getInt64());
    if (annotation.getId() == sorted_id) field.sorted = true;
    if (annotation.getId() == sparse_id) field.sparse = true;
    if (annotation.getId() == saturated_id) field.saturated = true;
    if (annotation.getId() == presence_id) field.flag = presence_flag{field.offset, value.getBool()};
  }
  TROUPE_ASSERT(field.type != wire_type::UINT8 || field.max < UINT8_MAX, "an enumeration in a UInt8 has $max");
  TROUPE_ASSERT(field.type != wire_type::TEXT || field.max > 0, "every text has $max");
  TROUPE_ASSERT(!field.is_list || field.max_items > 0, "every list has $maxItems");
}

field_layout describe_field(capnp::StructSchema::Field schema) {
  field_layout field;
  field.name = schema.getProto().getName().cStr();
  if (schema.getProto().isGroup()) {
    auto group = schema.getType().asStruct();
    auto choices = group.getUnionFields();
    TROUPE_ASSERT(choices.size() == 2 && choices[0].getType().isVoid(), "a group is union { unset; value }");
    field.tag_offset = group.getProto().getStruct().getDiscriminantOffset();
    schema = choices[1];
  }
  describe_slot(field, schema.getProto().getSlot());
  auto type = schema.getType();
  field.is_list = type.isList();
  if (field.is_list) type = type.asList().getElementType();
  field.type = type.which();
  if (type.isEnum()) field.max = type.asEnum().getEnumerants().size() - 1;
  if (type.isStruct()) field.inner = std::make_unique<struct_layout>(layout_of(type.asStruct()));
  read_limits(field, schema.getProto());
  return field;
}

} // namespace

struct_layout layout_of(capnp::StructSchema schema) {
  auto proto = schema.getProto().getStruct();
  struct_layout layout{proto.getDataWordCount(), proto.getPointerCount(), {}, {}};
  layout.known_bits.resize(layout.data_words * sizeof(capnp::word));
  auto known = kj::arrayPtr(layout.known_bits.data(), layout.known_bits.size());
  layout.dense = proto.getIsGroup();
  for (auto annotation : schema.getProto().getAnnotations()) layout.dense |= annotation.getId() == dense_id;
  std::optional<presence_flag> flag;
  for (auto each : schema.getFields()) {
    auto field = describe_field(each);
    std::swap(flag, field.flag); // a flag passes from its Bool to the next field
    if (flag) continue;
    field.dense = layout.dense;
    set_bits(known, field.offset, field.bits, ~std::uint64_t{0});
    if (field.tag_offset) set_bits(known, *field.tag_offset, tag_bits, 1);
    layout.fields.push_back(std::move(field));
  }
  if (proto.getDiscriminantCount() > 0) {
    TROUPE_ASSERT(proto.getDiscriminantCount() == layout.fields.size(), "a struct with a union has no other field");
    layout.choice_offset = proto.getDiscriminantOffset();
    set_bits(known, *layout.choice_offset, tag_bits, ~std::uint64_t{0});
  }
  return layout;
}

std::size_t limit_of(capnp::StructSchema::Field field) {
  for (auto annotation : field.getProto().getAnnotations())
    if (annotation.getId() == (field.getType().isList() ? max_items_id : max_id))
      return static_cast<std::size_t>(annotation.getValue().getInt64());
  return 0;
}

void write_choice(capnp::AnyStruct::Builder to, const struct_layout& layout, std::size_t field) {
  set_bits(to.getDataSection(), layout.choice_offset.value(), tag_bits, field);
}

std::size_t read_choice(capnp::AnyStruct::Reader from, const struct_layout& layout) {
  const auto chosen = get_bits(from.getDataSection(), layout.choice_offset.value(), tag_bits);
  if (chosen >= layout.fields.size()) throw malformed{"a request needs a newer version of Troupe"};
  return chosen;
}

void write_number(capnp::AnyStruct::Builder to, const field_layout& field, std::int64_t value) {
  if (field.saturated) value = std::clamp(value, field.min, field.max);
  set_bits(to.getDataSection(), field.offset, field.bits, static_cast<std::uint64_t>(value) ^ field.default_bits);
}

void write_presence(capnp::AnyStruct::Builder to, const field_layout& field, bool is_set) {
  if (field.tag_offset && is_set) set_bits(to.getDataSection(), *field.tag_offset, tag_bits, 1);
  if (field.flag && field.flag->when_set == is_set) set_bits(to.getDataSection(), field.flag->offset, 1, 1);
}

std::int64_t in_range(std::int64_t value, const field_layout& field) {
  if (value < field.min) throw malformed{fmt::format("{} {}, at least {}", field.name, value, field.min)};
  if (value > field.max) throw malformed{fmt::format("{} {}, at most {}", field.name, value, field.max)};
  return value;
}

std::int64_t read_number(capnp::AnyStruct::Reader from, const field_layout& field) {
  auto raw = get_bits(from.getDataSection(), field.offset, field.bits) ^ field.default_bits;
  return in_range(field.type == wire_type::INT32 ? static_cast<std::int32_t>(raw) : static_cast<std::int64_t>(raw),
                  field);
}

capnp::AnyPointer::Reader read_pointer(capnp::AnyStruct::Reader from, const field_layout& field) {
  auto pointers = from.getPointerSection();
  return field.offset < pointers.size() ? pointers[field.offset] : capnp::AnyPointer::Reader{};
}

capnp::List<capnp::AnyStruct>::Reader struct_list(capnp::AnyPointer::Reader from) {
  auto list = from.getAs<capnp::AnyList>();
  if (list.size() > 0 && list.getElementSize() != capnp::ElementSize::INLINE_COMPOSITE)
    throw malformed{"expected a list of structs"};
  return list.as<capnp::List<capnp::AnyStruct>>();
}

bool is_present(capnp::AnyStruct::Reader from, const field_layout& field) {
  if (field.tag_offset) return get_bits(from.getDataSection(), *field.tag_offset, tag_bits) != 0;
  if (field.flag) return (get_bits(from.getDataSection(), field.flag->offset, 1) != 0) == field.flag->when_set;
  return !read_pointer(from, field).isNull();
}

void refuse_unknown_fields(capnp::AnyStruct::Reader from, const struct_layout& layout) {
  bool unknown = false;
  auto data = from.getDataSection();
  for (std::size_t i = 0; i < data.size(); ++i)
    unknown |= (data[i] & ~(i < layout.known_bits.size() ? layout.known_bits[i] : 0)) != 0;
  auto pointers = from.getPointerSection();
  for (unsigned i = layout.pointers; i < pointers.size(); ++i) unknown |= !pointers[i].isNull();
  if (unknown) throw malformed{"a setting needs a newer version of Troupe"};
}

} // namespace troupe::binding
