// Before it a judge is told a short story: the log is the kernel's own (actors/cluster/testing/script.hpp), the truth
// is told by hand.
#pragma once

#include "actors/cluster/testing/script.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

namespace troupe::sim::judges_test {

using namespace std::chrono_literals;
using command::act_end;
inline constexpr machine_index n1{0}, n2{1}, n3{2};

struct court {
  explicit court(std::unique_ptr<observer> one, config::cluster c = cluster::test::three_nodes())
    : judge(std::move(one))
    , log(std::move(c)) {
    scenario s;
    s.machines = machine_names(3);
    judge->begins(s);
    for (auto m : {n1, n2, n3}) truth(truth_kind::power_on, m), truth(truth_kind::daemon_up, m);
    for (auto name : {"n1", "n2", "n3"}) join(name);
    for (auto name : {"n1", "n2", "n3"}) {
      for (auto resource : {"db", "redis"}) {
        log.probe(name, resource);
        tell(command::report{node_name{name}, log.session(name), log.node(name).reports, {}});
      }
    }
    now += 60s;
  }

  // The last command of the log is applied somewhere.
  void tell(command::body what = command::tick{}, const char* by = "n1") {
    command::command c;
    c.from.by.node = node_name{by};
    c.what = std::move(what);
    judge->applied(now, n1, {{}, log.last.answer.index, {}, {}, log.last.answer.refused, &c, &log.s});
  }
  void join(const char* name, unsigned boot = 1) {
    command::node_joined c{node_name{name}, machine_id{cluster::test::mark(unsigned(name[1]))},
                           boot_id{cluster::test::mark(boot)}, log.session(name), 1};
    log.join(name, boot);
    tell(c);
  }
  void lose(const char* name) {
    log.lose(name);
    tell(command::node_lost{node_name{name}, log.session(name), "silent"});
  }
  std::string act(config::action action, const char* resource, const char* name) {
    log.act(action, resource, name);
    tell(command::act{log.cell(resource, name), action, log.session(name), {}});
    return std::to_string(log.last.answer.index.value);
  }
  void done(const char* resource, const char* name, act_end end = act_end::ok) {
    command::report r{node_name{name}, log.session(name), log.node(name).reports + 1, {}};
    r.items = {command::act_done{resource_name{resource}, 0, log.open_act(resource, name), end, 0, {}}};
    log.done(resource, name, end);
    tell(r);
  }
  void truth(truth_kind kind, machine_index m, std::string slice = {}, truth_detail detail = {}) {
    judge->see({now, kind, m, 1, std::move(slice), std::move(detail.text), detail.cause});
  }
  void begins(machine_index m, const char* slice, const std::string& scope, const char* action) {
    judge->operation({now, m, 1, slice, scope, action, {}, {}, {}});
  }
  void ends(machine_index m, const char* slice, const std::string& scope, const char* action) {
    judge->operation({now, m, 1, slice, scope, action, {}, 0, {}});
  }
  void logged(env::log_kind kind, machine_index m, std::string_view instance = {}) {
    judge->logged({now, m, env::log_level::info, "test", "(text)", {kind, instance}});
  }
  void start(const char* resource, machine_index m) {
    auto name = name_of(m).text;
    auto scope = act(config::action::start, resource, name.c_str());
    begins(m, resource, scope, "start");
    truth(truth_kind::service_started, m, resource);
    ends(m, resource, scope, "start");
    done(resource, name.c_str());
  }
  void stop(const char* resource, machine_index m) {
    auto name = name_of(m).text;
    auto scope = act(config::action::stop, resource, name.c_str());
    begins(m, resource, scope, "stop");
    truth(truth_kind::service_stopped, m, resource, "stop");
    ends(m, resource, scope, "stop");
    done(resource, name.c_str());
  }
  std::string verdict() const {
    std::string all;
    for (auto& v : judge->found()) all += (all.empty() ? "" : "; ") + v.invariant + " " + v.text;
    return all;
  }

  std::unique_ptr<observer> judge;
  cluster::test::script log;
  instant now{1s};
};

// What the log says, a while later: nothing has happened.
inline void pass(court& c, duration time) {
  for (auto end = c.now + time; c.now < end;) {
    c.now += std::min<duration>(1s, end - c.now);
    c.log.say(command::tick{});
    c.tell(command::tick{});
  }
}

// As if the kernel had let it pass.
inline void let_pass(court& c, command::body what, std::optional<std::string> user = {}) {
  c.log.say(command::tick{});
  command::command said;
  said.what = std::move(what);
  said.from.by.user = std::move(user);
  c.judge->applied(c.now, n1, {{}, c.log.last.answer.index, {}, {}, refusal::none, &said, &c.log.s});
}

} // namespace troupe::sim::judges_test
