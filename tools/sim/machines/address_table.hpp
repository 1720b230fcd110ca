// The addresses, gates and timers of one machine. They outlive the daemon and end with the boot.
//
// An address *is served* while it is present and has no gate, or a leased gate whose timer runs. That is reported as
// the start and the stop of its resource, so most judges need no rule for addresses.
//
// The timers follow the machine's clock. A pause that leaves the clock running therefore acts like a paused daemon:
// calls wait, and the address is served until its timer ends.
#pragma once

#include "agents/address/host.hpp"
#include "tools/sim/kernel.hpp"
#include "tools/sim/machines/address_book.hpp"

#include <deque>
#include <set>

namespace troupe::sim {

// Every named interface exists. This one gets the addresses that name none.
inline constexpr std::string_view default_interface = "eth0";
inline constexpr std::size_t max_address_calls = 10'000; // that wait, on one machine

[[nodiscard]] inline std::string interface_of(const config::virtual_ip& address) {
  return address.interface.empty() ? std::string(default_interface) : address.interface;
}

class address_table final : public agents::address::host {
public:
  address_table(kernel& k, machine_index machine, const address_book& book);

  void start_timer(duration length, done on_done) override;
  void set_gates(agents::address::gates all, std::vector<config::virtual_ip> places, bool swap_timers,
                 done on_done) override;
  void add(config::virtual_ip address, done on_done) override;
  void remove(config::virtual_ip address, done on_done) override;
  void announce(config::virtual_ip address) override;
  void inspect(agents::address::question what, std::function<void(result<agents::address::survey>)> on_found) override;
  void ask(std::vector<agents::address::neighbour_question> questions, duration wait,
           std::function<void(result<agents::address::neighbour_answers>)> on_answers) override;
  void watch(std::function<bool()> on_change) override;

  // --- for the world ---
  void connect(address_table& other); // each answers the other's ARP requests for the addresses that it serves
  void daemon_started() { has_daemon_ = true; }
  void finish_calls(); // the daemon exits by itself
  void daemon_ended(); // calls that still wait are lost
  void lose_power();
  void remove_all();    // as another program would
  void clock_changed(); // its rate, or it runs again

  [[nodiscard]] bool serves(const std::string& resource) const { return served_.contains(resource); }
  [[nodiscard]] bool has(const std::string& resource) const; // on an interface, served or not

private:
  struct present_address {
    config::virtual_ip address;
    address_book::entry of;
  };

  void enqueue(std::function<void()> call);
  void schedule_next_call();
  void run_first_call();
  [[nodiscard]] instant local_now() const;
  [[nodiscard]] bool passes(const std::string& ip) const;
  [[nodiscard]] agents::address::link_status link_of(const std::string& name) const;
  [[nodiscard]] std::string answer_to(const agents::address::neighbour_question& question) const;
  [[nodiscard]] bool answers_for(const agents::address::neighbour_question& question) const;
  void publish(truth_cause of_removals = truth_cause::other);
  void wake_at_end_of_timer();
  void tell_watchers();

  kernel& kernel_;
  machine_index machine_;
  const address_book& book_;
  random_source random_;
  std::vector<const address_table*> neighbours_;

  // Of the boot
  std::map<std::string, present_address> present_; // by IP address
  agents::address::gates gates_;
  std::optional<instant> active_ends_, spare_ends_; // by the machine's clock
  std::set<std::string> served_;                    // resources, as last published
  std::optional<instant> wakes_at_;                 // by the world's clock

  // Of the daemon
  bool has_daemon_ = false;
  std::deque<std::function<void()>> calls_;
  std::vector<std::function<bool()>> watchers_;
  std::set<std::string> without_carrier_; // as the watchers were last told
};

} // namespace troupe::sim
