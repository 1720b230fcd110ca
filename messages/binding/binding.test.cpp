#include "messages/binding/binding.hpp"

#include "messages/types/digest.hpp"
#include "messages/wire_format.hpp"

#include <doctest/doctest.h>

#include <binding_test.capnp.h>

namespace troupe::binding_test {

namespace schema = wire::binding_test;

struct old_item {
  std::string name;
  std::uint32_t count = 0;
  bool operator==(const old_item&) const = default;
};

struct new_item {
  std::string name;
  std::uint32_t count = 0;
  bool enabled = true;
  std::optional<duration> timeout{};
  std::string note{};
  old_item parent{};
  bool operator==(const new_item&) const = default;
};

struct old_list {
  std::vector<old_item> items;
};

struct new_list {
  std::vector<new_item> items;
  std::set<std::string> tags{};
  bool operator==(const new_list&) const = default;
};

template <class Schema, class Value>
byte_buffer encode(const Value& value) {
  return encode_canonical<Schema>([&](auto root) { binding::write(root, value); });
}

template <class Schema, class Value>
result<Value> decode(byte_view bytes) {
  return decode_canonical<Schema>(bytes, {.max_bytes = 4096}, [](auto root) { return binding::read<Value>(root); });
}

TEST_CASE("appended fields do not change a digest") {
  auto old_bytes = encode<schema::OldList>(old_list{{{"a", 1}, {"b", 2}}});
  new_list same{{{"a", 1}, {"b", 2}}};
  CHECK(digest_of({encode<schema::NewList>(same)}) == digest_of({old_bytes}));
  CHECK(decode<schema::NewList, new_list>(old_bytes).value() == same);
}

TEST_CASE("an older reader refuses an appended field that is set") {
  new_list value{{{"a", 1}, {"b", 2}}};
  SUBCASE("in padding") {
    value.items[1].enabled = false;
  }
  SUBCASE("present and zero") {
    value.items[1].timeout = duration{};
  }
  SUBCASE("text") {
    value.items[1].note = "x";
  }
  SUBCASE("struct") {
    value.items[1].parent.count = 1;
  }
  SUBCASE("list") {
    value.tags = {"x"};
  }
  auto bytes = encode<schema::NewList>(value);
  CHECK(decode<schema::NewList, new_list>(bytes).value() == value);
  CHECK_FALSE(decode<schema::OldList, old_list>(bytes));
}

TEST_CASE("the limits of the schema are enforced") {
  auto accepted = [](const old_list& l) {
    return decode<schema::OldList, old_list>(encode<schema::OldList>(l)).has_value();
  };
  CHECK(accepted({{{"12345678", 100}, {}}}));
  CHECK_FALSE(accepted({{{"123456789", 100}}}));
  CHECK_FALSE(accepted({{{"a", 101}}}));
  CHECK_FALSE(accepted({std::vector<old_item>(3)}));
}

TEST_CASE("a struct that differs from its schema breaks an assertion") {
  struct swapped {
    std::uint32_t count = 0;
    std::string name;
  };
  struct other_default {
    std::string name;
    std::uint32_t count = 1;
  };
  CHECK_THROWS_AS(encode<schema::OldItem>(new_item{}), broken_assertion);
  CHECK_THROWS_AS(encode<schema::OldItem>(swapped{}), broken_assertion);
  CHECK_THROWS_AS(encode<schema::OldItem>(other_default{}), broken_assertion);
}

} // namespace troupe::binding_test
