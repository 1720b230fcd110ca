// A small cluster in a line, for tables of rules: the number of nodes, then what there is.
//
//   a b           resources           g[a b]      a group          c{a}         a clone
//   a:1,2         runs on n1 and n2   a:1=stop/1  its stop failed there; a:1=monitor/7/7@10000 rc, expected, interval
//   a:1=start/?   it is under way     a:1=migrate_to~2  with that other node      a*1.plan=7  of its last record there
//   a!1           its monitor failed  a#1=2@9     as often as that, last at 9    a~1=10   its promotion score there
//   a@1=10        location            b+a=-10     colocation; without a score: must
//   a>b a?b a>>b  order: mandatory, optional, one way; c>b=2 needs so many          a%monitor@10000=stop  on-fail; %%:
//   by default a.managed=0   of a resource       n1.standby  of a node    .fencing  of the cluster    &a  behind a is
//   one more node, `far`
// Behind a name ^ means promoted or to promote, _ unpromoted or to demote. Behind a location: ^ promoted, x exclusive
// discovery, n never.
#pragma once

#include "tools/pacemaker/transition/fixture.hpp"

#include <functional>
#include <iterator>
#include <map>
#include <sstream>

namespace troupe::pacemaker::fixture {

class cast : public small_cluster {
public:
  explicit cast(const std::string& line)
    : small_cluster(static_cast<std::size_t>(line[0] - '0')) {
    std::istringstream rest{line.substr(1)};
    for (std::string said; std::getline(rest, said, ';');)
      if (auto from = said.find_first_not_of(' '); from != std::string::npos) say(said.substr(from));
  }

private:
  template <class T>
  using fields = std::map<std::string, std::function<void(T&, int)>>;
  template <class T, class Owner, class Field>
  static std::function<void(T&, int)> set(Field Owner::* field) {
    return [field](T& to, int value) { to.*field = static_cast<Field>(value); };
  }

  static int value_of(const std::string& said) {
    // clang-format off
    static const std::map<std::string, int> words{{"", 1}, {"inf", score::limit}, {"-inf", -score::limit},
        {"stopped", int(role::stopped)}, {"minimal", int(placement::minimal)}, {"freeze", int(no_quorum::freeze)}, {"demote", int(no_quorum::demote)},
        {"quorum", int(requirement::quorum)}, {"fencing", int(requirement::fencing)}, {"pending",
        int(join_state::pending)}, {"down", int(join_state::down)}, {"utilization", int(placement::utilization)},
        {"stop", int(on_fail::stop)}, {"block", int(on_fail::block)}, {"restart", int(on_fail::restart)},
        {"restart_container", int(on_fail::restart_container)}, {"stop_unexpected",
        int(multiple_active::stop_unexpected)}};
    // clang-format on
    auto word = words.find(said);
    return word != words.end() ? word->second : std::stoi(said);
  }

  static void set_resource(resource& r, const std::string& name, int value) {
    if (name == "uses") return void(r.uses = {{0, value}});
    using R = resource;
#define FIELD(name)                                                                                                    \
  {                                                                                                                    \
    #name, set<R>(&R::name)                                                                                            \
  }
    // clang-format off
    static const fields<R> known{FIELD(target), FIELD(managed), FIELD(maintenance), FIELD(needs), FIELD(stickiness),
        FIELD(allow_migrate), FIELD(migration_threshold), FIELD(orphan), FIELD(fence_device), FIELD(unfences),
        FIELD(isolated_ok), FIELD(remote_connection), FIELD(members_together), FIELD(members_in_order), FIELD(unique),
        FIELD(interleave), FIELD(promotable), FIELD(notify), FIELD(clone_max), FIELD(on_multiple),
        FIELD(failure_timeout_ms), FIELD(reconnect_ms)};
    // clang-format on
    known.at(name)(r, value);
  }

  static void set_node(node& n, const std::string& name, int value) {
    if (name == "capacity") return void(n.capacity = {{0, value}});
    if (name == "id") return void(n.id = std::to_string(value));
    using R = node;
    static const fields<R> known{
        FIELD(standby),       FIELD(seen),           FIELD(expected_member),     FIELD(join),
        FIELD(in_membership), FIELD(process_online), FIELD(terminate_requested), FIELD(shutdown_requested),
        FIELD(unfenced)};
    known.at(name)(n, value);
  }

  static void set_option(options& o, const std::string& name, int value) {
    using R = options;
    static const fields<R> known{
        FIELD(fencing),   FIELD(watchdog),     FIELD(quorate),  FIELD(without_quorum), FIELD(stickiness),
        FIELD(symmetric), FIELD(maintenance),  FIELD(strategy), FIELD(startup_probes), FIELD(cancel_orphan_operations),
        FIELD(by),        FIELD(shutdown_lock)};
    known.at(name)(o, value);
  }

  static void set_record(history& h, const std::string& name, int value) {
    if (name == "shutdown_lock") return void(h.shutdown_lock = value);
    if (name == "other_agent") return void(h.other_agent = value != 0);
    using R = operation_record;
    static const fields<R> known{FIELD(call_id),     FIELD(last_change), FIELD(params),
                                 FIELD(coordinator), FIELD(plan),        FIELD(own_name)};
#undef FIELD
    known.at(name)(h.operations.back(), value);
  }

  struct named {
    resource_id what;
    char mark = 0; // ^ or _
    [[nodiscard]] role in_role() const {
      return mark == '^' ? role::promoted : mark ? role::unpromoted : role::unknown;
    }
    [[nodiscard]] task to_do() const { return mark == '^' ? task::promote : mark ? task::demote : task::start; }
  };
  named find(std::string name) {
    char mark = name.back() == '^' || name.back() == '_' ? name.back() : '\0';
    if (mark) name.pop_back();
    for (auto r : ids_of(in.resources))
      if (in.resources[r].name == name) return {r, mark};
    throw std::logic_error{"there is no " + name};
  }

  static task task_of(const std::string& name) {
    static const std::map<std::string, task> known{
        {"monitor", task::monitor},          {"start", task::start},   {"stop", task::stop},
        {"promote", task::promote},          {"demote", task::demote}, {"migrate_to", task::migrate_to},
        {"migrate_from", task::migrate_from}};
    return known.at(name);
  }

  void say(const std::string& said) {
    auto equals = std::min(said.find('='), said.size());
    auto left = said.substr(0, equals), right = equals < said.size() ? said.substr(equals + 1) : "";
    auto at = left.find_first_of("[{.:!#~@+>?%*&");
    auto name = left.substr(0, at), rest = at == std::string::npos ? "" : left.substr(at + 1);
    switch (at == std::string::npos ? ' ' : left[at]) {
    case ' ':
      for (auto& each : words(left)) primitive(each);
      break;
    case '[':
    case '{': {
      std::vector<resource_id> members;
      for (auto& each : words(rest.substr(0, rest.size() - 1))) members.push_back(find(each).what);
      left[at] == '[' ? group(name, members) : clone(name, members.front());
      break;
    }
    case '.':
      if (rest == "now")
        in.now = stamp{std::chrono::seconds{value_of(right)}};
      else if (name.empty())
        set_option(in.settings, rest, value_of(right));
      else if (name[0] == 'n' && rest == "lost")
        lose(number(name));
      else if (name[0] == 'n')
        set_node(in.nodes[node_id{number(name) - 1}], rest, value_of(right));
      else
        set_resource(in.resources[find(name).what], rest, value_of(right));
      break;
    case ':':
      for (char n : rest)
        if (n != ',') report_there(find(name).what, static_cast<std::size_t>(n - '0'), right);
      break;
    case '!': failed_monitor(find(name).what, number(left)); break;
    case '*':
      set_record(history_of(find(name).what, number(rest.substr(0, 1))), rest.substr(2), value_of(right));
      break;
    case '&':
      connect(find(rest).what).seen = true;
      in.reporting_order.push_back(in.resources[find(rest).what].connects);
      break;
    case '#': {
      auto last = std::min(right.find('@'), right.size());
      in.failures.push_back({.where = node_id{number(left) - 1},
                             .what = find(name).what,
                             .count = value_of(right.substr(0, last)),
                             .last = last < right.size() ? std::stoi(right.substr(last + 1)) : 0});
      break;
    }
    case '~':
      in.promotion_scores.push_back(
          {.where = node_id{number(left) - 1}, .what = find(name).what, .value = value_of(right)});
      break;
    case '@': {
      char mark = right.back();
      bool marked = mark == '^' || mark == 'x' || mark == 'n';
      if (marked) right.pop_back();
      locate(find(name).what, number(left), value_of(right), mark == '^' ? role::promoted : role::unknown);
      if (marked)
        in.locations.back().probes = mark == 'x'   ? discovery::exclusive
                                     : mark == 'n' ? discovery::never
                                                   : discovery::always;
      break;
    }
    case '+': {
      auto dependent = find(name), primary = find(rest);
      colocate(dependent.what, primary.what, right.empty() ? score::limit : value_of(right));
      in.colocations.back().origin = constraint_id{in.colocations.size() - 1};
      in.colocations.back().dependent_role = dependent.in_role();
      in.colocations.back().primary_role = primary.in_role();
      break;
    }
    case '%': {
      bool by_default = rest[0] == '%';
      if (by_default) rest.erase(0, 1);
      auto interval = rest.find('@');
      operation o{.name = rest.substr(0, interval), .by_default = by_default};
      o.what = task_of(o.name);
      if (interval != std::string::npos) o.interval_ms = std::stoi(rest.substr(interval + 1));
      if (!right.empty()) o.failure = static_cast<on_fail>(value_of(right));
      o.in_role = rest.back() == '^'   ? role::promoted
                  : rest.back() == '_' ? role::unpromoted
                  : rest.back() == 's' ? role::stopped
                                       : role::unknown;
      in.resources[find(name).what].operations.push_back(o);
      break;
    }
    default: {
      bool one_way = rest[0] == '>';
      auto first = find(name);
      order(first.what, find(rest.substr(one_way)).what,
            left[at] == '?' ? order_kind::optional : order_kind::mandatory);
      auto& o = in.orders.back();
      o.origin = constraint_id{in.orders.size() - 1};
      o.first_task = first.to_do();
      o.directed = one_way;
      o.symmetrical = !one_way;
      if (!right.empty()) o.minimum = static_cast<std::uint32_t>(number(right));
    }
    }
  }

  void report_there(resource_id r, std::size_t n, const std::string& said) { // "stop/1/0@10000"
    if (said.empty()) return running(r, n);
    auto at = said.find('@');
    std::istringstream parts{said.substr(0, at)};
    std::string what, rc = "0", expected = "0";
    std::getline(parts, what, '/') && std::getline(parts, rc, '/') && std::getline(parts, expected, '/');
    auto with = std::min(what.find('~'), what.size());
    bool under_way = rc == "?";
    report(r, n, task_of(what.substr(0, with)), under_way ? exit_code::unknown : std::stoi(rc), std::stoi(expected),
           at == std::string::npos ? 0 : std::stoi(said.substr(at + 1)));
    auto& op = last_record(r, n);
    if (under_way) op.call_id = -1, op.status = operation_status::pending;
    if (with == what.size()) return;
    op.migration_source = node_id{n - 1};
    op.migration_target = node_id{number(what) - 1};
    if (op.what == task::migrate_from) std::swap(op.migration_source, op.migration_target);
  }

  static std::vector<std::string> words(const std::string& line) {
    std::istringstream all{line};
    return {std::istream_iterator<std::string>{all}, {}};
  }
  static std::size_t number(const std::string& said) { return static_cast<std::size_t>(said.back() - '0'); }
};

} // namespace troupe::pacemaker::fixture
