// Compares the check of TOML nesting with the parser. The first '@' of the input is replaced by a shallow key or list,
// and then by a deep one. If the parser finds the shallow one, the check must refuse the deep one. If it was only text
// in a string or a comment, the check must let it pass.
#include "conf/toml/tree.hpp"
#include "messages/types/assert.hpp"
#include "tests/fuzz/targets.hpp"

#include <algorithm>

namespace troupe::fuzz {

namespace nesting_detail {

constexpr std::int64_t mark = 7'305'198'264; // valid as a key and as a value

bool has_mark(const conf::value& v) {
  if (const auto* items = std::get_if<conf::list>(&v.content)) return std::ranges::any_of(*items, has_mark);
  if (const auto* entries = std::get_if<conf::table>(&v.content))
    return std::ranges::any_of(*entries,
                               [](const conf::entry& e) { return e.key == std::to_string(mark) || has_mark(e.held); });
  const auto* number = std::get_if<std::int64_t>(&v.content);
  return number != nullptr && *number == mark;
}

std::size_t depth_of(const conf::value& v) {
  std::size_t below = 0;
  if (const auto* items = std::get_if<conf::list>(&v.content))
    for (const auto& each : *items) below = std::max(below, depth_of(each));
  if (const auto* entries = std::get_if<conf::table>(&v.content))
    for (const auto& each : *entries) below = std::max(below, depth_of(each.held));
  return below + 1;
}

bool compare(std::string_view input, const std::string& before, const std::string& after) {
  const auto at = std::min(input.find('@'), input.size());
  const auto with_levels = [&](std::size_t levels) {
    std::string text(input.substr(0, at));
    for (std::size_t i = 0; i < levels; ++i) text += before;
    text += std::to_string(mark);
    for (std::size_t i = 0; i < levels; ++i) text += after;
    return text.append(input.substr(std::min(at + 1, input.size())));
  };
  conf::diagnostics found;
  const auto root = conf::parse(with_levels(1), found);
  TROUPE_ASSERT(root.has_value() == found.good(), "the refusal has no message");
  if (!root) return false;
  // Each bracket, the table header and the first key may have max_depth parts. Those of a header may be lists.
  TROUPE_ASSERT(depth_of(*root) <= conf::max_depth * (conf::max_depth + 4), "the tree is too deep");
  TROUPE_ASSERT(conf::too_deep(with_levels(conf::max_depth + 1)).has_value() == has_mark(*root),
                "the check and the parser disagree");
  return true;
}

} // namespace nesting_detail

bool any_nesting(std::string_view input) {
  // The fuzzer learns the mark from the comparisons.
  if (input.find(std::to_string(nesting_detail::mark)) != std::string_view::npos) return false;
  const bool as_key = nesting_detail::compare(input, "x.", ".x");
  const bool as_list = nesting_detail::compare(input, "[", "]");
  return as_key || as_list;
}

} // namespace troupe::fuzz
