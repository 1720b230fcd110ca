#include "tools/troupe/catalog/actions.hpp"

#include "conf/toml/nearest.hpp"

#include <algorithm>

namespace troupe::cli::catalog {

void declare_action(CLI::App& sub, std::string& action, const std::vector<std::string>& actions,
                    std::map<std::string, std::string> guesses) {
  static const std::map<std::string, std::string> synonyms{{"create", "add"},  {"delete", "remove"}, {"del", "remove"},
                                                           {"rm", "remove"},   {"ls", "list"},       {"status", "list"},
                                                           {"config", "show"}, {"describe", "show"}};
  for (const auto& [word, meant] : synonyms)
    if (std::ranges::count(actions, meant) > 0) guesses.emplace(word, "troupe " + sub.get_name() + " " + meant);
  for (const char* word : {"set", "update", "edit"}) guesses.emplace(word, "troupe set KEY VALUE");
  const auto explain = [actions, guesses](const std::string& word) {
    if (std::ranges::count(actions, word) > 0) return std::string();
    const auto guess = guesses.find(word);
    return "unknown action '" + word + "'; " +
           (guess != guesses.end() ? "use `" + guess->second + "`" : conf::suggestion(word, actions, "actions"));
  };
  // The help and the completion read the actions from IsMember.
  sub.add_option("ACTION", action, "The action")->required()->check(explain)->check(CLI::IsMember(actions));
}

std::map<std::string, std::string> resource_guesses() {
  std::map<std::string, std::string> out{{"enable", "troupe start NAME"},
                                         {"disable", "troupe stop NAME"},
                                         {"migrate", "troupe move NAME NODE"},
                                         {"move", "troupe move NAME NODE"},
                                         {"ban", "troupe ban NAME NODE"},
                                         {"clear", "troupe unmove NAME"},
                                         {"refresh", "troupe cleanup NAME"},
                                         {"unmanage", "troupe maintenance on NAME"},
                                         {"maintenance", "troupe maintenance on NAME"},
                                         {"manage", "troupe maintenance off NAME"},
                                         {"promote", "troupe switchover NAME"},
                                         {"agents", "troupe agent list"}};
  for (const std::string command :
       {"start", "stop", "restart", "unmove", "unban", "cleanup", "switchover", "debug-start", "why"})
    out.emplace(command, "troupe " + command + " NAME");
  return out;
}

} // namespace troupe::cli::catalog
