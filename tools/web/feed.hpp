// One question to the daemon, which it answers again and again, and all pages that want to hear of it. So the daemon
// has one conversation for each thing that anybody looks at, however many look.
#pragma once

#include "tools/client/conversation.hpp"
#include "tools/web/told.hpp"
#include "tools/web/viewer.hpp"

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace troupe::web {

// About the cluster or its nodes; about one resource or node; for the IPs of the addresses; for older events.
using question = std::variant<console::watch, console::ask_why, console::ask_config, console::ask_history>;

class feed {
public:
  explicit feed(question what)
    : what_(std::move(what)) {}

  [[nodiscard]] const question& what() const { return what_; }
  [[nodiscard]] int fd() const { return talk_.fd(); }
  [[nodiscard]] int patience(int otherwise) const { return talk_.patience(otherwise); }
  [[nodiscard]] const screens::known& known() const { return known_; }
  [[nodiscard]] bool has_viewers() const { return !viewers_.empty(); }

  void add(const std::shared_ptr<viewer>& v); // who is told at once what is known
  void remove(const std::shared_ptr<viewer>& v) { std::erase(viewers_, v); }

  // Opens the conversation where it is closed. A question that is no watch is asked again when `cluster` has
  // changed. False: the daemon cannot be reached, and is to be asked again later.
  bool ask(const std::string& socket, const screens::known& cluster);
  void read(); // what has come

private:
  void hear(const console::answer& a);
  void hear_cluster(const console::answer& a);
  void hear_history(const console::answer& a);
  void hear_explanation(const console::answer& a);
  void hear_configuration(const console::answer& a);
  void tell_facts();
  void tell_cluster();
  [[nodiscard]] std::string age_event() const;
  [[nodiscard]] std::string basis_in(const console::node_status& s) const;
  void tell(const std::string& event);
  void tell_if_new(std::string event, std::string& last);
  [[nodiscard]] bool is_of_cluster() const;

  question what_;
  cli::conversation talk_;
  screens::known known_;
  std::vector<std::shared_ptr<viewer>> viewers_;
  std::string now_, failovers_, actions_; // events that were told last, and that who comes later is told first
  std::optional<std::string> explained_;  // the basis of the last question
  std::optional<std::vector<cli::problem>> problems_; // of the cluster; they label the fence devices
  instant confirmed_{};                               // when the daemon was last heard
  bool begins_anew_ = false;                          // the next answer is the first of its conversation
  std::string definition_;                            // of the explained subject
  bool needs_definition_ = false;                     // an explanation has come, and the definition is asked for next
  bool rests_ = false;
};

} // namespace troupe::web
