// A daemon with fixed answers, for tests of whole calls.
#pragma once

#include "messages/level.hpp"
#include "tools/agent_commands/dispatch.hpp"

#include <doctest/doctest.h>

#include <iterator>
#include <sstream>

namespace troupe::agent_commands {

struct fake_cluster {
  struct call_result {
    int code;
    std::string out, err;
  };

  fake_cluster() {
    status.node = status.replica.leader = node_name{"n1"};
    status.cluster.emplace().level = known_level;
    for (const auto* name : {"n1", "n2", "n3"}) {
      configuration.nodes.emplace_back().name = node_name{name};
      status.cluster->members.push_back({.node = node_name{name}, .here = console::presence::joined});
    }
  }

  config::resource& add(const std::string& name, const std::string& node = {},
                        config::role role = config::role::started) {
    auto& r = configuration.resources.emplace_back();
    r.name = resource_name{name};
    r.agent = {"ocf", "heartbeat", "Dummy"};
    r.target = role;
    if (role == config::role::promoted) r.promotable.emplace();
    if (!node.empty()) status.cluster->holders.push_back({r.name, 0, node_name{node}, console::phase::running, role});
    return r;
  }

  console::answer answer(const console::request& r) {
    ++requests;
    asked.push_back(r);
    if (std::holds_alternative<console::ask_status>(r)) return status;
    if (std::holds_alternative<console::ask_config>(r))
      return console::config_answer{{}, configuration, console::event{}};
    if (std::holds_alternative<console::ask_attributes>(r)) return attributes;
    if (std::holds_alternative<console::ask_attribute>(r)) return console::attribute_value{};
    if (std::holds_alternative<console::ask_history>(r)) return history;
    changes.push_back(r);
    if (std::holds_alternative<console::note_attribute>(r)) return console::noted{};
    return console::ordered{};
  }

  session connect() {
    return {[this](const console::request& r) { return answer(r); }, [this] { return now; }, caller};
  }

  call_result run(const std::string& line) {
    std::istringstream in(line);
    std::string name;
    in >> name;
    auto s = connect();
    int code = run_command(name, word_list(std::istream_iterator<std::string>(in), {}), s);
    return {code, s.out, s.err};
  }

  // The output of a call that must succeed.
  std::string out(const std::string& line) {
    auto done = run(line);
    CHECK_MESSAGE(done.code == ok, line, ": ", done.err);
    return done.out;
  }

  surroundings caller{"n1", ""};
  stamp now{std::chrono::seconds{1000}};
  console::node_status status;
  config::cluster configuration;
  console::attribute_list attributes;
  console::event_list history;
  std::vector<console::request> asked, changes;
  int requests = 0;
};

} // namespace troupe::agent_commands
