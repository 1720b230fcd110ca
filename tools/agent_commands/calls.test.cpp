// calls.txt: each call is understood or named by `check`, and no installed agent has others.
#include "agents/ocf/cluster_commands.hpp"
#include "tools/agent_commands/dispatch.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>
#include <unistd.h>

namespace troupe::calls_test {

using namespace agent_commands;
namespace fs = std::filesystem;

struct row {
  std::string agent, command, call, how;
  std::vector<std::string> words;
};

std::vector<row> table() {
  std::vector<row> all;
  std::ifstream file("tools/agent_commands/calls.txt");
  REQUIRE(file);
  for (std::string line; std::getline(file, line);) {
    if (line.empty() || line[0] == '#') continue;
    auto one = line.find(" | "), two = line.rfind(" | "); // a value may hold one
    REQUIRE_MESSAGE(one < two, line);
    row r{line.substr(0, one), {}, line.substr(one + 3, two - one - 3), line.substr(two + 3), {}};
    std::istringstream words(r.call);
    words >> r.command;
    r.words = {std::istream_iterator<std::string>(words), {}};
    all.push_back(std::move(r));
  }
  return all;
}

TEST_CASE("each call that an agent of Debian makes is answered, or named by check") {
  auto file = fs::temp_directory_path() / ("troupe-calls-" + std::to_string(::getpid()));
  for (auto& r : table()) {
    CAPTURE(r.agent);
    CAPTURE(r.call);
    if (r.how == "named") continue;
    std::ofstream(file) << "  " << r.call << " \n";
    bool told = !agents::ocf::unmet_calls_of({file}).empty();
    if (r.how == "answered") {
      CHECK_NOTHROW(read_call(r.command, r.words, {"n1", "db:0", "n1"}));
      CHECK_FALSE(told);
    } else {
      CHECK(r.how == "in vain");
      CHECK(told);
    }
  }
  fs::remove(file);
}

constexpr const char* commands[] = {"attrd_updater", "cibadmin",   "crm_attribute", "crm_diff",
                                    "crm_failcount", "crm_master", "crm_mon",       "crm_node",
                                    "crm_resource",  "crm_shadow", "crm_simulate",  "crm_standby",
                                    "crm_ticket",    "crmadmin",   "pacemakerd",    "stonith_admin"};

// The name alone: not a part of a longer one, as in crm_mon_no_validation().
bool is_named(const std::string& text, const std::string& name) {
  auto in_word = [&](std::size_t at) { return at < text.size() && (std::isalnum(text[at]) != 0 || text[at] == '_'); };
  for (auto at = text.find(name); at != std::string::npos; at = text.find(name, at + 1))
    if ((at == 0 || !in_word(at - 1)) && !in_word(at + name.size())) return true;
  return false;
}

TEST_CASE("the table has every command that an installed agent names") {
  std::set<std::pair<std::string, std::string>> known;
  for (auto& r : table()) known.insert({r.agent, r.command});
  const std::pair<const char*, const char*> folders[] = {{"/usr/lib/ocf/resource.d/heartbeat", "heartbeat"},
                                                         {"/usr/lib/ocf/resource.d/linbit", "linbit"},
                                                         {"/usr/lib/ocf/resource.d/pacemaker", "pacemaker"},
                                                         {"/usr/lib/ocf/lib/heartbeat", "lib"}};
  for (auto [folder, provider] : folders) {
    std::error_code none;
    for (auto& agent : fs::directory_iterator(folder, none)) {
      if (agent.is_symlink() || !agent.is_regular_file()) continue;
      std::ifstream file(agent.path());
      std::string code;
      for (std::string line; std::getline(file, line); code += line + "\n") {
        auto begins = line.find_first_not_of(" \t");
        if (begins != std::string::npos && line[begins] == '#') line.clear();
      }
      auto name = std::string(provider) + "/" + agent.path().filename().string();
      for (auto* command : commands)
        if (is_named(code, command))
          CHECK_MESSAGE(known.contains({name, command}), name, " names ", std::string(command));
    }
  }
}

} // namespace troupe::calls_test
