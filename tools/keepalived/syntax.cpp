#include "tools/keepalived/syntax.hpp"

#include "tools/keepalived/words.hpp"

#include <fmt/format.h>

namespace troupe::keepalived {

// `open` holds the root and the statements whose blocks are not closed yet. Returns an error, or nothing.
static std::string apply_brace(const token& brace, std::vector<statement>& open) {
  if (brace.text == "}") {
    if (open.size() == 1) return "this '}' closes no block. Remove it";
    auto closed = std::move(open.back());
    open.pop_back();
    open.back().block.push_back(std::move(closed));
    return {};
  }
  auto& siblings = open.back().block;
  if (siblings.empty() || siblings.back().has_block) return "this '{' follows no keyword. Remove it";
  if (open.size() > max_block_depth)
    return fmt::format("more than {} nested blocks. Check the braces", max_block_depth);
  auto opened = std::move(siblings.back());
  siblings.pop_back();
  opened.has_block = true;
  open.push_back(std::move(opened));
  return {};
}

std::vector<statement> parse(const std::vector<line>& lines, notes& found) {
  std::vector<statement> open(1);
  for (const auto& each : lines) {
    auto words = split(each.text, braces::delimit);
    bool continues = false;
    for (auto& word : words.tokens) {
      if (word.is_brace) {
        if (auto why = apply_brace(word, open); !why.empty()) {
          found.add(note_kind::error, each.at, "", std::move(why));
          return {};
        }
      } else if (continues) {
        open.back().block.back().arguments.push_back(std::move(word.text));
      } else {
        open.back().block.push_back(
            {.at = each.at, .keyword = std::move(word.text), .unmatched_quote = words.unmatched_quote});
      }
      continues = !word.is_brace;
    }
  }
  if (open.size() == 1) return std::move(open.front().block);
  found.add(note_kind::error, open.back().at, open.back().keyword, "the block is not closed. Add the missing '}'");
  return {};
}

} // namespace troupe::keepalived
