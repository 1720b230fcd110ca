// One declaration of a value's fields, for writing it and for reading it:
//
//   void fields(wire_fields& w, voter_line& v) {
//     w("node", v.node);
//     w("standing", v.as);
//   }
//
// The names are those of the schema. The type of a member says how it travels and what is checked when it is read: a
// name, a text, a number, a time, an enumeration (up to `last_sent<Enum>`), a list, or a value with
// fields() of its own. Texts and lists are written in the order of the declaration, so that order is part of the bytes.
//
// A struct needs no fields() if its nth member is the nth field. An optional member then has a Bool before its field,
// or is a duration with -1 for none. `$max` and `$maxItems` in the schema replace the usual limits.
//
// It goes through Cap'n Proto's reflection, which looks each name up. That is nothing to an answer for an operator.
// Commands and records use messages/binding, which is faster: each is digested whenever it is written.
#pragma once

#include "messages/binding/binding.hpp"
#include "messages/config/config_wire.hpp"
#include "messages/types/printable.hpp"
#include "messages/wire_values.hpp"

#include <capnp/dynamic.h>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace troupe {

// Specialize it with the highest enumerator of each enumeration that travels as a number.
template <class Enum>
inline constexpr std::nullptr_t last_sent{};

class wire_fields {
public:
  struct limits { // where a field names none of its own
    std::size_t text, list;
    bool escapes = false; // texts are for display: see printable()
  };
  explicit wire_fields(capnp::DynamicStruct::Builder out)
    : out_(out) {}
  // Throws `malformed`: inside of decode_message only.
  wire_fields(capnp::DynamicStruct::Reader in, limits usual)
    : in_(in)
    , usual_(usual) {}

  // `max`: bytes of a text, items of a list.
  template <class Value>
  void operator()(const char* name, Value& value, std::size_t max = 0) {
    if (in_)
      read(in_->get(name), value, name, max);
    else
      write(*out_, name, value);
  }
  // A text that keeps its line breaks and tabs.
  void lines(const char* name, std::string& value, std::size_t max = 0) {
    keep_ = "\n\t";
    (*this)(name, value, max);
    keep_ = {};
  }
  // The remaining texts of this value are data for programs, and are never escaped.
  void verbatim() { usual_.escapes = false; }
  // Whether it is there says the field `has`.
  template <class Value>
  void maybe(const char* has, const char* name, std::optional<Value>& value, std::size_t max = 0) {
    bool there = value.has_value();
    (*this)(has, there);
    if (there) (*this)(name, value ? *value : value.emplace(), max);
  }
  // Where it is not there, the field is `none`, or less.
  template <class Value>
  void unless(Value none, const char* name, std::optional<Value>& value) {
    auto sent = value.value_or(none);
    (*this)(name, sent);
    if (in_ && sent > none) value = sent;
  }

  // Of a union. False: the message has another member; or the value is unset, so that another one is to be written.
  bool member(const char* name) {
    if (!in_) out_->set(name, capnp::VOID);
    return !in_ || is_chosen(name);
  }
  template <class Value>
  bool member(const char* name, Value& value, std::size_t max = 0) {
    if (in_ && !is_chosen(name)) return false;
    (*this)(name, value, max);
    return true;
  }
  template <class Value>
  bool member(const char* name, std::optional<Value>& value) {
    if (in_ ? !is_chosen(name) : !value) return false;
    (*this)(name, value ? *value : value.emplace());
    return true;
  }

  // For what has a codec of its own.
  [[nodiscard]] bool reads() const { return in_.has_value(); }
  template <class Schema>
  typename Schema::Reader in() {
    return in_->as<Schema>();
  }
  template <class Schema>
  typename Schema::Builder out() {
    return out_->as<Schema>();
  }

private:
  template <class Value>
  void by_position(Value& value) {
    const auto all = (in_ ? in_->getSchema() : out_->getSchema()).getFields();
    unsigned next = 0;
    const auto name = [&](unsigned at) { return all[at].getProto().getName().cStr(); };
    binding::for_each_member(value, [&]<class Member>(Member& member) {
      if constexpr (std::is_same_v<Member, std::optional<duration>>)
        if (!all[next].getType().isBool()) return unless(duration{-1}, name(next++), member);
      if constexpr (binding::optional<Member>)
        ++next, maybe(name(next - 1), name(next), member, binding::limit_of(all[next]));
      else
        (*this)(name(next), member, binding::limit_of(all[next]));
      ++next;
    });
    TROUPE_ASSERT(next == all.size(), "the struct has a member for each field");
  }

  bool is_chosen(const char* name) {
    KJ_IF_MAYBE (chosen, in_->which()) return chosen->getProto().getName() == name;
    return false;
  }

  // `to` is a struct and `at` a name, or a list and an index.
  template <class Holder, class At, class Value>
  static void write(Holder& to, At at, Value& value) {
    if constexpr (std::is_same_v<Value, std::string>) {
      to.set(at, capnp::Text::Reader(value.c_str()));
    } else if constexpr (std::is_same_v<Value, byte_buffer>) {
      set_bytes(to.init(at, list_size(value)).template as<capnp::Data>(), value);
    } else if constexpr (std::is_same_v<Value, config::cluster>) {
      to.clear(at); // selects the member of a union
      config::embed(to.get(at).template as<capnp::AnyPointer>(), value);
    } else if constexpr (std::is_arithmetic_v<Value>) {
      to.set(at, value);
    } else if constexpr (std::is_enum_v<Value> || std::is_same_v<Value, stamp>) {
      to.set(at, to_wire(value));
    } else if constexpr (requires(wire_fields& w) { fields(w, value); }) {
      wire_fields inner(struct_in(to, at));
      fields(inner, value);
    } else if constexpr (requires { value.push_back(value.back()); }) {
      auto list = to.init(at, list_size(value)).template as<capnp::DynamicList>();
      for (unsigned i = 0; i < list.size(); ++i) write(list, i, value[i]);
    } else if constexpr (requires { value.count(); }) {
      to.set(at, value.count());
    } else if constexpr (requires { value.bytes; }) {
      set_bytes(to.init(at, list_size(value.bytes)).template as<capnp::Data>(), value.bytes);
    } else if constexpr (binding::text<Value>) {
      write(to, at, value.text);
    } else if constexpr (binding::is_ordinal<Value>) {
      to.set(at, value.value);
    } else {
      wire_fields(struct_in(to, at)).by_position(value);
    }
  }
  static capnp::DynamicStruct::Builder struct_in(capnp::DynamicStruct::Builder& to, const char* name) {
    return to.init(name).as<capnp::DynamicStruct>();
  }
  static capnp::DynamicStruct::Builder struct_in(capnp::DynamicList::Builder& to, unsigned index) {
    return to[index].as<capnp::DynamicStruct>();
  }

  template <class Value>
  void read(const capnp::DynamicValue::Reader& from, Value& value, const char* name, std::size_t max) {
    if constexpr (std::is_same_v<Value, std::string>) {
      value = text_from(from.as<capnp::Text>(), max != 0 ? max : usual_.text, name);
      if (usual_.escapes) value = printable(value, keep_, max != 0 ? max : usual_.text);
    } else if constexpr (std::is_same_v<Value, byte_buffer>) {
      auto data = from.as<capnp::Data>();
      auto bytes = std::as_bytes(std::span(data.begin(), data.size()));
      value.assign(bytes.begin(), bytes.end());
    } else if constexpr (std::is_same_v<Value, config::cluster>) {
      value = config::embedded_cluster(from.as<capnp::AnyPointer>());
    } else if constexpr (std::is_arithmetic_v<Value>) {
      value = from.as<Value>();
    } else if constexpr (std::is_enum_v<Value>) {
      value = enum_from(from.as<std::uint8_t>(), last_sent<Value>, name);
    } else if constexpr (std::is_same_v<Value, stamp>) {
      value = stamp_from(from.as<std::int64_t>());
    } else if constexpr (requires(wire_fields& w) { fields(w, value); }) {
      wire_fields inner(from.as<capnp::DynamicStruct>(), usual_);
      fields(inner, value);
    } else if constexpr (requires { value.push_back(value.back()); }) {
      auto list = from.as<capnp::DynamicList>();
      bounded(list.size(), max != 0 ? max : usual_.list, name);
      for (auto item : list) read(item, value.emplace_back(), name, 0);
    } else if constexpr (requires { value.count(); }) {
      value = Value{from.as<typename Value::rep>()};
    } else if constexpr (requires { value.bytes; }) {
      value.bytes = bytes_from<sizeof value.bytes>(from.as<capnp::Data>(), name);
    } else if constexpr (binding::text<Value>) {
      read(from, value.text, name, config::max_name);
    } else if constexpr (binding::is_ordinal<Value>) {
      read(from, value.value, name, 0);
    } else {
      wire_fields(from.as<capnp::DynamicStruct>(), usual_).by_position(value);
    }
  }

  std::optional<capnp::DynamicStruct::Builder> out_;
  std::optional<capnp::DynamicStruct::Reader> in_;
  limits usual_{};
  std::string_view keep_;
};

} // namespace troupe
