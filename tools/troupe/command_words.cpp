#include "tools/troupe/command_words.hpp"

#include <algorithm>

namespace troupe::cli {

namespace command_spelling {

const manual::command* find_command(const manual::program& known, const std::string& name) {
  const auto found = std::ranges::find(known.commands, name, &manual::command::name);
  return found == known.commands.end() ? nullptr : &*found;
}

// As in manual::option::named.
std::string_view kind_of_noun(const std::string& noun) {
  if (noun == "node") return "nodes";
  return noun == "resource" || noun == "group" ? "resources" : "";
}

bool is_noun_and_command(const manual::program& known, const std::string& noun, const std::string& verb) {
  const auto* own = find_command(known, noun);
  const auto* other = find_command(known, verb);
  if (kind_of_noun(noun).empty() || other == nullptr || other->places.empty()) return false;
  if (own != nullptr && !own->places.empty() && std::ranges::count(own->places.front().choices, verb) > 0) return false;
  const auto& first = other->places.front();
  return first.value == manual::kind::name && (first.named.empty() || first.named == kind_of_noun(noun));
}

} // namespace command_spelling

std::vector<std::string> usual_spelling(const manual::program& known, std::vector<std::string> words) {
  const bool wants_help = !words.empty() && words.front() == "help";
  while (!words.empty() && words.front() == "help") words.erase(words.begin());
  if (words.size() > 1 && command_spelling::is_noun_and_command(known, words[0], words[1])) words.erase(words.begin());
  if (!wants_help) return words;
  if (words.empty()) return {"--help"};
  return {words.front(), "--help"};
}

} // namespace troupe::cli
