// The applicant's side of the protocol (protocol.hpp). Pure: the caller sends, receives and keeps time.
#pragma once

#include "transport/effects.hpp"
#include "transport/enrollment/token.hpp"

#include <deque>

namespace troupe::transport::enrollment {

class client {
public:
  static constexpr duration retry_interval = std::chrono::milliseconds(400);
  static constexpr std::size_t max_open_requests = 64;

  client(join_token token, applicant who, identity node, fill_random random);

  // A request to the next contact. Call it once per retry_interval until finished().
  send_datagram next_request();
  // May return a request to send at once. Invalid datagrams are ignored.
  std::optional<send_datagram> on_datagram(byte_view data);

  [[nodiscard]] const std::optional<reply>& last_reply() const { return last_reply_; }
  [[nodiscard]] bool finished() const { return last_reply_ && last_reply_->result != verdict::retry; }
  // False only if no request can have changed the cluster.
  [[nodiscard]] bool may_be_admitted() const;

private:
  struct open_request {
    request_id id{};
    std::size_t contact = 0;
    bool has_cookie = false;
  };
  send_datagram request_to(std::size_t to, const std::optional<transport::cookie>& proof);

  join_token token_;
  identity token_key_;
  applicant who_;
  identity node_;
  fill_random random_;
  std::size_t round_ = 0;
  std::deque<open_request> open_;
  std::size_t undecided_ = 0; // requests with a cookie that were not refused
  std::optional<reply> last_reply_;
};

} // namespace troupe::transport::enrollment
