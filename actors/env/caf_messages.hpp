// How CAF holds a message of one of our types. Only caf.hpp includes this file, and it gives the reason.
//
// CAF's own holders have about 65 functions for each type. Here all types share the virtual functions, and each adds
// only its copy, its move and its destructors.
#pragma once

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/detail/tuple_vals.hpp>
#include <caf/mailbox_element.hpp>

#include <source_location>
#include <string>
#include <string_view>
#include <typeinfo>
#include <utility>

// Outside of `troupe`, because GCC omits the function's own namespace from the name of T.
namespace troupe_types {

template <class T>
consteval bool is_ours() {
  return std::string_view(std::source_location::current().function_name()).contains("T = troupe::");
}

} // namespace troupe_types

// Every class of ours can be a message.
template <class T>
  requires std::is_class_v<T> && (troupe_types::is_ours<T>())
struct caf::allowed_unsafe_message_type<T> : std::true_type {};

namespace troupe::env {

template <class T>
concept local_message = caf::allowed_unsafe_message_type<T>::value;

// The functions return a new message with one reference.
struct local_type {
  const std::type_info* info;
  caf::detail::message_data* (*copy)(const void* value);
  caf::detail::message_data* (*move)(void* value);
};

inline caf::message adopt_message(caf::detail::message_data* data) {
  return caf::message{caf::detail::message_data::cow_ptr{data, false}};
}

// The element of a message on its own, as caf::message::copy() needs it.
class local_value final : public caf::type_erased_value {
public:
  explicit local_value(caf::detail::message_data* data)
    : data_(data, false) {}

  void* get_mutable() override { return data_->get_mutable(0); }
  [[nodiscard]] const void* get() const override { return data_->get(0); }
  [[nodiscard]] caf::rtti_pair type() const override { return data_->type(0); }
  [[nodiscard]] caf::type_erased_value_ptr copy() const override { return data_->copy(0); }
  caf::error load(caf::deserializer&) override { return caf::none; }
  caf::error save(caf::serializer&) const override { return caf::none; }
  [[nodiscard]] std::string stringify() const override { return data_->stringify(0); }

private:
  caf::intrusive_ptr<caf::detail::message_data> data_;
};

// A tuple of one value, which the derived class owns.
template <class Base>
class local_tuple : public Base {
public:
  explicit local_tuple(const local_type& type)
    : type_(&type) {}
  local_tuple(const local_tuple&) = delete;
  local_tuple& operator=(const local_tuple&) = delete;

  using Base::copy, Base::load, Base::save;
  [[nodiscard]] size_t size() const noexcept override { return 1; }
  [[nodiscard]] const void* get(size_t) const noexcept override { return value_; }
  void* get_mutable(size_t) override { return value_; }
  // All types that are not built into CAF have the number 0, and the same token.
  [[nodiscard]] uint32_t type_token() const noexcept override { return caf::make_type_token<local_type>(); }
  [[nodiscard]] caf::rtti_pair type(size_t) const noexcept override { return {0, type_->info}; }
  [[nodiscard]] caf::type_erased_value_ptr copy(size_t) const override {
    return std::make_unique<local_value>(copied());
  }
  caf::error load(size_t, caf::deserializer&) override { return caf::none; }
  caf::error save(size_t, caf::serializer&) const override { return caf::none; }
  [[nodiscard]] std::string stringify(size_t) const override { return "<unprintable>"; }

protected:
  void point_to(void* value) { value_ = value; }
  [[nodiscard]] caf::detail::message_data* copied() const { return type_->copy(value_); }
  [[nodiscard]] caf::detail::message_data* moved() { return type_->move(value_); }

private:
  const local_type* type_;
  void* value_ = nullptr;
};

class local_data : public local_tuple<caf::detail::message_data> {
public:
  using local_tuple::copy, local_tuple::local_tuple;
  [[nodiscard]] message_data* copy() const override { return copied(); }
};

class local_mail : public caf::mailbox_element, public local_tuple<caf::type_erased_tuple> {
public:
  local_mail(caf::strong_actor_ptr&& from, caf::message_id id, forwarding_stack&& route, const local_type& type)
    : mailbox_element(std::move(from), id, std::move(route))
    , local_tuple(type) {}

  type_erased_tuple& content() override { return *this; }
  [[nodiscard]] const type_erased_tuple& content() const override { return *this; }
  caf::message move_content_to_message() override { return adopt_message(moved()); }
  [[nodiscard]] caf::message copy_content_to_message() const override { return adopt_message(copied()); }
};

// Not inlined, because each holder has several destructors, and a type is sent in many places.
template <class T>
struct local_storage {
  [[gnu::noinline]] explicit local_storage(const T& from)
    : value(from) {}
  [[gnu::noinline]] explicit local_storage(T&& from)
    : value(std::move(from)) {}
  [[gnu::noinline]] ~local_storage() = default;
  T value;
};

} // namespace troupe::env

namespace caf {

template <troupe::env::local_message T>
struct is_serializable_or_whitelisted<T> : std::true_type {};

template <troupe::env::local_message T>
class detail::tuple_vals<T> final : public troupe::env::local_data {
  static_assert(caf::type_nr<T>::value == 0);
  static message_data* copy_from(const void* value) { return new tuple_vals(*static_cast<const T*>(value)); }
  static message_data* move_from(void* value) { return new tuple_vals(std::move(*static_cast<T*>(value))); }

public:
  static constexpr troupe::env::local_type description{&typeid(T), copy_from, move_from};

  explicit tuple_vals(const T& value)
    : local_data(description)
    , stored_(value) {
    point_to(&stored_.value);
  }
  explicit tuple_vals(T&& value)
    : local_data(description)
    , stored_(std::move(value)) {
    point_to(&stored_.value);
  }

private:
  troupe::env::local_storage<T> stored_;
};

template <troupe::env::local_message T>
class mailbox_element_vals<T> final : public troupe::env::local_mail {
public:
  template <class Value>
  mailbox_element_vals(strong_actor_ptr&& from, message_id id, forwarding_stack&& route, Value&& value)
    : local_mail(std::move(from), id, std::move(route), detail::tuple_vals<T>::description)
    , stored_(std::forward<Value>(value)) {
    point_to(&stored_.value);
  }

private:
  troupe::env::local_storage<T> stored_;
};

} // namespace caf
