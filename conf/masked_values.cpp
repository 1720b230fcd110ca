#include "conf/masked_values.hpp"

#include "conf/password_patterns.hpp"
#include "conf/quoted_forms.hpp"

#include <algorithm>
#include <tuple>

namespace troupe::conf {

namespace value_search {

constexpr std::size_t shortest_anywhere = 4;

std::size_t pair_of(char first, char second) {
  return std::size_t{static_cast<unsigned char>(first)} << 8 | static_cast<unsigned char>(second);
}

bool splits_word(std::string_view text, std::size_t at) {
  return at > 0 && at < text.size() && is_word_character(text[at - 1]) && is_word_character(text[at]);
}

} // namespace value_search

bool is_word_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
}

void masked_values::add(const std::string& value, const std::string& shown, bool only_as_word) {
  using namespace value_search;
  if (value.empty()) return;
  const treatment wanted{shown, only_as_word || value.size() < shortest_anywhere};
  for (auto& form : searched_forms(value)) {
    if (form.size() > 1)
      first_bytes_.set(pair_of(form[0], form[1]));
    else
      for (int second = 0; second < 256; ++second) first_bytes_.set(pair_of(form[0], static_cast<char>(second)));
    auto& known = values_.try_emplace(std::move(form), wanted).first->second;
    if (!wanted.only_as_word && (known.only_as_word || shown == mask)) known = wanted; // the stricter one wins
  }
}

// At each position, the longest value that begins there. The greatest value that is not greater than the text is either
// that one, or shows how long it can be at most.
void masked_values::find_literally(std::string_view text, std::vector<occurrence>& out) const {
  using namespace value_search;
  for (std::size_t at = 0; at < text.size(); ++at) {
    auto rest = text.substr(at);
    if (!first_bytes_.test(pair_of(rest[0], rest.size() > 1 ? rest[1] : '\0'))) continue;
    while (!rest.empty()) {
      const auto after = values_.upper_bound(rest);
      if (after == values_.begin()) break;
      const auto& [value, how] = *std::prev(after);
      const auto common = static_cast<std::size_t>(std::ranges::mismatch(value, rest).in1 - value.begin());
      const bool matches = common == value.size();
      if (matches && !(how.only_as_word && (splits_word(text, at) || splits_word(text, at + common)))) {
        out.push_back({at, at + common, how.shown});
        break;
      }
      rest = rest.substr(0, matches ? common - 1 : common);
    }
  }
}

void masked_values::find(std::string_view text, std::vector<occurrence>& out) const {
  if (values_.empty()) return;
  find_literally(text, out);
  // By lines, because an unquoted text needs 17 bytes for each of its bytes. A quoted value has no line break.
  for (std::size_t at = 0; at < text.size();) {
    const auto line = text.substr(at, text.find('\n', at) - at);
    if (may_be_quoted(line)) {
      const auto plain = unquote(line);
      std::vector<occurrence> found;
      find_literally(plain.text, found);
      for (const auto& each : found)
        out.push_back({at + plain.origins[each.begin].begin, at + plain.origins[each.end - 1].end, each.shown});
    }
    at += line.size() + 1;
  }
}

std::string replace_occurrences(std::string_view text, std::vector<masked_values::occurrence> found) {
  std::ranges::sort(found, [](const auto& a, const auto& b) {
    return std::tuple(a.begin, b.end, a.shown) < std::tuple(b.begin, a.end, b.shown);
  });
  std::string out;
  std::size_t done = 0;
  for (auto next = found.begin(); next != found.end();) {
    auto end = next->end;
    std::string shown(next->shown);
    out.append(text.substr(done, next->begin - done));
    for (++next; next != found.end() && next->begin < end; ++next) {
      const auto value = text.substr(next->begin, next->end - next->begin);
      if (next->end > end) shown = mask;
      if (const auto kept = shown.find(value); shown != mask && kept != std::string::npos)
        shown.replace(kept, value.size(), next->shown); // what is shown of a URL may contain another value
      end = std::max(end, next->end);
    }
    out.append(shown);
    done = end;
  }
  return out.append(text.substr(done));
}

} // namespace troupe::conf
