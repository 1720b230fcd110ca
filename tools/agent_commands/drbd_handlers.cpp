#include "tools/agent_commands/drbd_handlers.hpp"

#include "tools/agent_commands/cluster_text.hpp"

#include <thread>

namespace troupe::agent_commands {

namespace drbd_detail {

constexpr int peer_is_outdated = 4;
constexpr auto patience = std::chrono::minutes{5}; // of two nodes one leads again only when the other is proved dead
constexpr auto pause = std::chrono::milliseconds{500};

bool is_marked(session& s, const std::string& node, const std::string& mark) {
  console::ask_attribute question{node_name{node}, command::lifetime::forever, mark};
  return s.ask<console::attribute_value>(question).value.has_value();
}

// As an order, because that is answered only when it is in the log. `by`: nobody takes the mark away.
void set_marks(session& s, const std::vector<std::string>& nodes, const std::string& mark,
               const std::optional<std::string>& by) {
  command::attributes all;
  for (const auto& n : nodes) all.items.push_back({node_name{n}, command::lifetime::forever, mark, by});
  if (nodes.empty()) return;
  auto refused = refusal::none;
  for (auto tries_left = patience / pause;; std::this_thread::sleep_for(pause)) {
    try {
      refused = s.ask<console::ordered>(console::order{all}).what.refused;
      break;
    } catch (const command_error& e) {
      if (e.code == disconnected || --tries_left == 0) throw;
    }
  }
  if (refused != refusal::none && refused != refusal::nothing_changes)
    throw command_error(error, std::string(plain_text(refused)) + "; the host names in DRBD must match the node names");
}

// A host outside the cluster, such as a diskless tiebreaker, is never promoted and needs no mark. A node that DRBD
// knows by another name looks the same to its peers. Its own handler therefore fails, so it cannot write alone either.
drbd_peers peers_in_cluster(session& s, const drbd_environment& variable, bool fencing) {
  auto peers = read_drbd_peers(variable);
  if (!peers) throw command_error(error, peers.error().text);
  if (fencing && peers->outdated.empty()) throw command_error(error, "DRBD reports no outdated peer");
  auto own_name = variable("DRBD_NODE_ID_" + variable("DRBD_MY_NODE_ID"));
  if (own_name.empty()) return *peers; // DRBD 8
  if (own_name != s.node_status().node.text)
    throw command_error(error,
                        "DRBD calls this node " + own_name + "; the host names in DRBD must match the node names");
  auto is_outside = [&](const std::string& host) {
    const auto* m = find_member(s.nodes(), node_name{host});
    return m == nullptr || !m->configured;
  };
  std::erase_if(peers->outdated, is_outside);
  std::erase_if(peers->current, is_outside);
  return *peers;
}

} // namespace drbd_detail

int drbd_fence_peer(session& s, const drbd_environment& variable) try {
  using namespace drbd_detail;
  auto peers = peers_in_cluster(s, variable, true);
  const auto& here = s.node_status().node.text;
  if (!is_marked(s, here, peers.mark)) {
    auto unmarked = peers.outdated;
    std::erase_if(unmarked, [&](const auto& n) { return is_marked(s, n, peers.mark); });
    set_marks(s, peers.outdated, peers.mark, here);
    if (!is_marked(s, here, peers.mark)) return peer_is_outdated;
    set_marks(s, unmarked, peers.mark, {}); // the other one was first
  }
  s.warn(here + " may have outdated data: " + peers.mark + " is set");
  return error;
} catch (const command_error& e) {
  s.warn(e.what());
  return error; // DRBD gives other codes a meaning
}

int drbd_unfence_peer(session& s, const drbd_environment& variable) try {
  auto peers = drbd_detail::peers_in_cluster(s, variable, false);
  peers.current.push_back(s.node_status().node.text);
  drbd_detail::set_marks(s, peers.current, peers.mark, {});
  return ok;
} catch (const command_error& e) {
  s.warn(e.what());
  return error;
}

} // namespace troupe::agent_commands
