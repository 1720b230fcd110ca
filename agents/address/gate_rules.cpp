#include "agents/address/gate_rules.hpp"

#include <fmt/format.h>

#include <vector>

namespace troupe::agents::address::gate_rules {

namespace {

// Writes one command to a line, so that an error message quotes only the command that failed.
struct table_script {
  std::string table; // with its family
  std::string text{};

  void add(std::string_view kind, std::string_view rest) { text += fmt::format("add {} {} {}\n", kind, table, rest); }
  void chain(std::string_view name, std::string_view hook, const std::vector<std::string>& statements) {
    add("chain",
        hook.empty() ? std::string(name) : fmt::format("{} {{ type filter hook {}; policy accept; }}", name, hook));
    for (const auto& each : statements) add("rule", fmt::format("{} {}", name, each));
  }
};

// `meta mark & 0` is the key 0 for every packet.
std::string pass_while_running(std::size_t timer) {
  return fmt::format("meta mark & 0 @{} meta mark & 0 @{} return", active_sets.at(timer), timer_sets.at(timer));
}

table_script begin_rules(const std::string& table) {
  table_script out{table, fmt::format("flush table {}\n", table)};
  // The third rule passes a packet that was between the first two when timer 0 became the active one.
  out.chain("lease", "", {pass_while_running(0), pass_while_running(1), pass_while_running(0), "drop"});
  return out;
}

void add_gate(table_script& script, std::string_view name, std::string_view field, bool is_v6) {
  script.chain(name, "", {fmt::format("{} @{} drop", field, closed_sets.at(is_v6)), "goto lease"});
}

std::string ip_rules(const std::string& table) {
  auto script = begin_rules("inet " + table);
  std::vector<std::string> checks;
  for (const bool is_v6 : {false, true}) {
    for (const auto* end : {"saddr", "daddr"}) {
      const auto field = fmt::format("{} {}", is_v6 ? "ip6" : "ip", end);
      const auto name = fmt::format("{}{}", end, is_v6 ? 6 : 4);
      add_gate(script, name, field, is_v6);
      // Traffic for an address that has left this machine is on its way to the new holder.
      checks.push_back(fmt::format("{} @{} fib {} type local jump {}", field, gated_sets.at(is_v6), end, name));
    }
  }
  script.chain("gates", "", checks);
  // Before connection tracking and DNAT, and after SNAT, which also restores the source of replies to DNAT.
  script.chain("prerouting", "prerouting priority -500", {"jump gates"});
  script.chain("postrouting", "postrouting priority 500", {"jump gates"});
  // A new IPv6 address answers solicitations slightly before its local route exists.
  script.chain("output", "output priority -500",
               {"jump gates", fmt::format("icmpv6 type nd-neighbor-advert ip6 saddr @{} jump saddr6", gated_sets[1])});
  return script.text;
}

// Requests for the address go unanswered because the replies are dropped. Nothing is dropped on input: the new holder's
// announcement is a request for the address too.
std::string arp_rules(const std::string& table) {
  auto script = begin_rules("arp " + table);
  add_gate(script, "saddr4", "arp saddr ip", false);
  script.chain("output", "output priority -500", {fmt::format("arp saddr ip @{} jump saddr4", gated_sets[0])});
  return script.text;
}

} // namespace

std::string sets(const std::string& table) {
  std::string out;
  for (const auto* family : {"inet", "arp"}) {
    table_script script{fmt::format("{} {}", family, table)};
    script.add("table", "");
    for (const auto& names : {gated_sets, closed_sets}) {
      script.add("set", fmt::format("{} {{ type ipv4_addr; }}", names[0]));
      script.add("set", fmt::format("{} {{ type ipv6_addr; }}", names[1]));
    }
    for (const auto* name : timer_sets) script.add("set", fmt::format("{} {{ type mark; flags timeout; }}", name));
    for (const auto* name : {active_sets[0], active_sets[1], boot_set})
      script.add("set", fmt::format("{} {{ type mark; }}", name));
    out += script.text;
  }
  return out;
}

std::string rules(const std::string& table) {
  return ip_rules(table) + arp_rules(table);
}

} // namespace troupe::agents::address::gate_rules
