// Keeps the findings of this node in the log equal to those that it observes. Pure.
//
// It compares with the state, not with what it has sent. A restart and the loss of this node therefore need no rule of
// their own. It also removes the "trouble/..." attributes, in which imported data can have this node's findings.
#pragma once

#include "actors/cluster/changes.hpp"
#include "messages/findings/finding.hpp"

#include <map>
#include <set>

namespace troupe::attributes {

inline constexpr unsigned checks_to_report_peer = 3; // consecutive ones, within one session of both nodes

class finding_publisher {
public:
  explicit finding_publisher(node_name self = {})
    : self_(std::move(self)) {}

  void take(const cluster::state& whole);
  void take(const cluster::delta& news);

  // Replaces all findings of the source. A source that was never set is left as it is in the log.
  // For finding_source::links, each call is one check. Only online voters are reported.
  // A non-voter reports them only if it depends on a single voter.
  void set(command::finding_source source, std::vector<console::finding> findings);
  // Only the leader writes finding_source::cluster.
  void release(command::finding_source source) { observed_.erase(source); }

  // The next command, unless one is on its way. Call answered() for each.
  std::optional<command::body> next();
  // Unset: the command was not taken.
  // After that or a refusal, the next set() or change of membership tries again.
  void answered(std::optional<outcome> result);

private:
  void row(const cluster::row_change<cluster::attribute_key>& c);
  void row(const cluster::row_change<cluster::findings_key>& c);
  void row(const cluster::row_change<cluster::member_key>& c);
  void row(const cluster::row_change<cluster::charter_key>& c);

  [[nodiscard]] std::vector<console::finding> relevant(command::finding_source source) const;
  [[nodiscard]] command::attributes attribute_removals(command::finding_source source) const;
  [[nodiscard]] command::findings_changed record_changes(command::finding_source source) const;

  node_name self_;
  std::map<command::finding_source, std::vector<console::finding>> observed_;
  std::map<node_name, unsigned> failed_checks_; // by peer

  // From the state
  log_index index_{};
  std::set<node_name> voters_;
  std::map<node_name, session_id> online_;
  std::set<std::string> attributes_;
  std::map<command::finding_source, std::vector<command::published_finding>> records_;

  bool changed_ = false; // since next() found nothing to do
  bool waiting_ = false;
  bool paused_ = false;
  log_index lands_at_{}; // the last command is in the state from here on
};

} // namespace troupe::attributes
