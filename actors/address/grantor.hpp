// The voter's side of the lease protocol (docs/internals/safety-addresses.md). Pure.
//
// It must not be used before this daemon has joined and has applied its own join. Only then does the state contain
// every lapse of an earlier daemon.
#pragma once

#include "actors/address/plants.hpp"
#include "messages/address/lease.hpp"
#include "messages/types/time.hpp"

#include <map>
#include <optional>

namespace troupe::address {

using lease_table = std::map<node_name, lease_record>; // by holder

class grantor {
public:
  explicit grantor(node_name self, planted_bugs bugs = {})
    : self_(std::move(self))
    , bugs_(bugs) {}

  void follow(const lease_table& leases, log_index applied, instant now);
  void advance(log_index applied); // no lease has changed
  [[nodiscard]] lease_answer answer(const node_name& holder, const lease_request& request, instant now);

  // The lapses and withdrawals to submit. Each needs one call of decided() or not_submitted().
  [[nodiscard]] std::vector<lease_lapsed> due(instant now);
  void decided(const lease_lapsed& vote, log_index at);
  void not_submitted(const lease_lapsed& vote, instant now);

  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  struct open_vote {
    lease_lapsed what;
    std::optional<log_index> decided_at{}; // it ends when that entry is applied
    std::optional<instant> again_at{};
  };
  struct account { // of one holder
    std::optional<lease_record> lease;
    std::optional<instant> voter_since; // for this lease id
    instant granted_until{};
    std::optional<instant> postponed_to;
    std::optional<open_vote> vote;
    bool asked_again = false; // since our lapse
  };

  [[nodiscard]] bool has_lapsed(const account& a) const;
  [[nodiscard]] std::optional<instant> lapses_at(const account& a) const;
  [[nodiscard]] std::optional<lease_lapsed> next_vote(const node_name& holder, account& a, instant now) const;

  node_name self_;
  planted_bugs bugs_;
  log_index applied_;
  std::map<node_name, account> accounts_;
};

} // namespace troupe::address
