// The position and the limits of each field of a Cap'n Proto struct, read once from its schema. capnp::DynamicStruct
// would interpret the schema again for every field of every value, and a configuration can have a million fields.
#pragma once

#include <capnp/any.h>
#include <capnp/schema.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace troupe::binding {

struct struct_layout;

// A Bool that says whether the field after it is set.
struct presence_flag {
  unsigned offset = 0;
  bool when_set = true;
};

struct field_layout {
  const char* name = "";
  capnp::schema::Type::Which type{}; // for a list: of its items
  bool is_list = false;
  unsigned bits = 0;   // 0: a pointer
  unsigned offset = 0; // in multiples of the field's size
  std::uint64_t default_bits = 0;
  std::optional<unsigned> tag_offset;   // of `union { unset; value }`, in multiples of 16 bits
  std::unique_ptr<struct_layout> inner; // if `type` is a struct
  // From the annotations of schema/limits.capnp.
  std::int64_t min = 0;
  std::int64_t max = 0;
  std::size_t min_items = 0;
  std::size_t max_items = 0;
  bool sorted = false;
  bool saturated = false;
  bool dense = false; // its struct is
  bool sparse = false;
  std::optional<presence_flag> flag;
};

struct struct_layout {
  std::uint16_t data_words = 0;
  std::uint16_t pointers = 0;
  std::vector<field_layout> fields;        // by ordinal
  std::vector<kj::byte> known_bits;        // of the data section
  std::optional<unsigned> choice_offset{}; // of the tag, in multiples of 16 bits, if all fields are one union
  bool dense = false;
};

struct_layout layout_of(capnp::StructSchema schema);
// The `$maxItems` of a list, or the `$max` of another field; 0 if it has none.
std::size_t limit_of(capnp::StructSchema::Field field);

// Booleans, integers and enumerations. `to` is freshly initialized.
void write_number(capnp::AnyStruct::Builder to, const field_layout& field, std::int64_t value);
void write_presence(capnp::AnyStruct::Builder to, const field_layout& field, bool is_set);
void write_choice(capnp::AnyStruct::Builder to, const struct_layout& layout, std::size_t field);

// These throw `malformed`.
std::size_t read_choice(capnp::AnyStruct::Reader from, const struct_layout& layout);
std::int64_t read_number(capnp::AnyStruct::Reader from, const field_layout& field);
std::int64_t in_range(std::int64_t value, const field_layout& field);
capnp::AnyPointer::Reader read_pointer(capnp::AnyStruct::Reader from, const field_layout& field);
capnp::List<capnp::AnyStruct>::Reader struct_list(capnp::AnyPointer::Reader from);
bool is_present(capnp::AnyStruct::Reader from, const field_layout& field);
// Ignoring a field that a newer program has set would silently drop a setting.
void refuse_unknown_fields(capnp::AnyStruct::Reader from, const struct_layout& layout);

} // namespace troupe::binding
