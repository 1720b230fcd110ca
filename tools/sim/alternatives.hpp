// The alternatives of a variant, by index and by the name of their type.
#pragma once

#include <cstdlib>
#include <cxxabi.h>
#include <memory>
#include <string>
#include <typeinfo>
#include <variant>
#include <vector>

namespace troupe::sim {

template <class Variant, std::size_t... I>
std::vector<Variant> default_alternatives(std::index_sequence<I...>) {
  return {Variant(std::in_place_index<I>)...};
}

// One default value of each.
template <class Variant>
const std::vector<Variant>& alternatives_of() {
  static const auto all = default_alternatives<Variant>(std::make_index_sequence<std::variant_size_v<Variant>>{});
  return all;
}

// Without its namespace: "ask_status".
template <class... T>
std::string alternative_name(const std::variant<T...>& value) {
  const char* mangled[] = {typeid(T).name()...};
  const std::unique_ptr<char, void (*)(void*)> full(
      abi::__cxa_demangle(mangled[value.index()], nullptr, nullptr, nullptr), std::free);
  const std::string name = full.get();
  return name.substr(name.rfind(':') + 1);
}

} // namespace troupe::sim
