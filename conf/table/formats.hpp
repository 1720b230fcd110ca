// How values are written in cluster.toml. A format holds the reader, the writer and the description of one type, so a
// range or a list of words is stated once.
#pragma once

#include "conf/table/value_type.hpp"
#include "conf/toml/reader.hpp"

#include <algorithm>
#include <set>

namespace troupe::conf::formats {

using form = value_type::form;

template <class T>
struct format {
  value_type type;
  converter<T> read;
  std::function<value(const T&)> write;
};

using strings = std::vector<std::string>;
inline constexpr const char* name_pattern = "^[A-Za-z0-9][A-Za-z0-9._-]*$";

value_type string_type(std::string label, std::size_t max, std::string pattern, strings examples);
value_type list_type(value_type item, std::size_t least, std::size_t most);
// Either `plain`, or { TAG = tagged }.
value_type plain_or_tagged(value_type plain, strings tags, value_type tagged);
value tagged_value(std::string tag, std::string text);

format<bool> boolean();
format<std::uint32_t> count(std::uint32_t least, std::uint32_t most);
format<std::int32_t> integer(std::int32_t least, std::int32_t most);
format<duration> time_span(duration least, duration most);
format<score> any_score();
format<std::string> checked_text(value_type type, converter<std::string> read);
format<std::string> text(std::size_t max, strings examples);
format<std::string> path(std::string example);
format<std::string> name(strings examples);
format<std::string> name_of_node();
format<std::string> name_of_resource();
format<config::parameters> parameters(value_type names = name({"ip", "port", "log.level"}).type);
format<config::amounts> amounts();

// A name with a strong type, such as node_name.
template <class Label>
format<Label> typed(const format<std::string>& plain) {
  return {plain.type, as_name<Label>(), [](const Label& l) { return value{{}, l.text}; }};
}

// A value without a word is written as an empty string, which stands for "not set".
template <class E>
format<E> one_of(std::initializer_list<std::pair<const char*, E>> choices) {
  strings words;
  std::vector<int> numbers;
  for (const auto& [word, meaning] : choices) {
    words.emplace_back(word);
    numbers.push_back(static_cast<int>(meaning));
  }
  return {{.is = form::word, .words = words},
          [=](const slot& s) {
            auto index = choose(s, words);
            return index ? std::optional(static_cast<E>(numbers[*index])) : std::nullopt;
          },
          [=](const E& e) {
            auto index = static_cast<std::size_t>(std::ranges::find(numbers, static_cast<int>(e)) - numbers.begin());
            return value{{}, index < words.size() ? words[index] : std::string{}};
          }};
}

template <class Items, class T>
format<Items> collection_of(const format<T>& item, std::size_t least, std::size_t most) {
  return {list_type(item.type, least, most),
          [read = as_list(item.read, least, most)](const slot& s) {
            auto items = read(s);
            return items ? std::optional(Items(items->begin(), items->end())) : std::nullopt;
          },
          [write = item.write](const Items& items) {
            list out;
            for (const auto& each : items) out.push_back(write(each));
            return value{{}, std::move(out)};
          }};
}

template <class T>
format<std::vector<T>> list_of(const format<T>& item, std::size_t least, std::size_t most) {
  return collection_of<std::vector<T>>(item, least, most);
}

// At least one of the words of a one_of().
template <class E>
format<std::set<E>> set_of(const format<E>& item) {
  return collection_of<std::set<E>>(item, 1, item.type.words.size());
}

} // namespace troupe::conf::formats
