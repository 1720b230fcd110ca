#include "conf/table/formats.hpp"

#include "conf/toml/units.hpp"
#include "messages/config/secret_reference.hpp"

#include <limits>

namespace troupe::conf::formats {

value_type string_type(std::string label, std::size_t max, std::string pattern, strings examples) {
  return {.is = form::string,
          .most = static_cast<std::int64_t>(max),
          .label = std::move(label),
          .pattern = std::move(pattern),
          .examples = std::move(examples)};
}

value_type list_type(value_type item, std::size_t least, std::size_t most) {
  return {.is = form::array,
          .least = static_cast<std::int64_t>(least),
          .most = static_cast<std::int64_t>(most),
          .parts = {std::move(item)}};
}

value_type plain_or_tagged(value_type plain, strings tags, value_type tagged) {
  value_type with_tag{.is = form::tagged, .words = std::move(tags), .parts = {std::move(tagged)}};
  return {.is = form::any_of, .parts = {std::move(plain), std::move(with_tag)}};
}

value tagged_value(std::string tag, std::string text) {
  return {{}, table{entry{std::move(tag), {}, {{}, std::move(text)}}}};
}

format<bool> boolean() {
  return {{}, as_flag(), [](bool flag) { return value{{}, flag}; }};
}

format<std::uint32_t> count(std::uint32_t least, std::uint32_t most) {
  return {{form::integer, least, most}, as_count(least, most), [](std::int64_t n) { return value{{}, n}; }};
}

format<std::int32_t> integer(std::int32_t least, std::int32_t most) {
  auto read = [=](const slot& s) {
    auto n = as_integer(least, most)(s);
    return n ? std::optional(static_cast<std::int32_t>(*n)) : std::nullopt;
  };
  return {{form::integer, least, most}, read, [](std::int64_t n) { return value{{}, n}; }};
}

format<duration> time_span(duration least, duration most) {
  auto write = [](duration d) { return value{{}, text_of(d)}; };
  return {{form::duration, least.count(), most.count()}, as_duration(least, most), write};
}

format<score> any_score() {
  auto write = [](score s) -> value {
    if (s.must() || s.must_not()) return {{}, std::string(s.must() ? "infinity" : "-infinity")};
    return {{}, std::int64_t{s.value()}};
  };
  value_type finite{form::integer, -score::limit, score::limit};
  value_type infinite{.is = form::word, .words = {"infinity", "-infinity"}};
  return {{.is = form::any_of, .label = "score", .parts = {finite, infinite}}, as_score(), write};
}

format<std::string> checked_text(value_type type, converter<std::string> read) {
  return {std::move(type), std::move(read), [](const std::string& s) { return value{{}, s}; }};
}

format<std::string> text(std::size_t max, strings examples) {
  return checked_text(string_type("", max, "", std::move(examples)), as_text(max));
}

format<std::string> path(std::string example) {
  return checked_text(string_type("path", max_path, "^/", {std::move(example)}), as_path());
}

format<std::string> name(strings examples) {
  return checked_text(string_type("name", config::max_name, name_pattern, std::move(examples)), as_name_text());
}

format<std::string> name_of_node() {
  return name({"n1", "n2", "n3", "n4.example.com"});
}

format<std::string> name_of_resource() {
  return name({"db", "web", "vip", "vm", "cache.1"});
}

format<config::parameters> parameters(value_type names) {
  using limits = std::numeric_limits<std::int64_t>;
  auto each = plain_or_tagged(text(config::max_text, {}).type, {"secret"}, name({"ipmi"}).type);
  each.parts.push_back({form::integer, limits::min(), limits::max()});
  each.parts.push_back(boolean().type);
  auto write = [](const config::parameters& all) {
    table out;
    for (const auto& [key, content] : all) {
      std::string secret(config::secret_in(content));
      out.push_back({key, {}, secret.empty() ? value{{}, content} : tagged_value("secret", secret)});
    }
    return value{{}, std::move(out)};
  };
  value_type type{
      .is = form::map, .most = config::max_parameters, .label = "parameters", .parts = {std::move(names), each}};
  return {type, as_parameters(), write};
}

format<config::amounts> amounts() {
  auto write = [](const config::amounts& all) {
    table out;
    for (const auto& [kind, amount] : all) out.push_back({kind, {}, {{}, std::int64_t{amount}}});
    return value{{}, std::move(out)};
  };
  value_type each{form::integer, 0, std::numeric_limits<std::int32_t>::max()};
  return {{.is = form::map, .most = config::max_amounts, .parts = {name({"cpu", "memory"}).type, each}},
          as_amounts(),
          write};
}

} // namespace troupe::conf::formats
