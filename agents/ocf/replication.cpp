#include "agents/ocf/replication.hpp"

#include "agents/text.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <sstream>

namespace troupe::agents::ocf {

namespace replication_detail {

bool is_unit(const std::string& word) {
  return word.size() <= replication::max_unit &&
         std::ranges::all_of(word, [](char c) { return lower_case(c) >= 'a' && lower_case(c) <= 'z'; });
}

std::string rest_of(std::string_view line) {
  return sentence(line.substr(line.find(':') + 1));
}

} // namespace replication_detail

std::map<std::string, std::string> replication_environment(const replication::sync_set& set) {
  return {{"TROUPE_PROMOTION", std::to_string(set.promotion.value)},
          {"TROUPE_GENERATION", std::to_string(set.generation.value)},
          {"TROUPE_LAST_BREAK", std::to_string(set.last_break.value)},
          {"TROUPE_LAST_PRIMARY", set.last_primary.text},
          {"TROUPE_PRIMARY", set.primary.text},
          {"TROUPE_INSTANCES", join_names(set.instances, " ")},
          {"TROUPE_SYNC_SET", set.last_primary.empty() ? std::string() : join_names(set.members, " ")}};
}

replication_output read_replication_output(std::string_view output) {
  using namespace replication_detail;
  replication_output out;
  std::map<node_name, replication::lag> lags;
  std::istringstream lines{std::string(output)};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream in(line);
    const std::vector<std::string> words{std::istream_iterator<std::string>(in), {}};
    if (words.size() < 2) continue;
    if (words[0] == "troupe-position:" && words.size() == 2) {
      out.position = parse_integer(words[1]);
    } else if (words[0] == "troupe-lag:" && words.size() == 4 && parse_integer(words[2]) && is_unit(words[3])) {
      lags[node_name{words[1]}] = {node_name{words[1]}, parse_integer(words[2]).value(), words[3]};
    } else if (words[0] == "troupe-activity:" && is_unit(words[1])) {
      out.copy.activity = words[1];
      out.copy.percent = words.size() > 2 ? parse_integer<std::uint32_t>(words[2]) : std::nullopt;
      if (out.copy.percent > 100U) out.copy.percent.reset();
    } else if (words[0] == "troupe-obstacle:") {
      out.copy.obstacle = rest_of(line);
    } else if (words[0] == "troupe-kept:") {
      if (auto path = rest_of(line);
          path.size() <= replication::max_path && out.copy.kept.size() < replication::max_kept)
        out.copy.kept.push_back(std::move(path));
    } else if (words[0] == "troupe-sync-set:") {
      out.members.clear();
      for (const auto& word : std::set(words.begin() + 1, words.end())) out.members.push_back(node_name{word});
    }
  }
  for (auto& [node, lag] : lags) out.lags.push_back(std::move(lag));
  return out;
}

} // namespace troupe::agents::ocf
