#include "tools/client/views/vouch_text.hpp"

#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace vouch_detail {

// Without a leader nobody has found it lost, and nothing waits for a proof yet.
console::proof_line held_by(const console::cluster_status& c, const node_name& node) {
  console::proof_line out;
  for (auto& h : c.holders)
    if (h.node == node) out.held.size() < console::max_held_shown ? out.held.push_back(h.resource) : void(++out.more);
  return out;
}

std::string at_stake(const console::cluster_status& c, const node_name& node, log_index boot) {
  auto found = std::find_if(c.proofs.begin(), c.proofs.end(), [&](auto& p) { return p.node == node && p.boot == boot; });
  auto there = found != c.proofs.end() ? *found : held_by(c, node);
  if (there.held.empty()) return "No resources are known to run on this node.\n";
  auto held = join_names(there.held);
  if (there.more > 0) held += fmt::format(" and {} more", there.more);
  return fmt::format(
      "{1} may still be running {0}.\n"
      "If you confirm, these resources start on other nodes immediately.\n"
      "If {1} is not really off, they run twice (split brain) and their data can be corrupted.\n",
      held, node.text);
}

} // namespace vouch_detail

std::string vouch_text(const console::cluster_status& c, const console::member_line& m, log_index boot) {
  auto& n = m.node.text;
  auto seen = m.since ? fmt::format(" since {}", date_text(*m.since)) : std::string();
  auto evidence = m.evidence.empty() ? std::string() : " (" + m.evidence + ")";
  return fmt::format(
      "Last known state of {}: {}{}{}.\n"
      "{}Confirm only if {} is powered off, or has rebooted and runs no cluster resources.\n"
      "No fence device verifies this.\n"
      "Type the node's name to confirm: ",
      n, last_state_text(m.here), seen, evidence, vouch_detail::at_stake(c, m.node, boot), n);
}

std::string word_for_half_text(const console::node_status& s, const node_name& target) {
  std::string others;
  for (const auto& n : s.unproved)
    if (n != target) others += (others.empty() ? "" : ", ") + n.text;
  return target.text + " is marked as fenced: you confirmed that it is off. The remaining nodes " +
         (others.empty() ? "can now regain quorum" : "have no quorum yet. Fence " + others +
             " too, or run the confirmation on this same node");
}

} // namespace troupe::cli
