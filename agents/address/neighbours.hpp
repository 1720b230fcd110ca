// Asks the network who has an IP address: host::ask(). The other machine's kernel answers, so its daemon need not run.
//
// Answers wait in the sockets until a round ends. They therefore wake nobody, and a flood costs a bounded time.
#pragma once

#include "agents/address/frames.hpp"

#include <list>

namespace troupe::agents::address {

inline constexpr std::size_t max_neighbour_rounds = 64;      // at a time
inline constexpr std::size_t max_neighbour_questions = 1024; // of one round

class neighbours {
public:
  using callback = std::function<void(result<neighbour_answers>)>;

  explicit neighbours(interfaces& links)
    : interfaces_(links) {}

  void ask(const std::vector<neighbour_question>& questions, instant until, callback on_answers);
  void end_rounds(instant now);
  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  using target = std::pair<std::uint32_t, ip_address>; // the index of the interface, and the address
  struct open_question {
    target of{}; // index 0: it could not be asked
    bool is_known = false;
    frames::octets answer{};
  };
  struct round {
    std::vector<open_question> questions;
    instant until;
    callback on_answers;
  };

  result<void> open(bool is_v6);
  result<open_question> send(const neighbour_question& question, const assigned_addresses& all);
  void request_v4(const link& on, const ip_address& ip, bool is_known, const assigned_addresses& all);
  void solicit_v6(const link& on, const ip_address& ip);
  void read_answers();
  bool read_reply();
  bool read_advertisement();
  void take(const target& of, bytes mac);
  bool is_own(bytes mac);

  interfaces& interfaces_;
  descriptor arp_, icmp6_;
  std::list<round> rounds_;
  std::map<target, frames::octets> owners_; // that have answered the last question
};

// Lower case, with colons.
[[nodiscard]] std::string mac_text(bytes mac);

} // namespace troupe::agents::address
