#include "tools/agent_commands/drbd_handlers.hpp"

#include "messages/events/text.hpp"
#include "tools/agent_commands/commands.hpp"

#include <chrono>
#include <thread>

namespace troupe::agent_commands {

namespace drbd_detail {

constexpr int peer_is_outdated = 4;
constexpr auto patience = std::chrono::minutes{5}; // of two nodes one leads again only when the other is proved dead
constexpr auto pause = std::chrono::milliseconds{500};

// nullopt: the daemon does not say.
std::optional<bool> is_marked(const std::string& node, const std::string& mark) {
  auto told = ask_daemon(console::ask_attribute{node_name{node}, command::lifetime::forever, mark});
  auto* found = std::get_if<console::attribute_value>(&told.what);
  return told.code == ok && found != nullptr ? std::optional(found->value.has_value()) : std::nullopt;
}

// As an order, because that is answered only when it is in the log. `by`: nobody takes the mark away.
bool set_marks(const std::vector<std::string>& nodes, const std::string& mark, const std::optional<std::string>& by) {
  command::attributes all;
  for (const auto& n : nodes) all.items.push_back({node_name{n}, command::lifetime::forever, mark, by});
  for (auto tries_left = patience / pause;; std::this_thread::sleep_for(pause)) {
    auto told = ask_daemon(console::order{all});
    if (auto* done = std::get_if<console::ordered>(&told.what); told.code == ok && done != nullptr) {
      auto refused = done->what.refused;
      if (refused == refusal::none || refused == refusal::nothing_changes) return true;
      return say_why(std::string(plain_text(refused)) + "; the host names in DRBD must match the node names", error) ==
             ok;
    }
    if (told.code == disconnected || --tries_left == 0) return false;
  }
}

} // namespace drbd_detail

int drbd_fence_peer(const drbd_peers& peers, const std::string& here) {
  using namespace drbd_detail;
  auto refuse = [&] {
    return say_why(here + " may have outdated data: " + peers.mark + " is set, or cannot be read", error);
  };
  if (peers.outdated.empty()) return say_why("DRBD reports no outdated peer", error);
  if (is_marked(here, peers.mark) != false) return refuse();
  std::vector<std::string> unmarked;
  for (const auto& n : peers.outdated)
    if (is_marked(n, peers.mark) == false) unmarked.push_back(n);
  if (!set_marks(peers.outdated, peers.mark, here)) return error;
  if (is_marked(here, peers.mark) == false) return peer_is_outdated;
  if (!unmarked.empty()) (void)set_marks(unmarked, peers.mark, {}); // the other one was first
  return refuse();
}

int drbd_unfence_peer(const drbd_peers& peers, const std::string& here) {
  auto nodes = peers.current;
  nodes.push_back(here);
  return drbd_detail::set_marks(nodes, peers.mark, {}) ? ok : error;
}

} // namespace troupe::agent_commands
