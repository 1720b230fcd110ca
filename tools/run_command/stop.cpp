#include "tools/run_command/stop.hpp"

#include "agents/plain_command/container_client.hpp"
#include "tools/agent_call/clock.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <map>

namespace troupe::run_command {

result<std::vector<process_stat>> with_descendants(const std::vector<process_stat>& roots) {
  const auto all = agents::all_processes();
  if (!all) return all;
  std::vector<process_stat> found;
  std::multimap<int, const process_stat*> by_parent;
  for (const auto& p : *all) {
    if (std::ranges::any_of(roots, [&](const auto& root) { return root.same_process(p); }))
      found.push_back(p);
    else
      by_parent.emplace(p.parent, &p);
  }
  for (std::size_t i = 0; i < found.size(); ++i)
    for (auto [child, end] = by_parent.equal_range(found[i].pid); child != end; ++child)
      found.push_back(*child->second);
  std::erase_if(found, [](const auto& p) { return !is_running(p); });
  return found;
}

// Such a client passes SIGTERM on, and lives as long as its container.
static result<void> check_no_container_client(const std::vector<process_stat>& left) {
  constexpr std::size_t max_words = 64; // up to the subcommand
  for (const auto& p : left) {
    std::vector<std::string> words;
    std::ifstream file(fmt::format("/proc/{}/cmdline", p.pid));
    for (std::string word; words.size() < max_words && std::getline(file, word, '\0');) words.push_back(word);
    if (const auto client = agents::plain_command::container_client(words); !client.empty())
      return failure(fmt::format("the container of `{}` (process {}) is still running; stop it, and use the agent "
                                 "ocf:troupe:container instead of a command",
                                 client, p.pid));
  }
  return {};
}

// A round signals the processes that exist and waits for them. Helpers that they start meanwhile, to clean up, are
// therefore left alone until the next round.
result<void> end_processes(const processes& started, instant kill_at) {
  constexpr std::chrono::seconds round_after_kill{1};
  constexpr std::chrono::milliseconds round_for_supervisor{200};
  std::vector known{started.supervisor, started.program};
  while (true) {
    auto left = with_descendants(known);
    if (!left) return std::unexpected(left.error());
    if (left->empty()) return {};
    known = *left;
    const auto now = agent_call::monotonic_now();
    const bool kills = now >= kill_at;
    if (auto checked = kills ? check_no_container_client(known) : result<void>{}; !checked) return checked;
    // The supervisor blocks SIGTERM, and exits by itself when it has passed on the last output.
    const bool only_supervisor = known.size() == 1 && known.front().same_process(started.supervisor);
    if (!only_supervisor) std::erase_if(*left, [&](const auto& p) { return p.same_process(started.supervisor); });
    const auto are_gone = [&] { return std::ranges::none_of(*left, is_running); };
    if (only_supervisor && agent_call::wait_until(now + round_for_supervisor, are_gone)) return {};
    for (const auto& p : *left)
      if (is_running(p)) ::kill(p.pid, kills ? SIGKILL : SIGTERM);
    for (const auto& p : known)
      if (is_running(p)) ::kill(p.pid, SIGCONT);
    if (!only_supervisor) agent_call::wait_until(kills ? now + round_after_kill : kill_at, are_gone);
  }
}

} // namespace troupe::run_command
