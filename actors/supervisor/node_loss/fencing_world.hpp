// For tests: the fence devices of several nodes in virtual time. Each path from a node to a device has a fixed quality.
#pragma once

#include "actors/fencing/orders.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <map>
#include <set>

namespace troupe::fencing::test {

using namespace std::chrono_literals;

enum class path : std::uint8_t { fast, slow, refusing, silent };
inline constexpr duration fast_call = 200ms;
inline constexpr duration slow_call = 12s;

class world {
public:
  using device_key = std::pair<node_name, device_name>; // as one node sees it

  // What a device tells the cores of its node.
  std::function<void(const device_key&, const job_over&)> on_over;
  std::function<void(const device_key&, const job_silent&)> on_silent;

  instant now{1h};
  std::set<node_name> powered_off;
  std::size_t offs_on_dead_paths = 0;
  std::map<device_key, instant> first_off;
  std::map<path, duration> call_time{{path::fast, fast_call}, {path::slow, slow_call}};

  // With `checked`, the device has passed a check over a fast path.
  void add(const node_name& node, const config::fence_device& d, path quality, bool checked) {
    const device_key key{node, d.name};
    auto& added =
        devices_.emplace(key, device{{d, {{"/agents"}}, checked ? now : now + check_every, node}}).first->second;
    for (const auto& target : d.targets) carry_out(key, added.work.set_online(now, target, true, now));
    run_until(now + 1s, [] { return false; });
    added.quality = quality;
  }

  void order(const node_name& node, const orders::order& o) {
    send({node, o.device}, [this, o](device_work& work) { return work.take(now, o.what); });
  }
  void withdraw(const node_name& node, const orders::withdraw& w) {
    send({node, w.device}, [this, w](device_work& work) { return work.withdraw(now, w.attempt); });
  }
  void at(instant when, std::function<void()> step) { events_.emplace(std::max(when, now), std::move(step)); }

  void run_until(instant end, const std::function<bool()>& is_done) {
    while (!is_done() && !events_.empty() && events_.begin()->first <= end) {
      auto next = events_.extract(events_.begin());
      now = next.key();
      next.mapped()();
    }
  }

private:
  struct device {
    device_work work;
    path quality = path::fast;
    std::map<std::string, std::uint64_t> calls{}; // in progress, by scope
    std::optional<instant> alarm{};
  };

  void send(const device_key& key, std::function<device_work::outputs(device_work&)> message) {
    at(now, [this, key, message = std::move(message)] { carry_out(key, message(devices_.at(key).work)); });
  }

  void carry_out(const device_key& key, const device_work::outputs& all) {
    if (powered_off.contains(key.first)) return;
    for (const auto& each : all) {
      if (const auto* call = std::get_if<device_work::start_call>(&each)) start(key, *call);
      if (const auto* end = std::get_if<device_work::end_call>(&each))
        at(now, [this, key, scope = end->scope] { answer(key, scope, agents::exited{143, false, "", ""}); });
      if (const auto* over = std::get_if<job_over>(&each)) on_over(key, *over);
      if (const auto* silent = std::get_if<job_silent>(&each)) on_silent(key, *silent);
    }
    auto& d = devices_.at(key);
    const auto due = d.work.next_deadline();
    if (due && std::exchange(d.alarm, due) != due)
      at(*due, [this, key] {
        devices_.at(key).alarm.reset();
        carry_out(key, devices_.at(key).work.tick(now));
      });
  }

  void answer(const device_key& key, const std::string& scope, const agents::outcome& how) {
    auto& d = devices_.at(key);
    if (auto call = d.calls.extract(scope)) carry_out(key, d.work.answered(now, call.mapped(), how));
  }

  static std::string argument(const agents::command& call, const std::string& name) {
    const auto found = call.input.find(name + "=");
    if (found == std::string::npos) return {};
    const auto from = found + name.size() + 1;
    return call.input.substr(from, call.input.find('\n', from) - from);
  }

  // An `off` lands halfway through its call, even if its caller has lost power.
  void start(const device_key& key, const device_work::start_call& call) {
    auto& d = devices_.at(key);
    d.calls[call.scope] = call.number;
    const auto action = argument(call.what, "action");
    const node_name target{argument(call.what, "nodename")};
    const auto reply = [&](duration after, const agents::exited& how) {
      at(now + after, [this, key, scope = call.scope, how] { answer(key, scope, how); });
    };
    if (action == "metadata") return reply(0s, {0, false, "<resource-agent name=\"x\"></resource-agent>", ""});
    if (action == "off") first_off.try_emplace(key, now);
    const bool is_dead = d.quality == path::refusing || d.quality == path::silent;
    if (is_dead && action == "off") ++offs_on_dead_paths;
    if (d.quality == path::refusing) return reply(fast_call, {1, false, "", "Unable to connect\n"});
    if (d.quality == path::silent) return reply(call.what.timeout, {143, true, "", ""});
    const auto takes = call_time.at(d.quality);
    if (action == "off") at(now + takes / 2, [this, target] { powered_off.insert(target); });
    if (action != "status") return reply(takes, {0, false, "", ""});
    const bool off = powered_off.contains(target);
    reply(takes, {off ? 2 : 0, false, off ? "Status: OFF\n" : "Status: ON\n", ""});
  }

  std::map<device_key, device> devices_;
  std::multimap<instant, std::function<void()>> events_;
};

} // namespace troupe::fencing::test
