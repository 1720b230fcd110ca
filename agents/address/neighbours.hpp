// Asks the network who has an IP address: host::ask(). The other machine's kernel answers, so its daemon need not run.
//
// Replies wait in the sockets until a step of a round ends. They therefore wake nobody, and a flood costs a bounded
// time.
#pragma once

#include "agents/address/neighbour_inquiry.hpp"

#include <list>
#include <memory>

namespace troupe::agents::address {

inline constexpr std::size_t max_neighbour_rounds = 64;      // at a time
inline constexpr std::size_t max_neighbour_questions = 1024; // of one round

class neighbours {
public:
  using callback = std::function<void(result<neighbour_answers>)>;

  explicit neighbours(interfaces& links)
    : interfaces_(links) {}

  void ask(const std::vector<neighbour_question>& questions, duration wait, callback on_answers);
  void advance(); // ends the steps that are due
  void end_all_rounds();
  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  struct open_question {
    link on{};
    ip_address sender{}; // of ARP requests
    bool is_for_peer = false;
    std::unique_ptr<inquiry> state{}; // none: it could not be asked
  };
  struct round {
    std::vector<open_question> questions;
    duration wait; // of each step
    callback on_answers;
    instant step_ends{};
  };

  result<void> open(bool is_v6);
  result<open_question> prepare(const neighbour_question& question, const assigned_addresses& all);
  ip_address sender_for(const link& on, const ip_address& ip, bool is_peer, const assigned_addresses& all);
  bool begin_step(round& of);
  void send(const open_question& question, const neighbour_request& request);
  void solicit(const link& on, const ip_address& ip);
  void read_replies();
  bool read_arp_reply();
  bool read_advertisement();
  void take(std::uint32_t link_index, const neighbour_reply& reply);
  bool is_own(const frames::octets& mac);

  interfaces& interfaces_;
  descriptor arp_, icmp6_;
  std::list<round> rounds_;
  std::map<std::uint32_t, neighbour_memory> memory_; // by the index of the interface
  instant memory_ends_{};
  std::optional<std::vector<link>> own_links_; // read at most once for a batch of replies
};

// Lower case, with colons.
[[nodiscard]] std::string mac_text(bytes mac);

} // namespace troupe::agents::address
