// I6, judged when a service starts in truth, by an act that the cluster granted at some moment before. So what has to
// be up is judged as of then. What stopped by itself, with its machine, or because its node was alone, counts as up
// until the log says that it is gone: nobody could know. A constraint counts when it was in force for a while, because
// an act that is on its way does not know a newer one.
//
// A promotion that something comes after is judged as a service of its own: it is up while the instance is promoted.
// Stops are judged when they are granted: whoever comes after is gone by then, in truth. What a node stops by itself,
// because it is alone, is judged when it begins. A stop order holds through inactive resources, and for a dependent that
// was removed from the configuration.
#include "actors/cluster/holdings.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/last_read.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

namespace troupe::sim {

namespace {

// A start takes so long from its grant to its effect, at most: an agent's own limit and a loaded network.
constexpr duration longest_start = std::chrono::seconds{100};
constexpr duration directive_lingers = std::chrono::seconds{1}; // for a leader who has not seen its end
// What is up while an instance is promoted.
std::string promotion_of(const std::string& slice) {
  return slice + " promoted";
}

class order_observer final : public log_observer {
public:
  void operation(const operation_event& op) override {
    if (op.began() && op.action == "start") starting_[{op.slice, op.machine}] = op.scope;
    if (op.scope.starts_with("alone-")) judge_alone(op);
    // An orderly stop: by an act, well done.
    bool number = !op.scope.empty() && op.scope.find_first_not_of("0123456789") == std::string::npos;
    if (!op.began() && number && op.action == "stop" && *op.status == 0)
      state_of(op.slice, op.machine) = state_of(promotion_of(op.slice), op.machine) = up::no;
    if (!op.began() && number && op.action == "demote" && *op.status == 0)
      state_of(promotion_of(op.slice), op.machine) = up::no;
  }

  void logged(const log_line& line) override {
    read_.logged(line);
    // Its agent is missing: nothing began.
    if (line.signal.kind == env::log_kind::self_stop_failed)
      tried_.insert({std::string(line.signal.instance), line.machine});
  }

  void see(const truth_event& event) override {
    read_.see(event);
    if (event.kind == truth_kind::power_off) // what starts there from now on has no act yet
      std::erase_if(starting_, [&](auto& s) { return s.first.second == event.machine; });
    if (event.kind == truth_kind::service_stopped) {
      auto& now = state_of(event.slice, event.machine);
      if (now == up::yes) now = up::ended_by_itself; // an orderly stop says so when it ends
      auto& promotion = state_of(promotion_of(event.slice), event.machine);
      if (promotion == up::yes) promotion = up::ended_by_itself;
    }
    if (event.kind == truth_kind::promoted) state_of(promotion_of(event.slice), event.machine) = up::yes;
    if (event.kind == truth_kind::demoted)
      state_of(promotion_of(event.slice), event.machine) =
          event.cause == truth_cause::by_itself ? up::ended_by_itself : up::no;
    if (event.kind != truth_kind::service_started) return;
    if (event.cause == truth_cause::system_start) // its node may not have looked yet, and cannot wait for it then
      tried_.insert({event.slice, event.machine});
    else
      tried_.erase({event.slice, event.machine});
    if (event.cause != truth_cause::system_start) // else no act has a part in it, not even the last one there
      judge(event);
    state_of(event.slice, event.machine) = up::yes;
  }

private:
  enum class up : std::uint8_t { no, yes, ended_by_itself };
  using place = std::pair<std::string, machine_index>;

  up& state_of(const std::string& slice, machine_index m) { return up_[{slice, m}]; }

  void reached(machine_index who, log_index index) override { read_.reached(who, index); }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    for (auto& [subject, last] : maintenance_) // commands that were refused are no facts
      if (last == last_fact_) last = log_index{newest().value - 1};
    last_fact_ = newest();
    read_.fact(newest(), what);
    if (configured_since() == at && configuration()) constrain(at, *configuration());
    for (auto& subject : hands_off_subjects(after)) {
      maintenance_[subject] = newest();
      maintained_at_[subject] = at;
    }
    auto* a = std::get_if<command::act>(&what.what);
    if (a && (a->action == config::action::stop || a->action == config::action::demote)) judge_end(at, *a, after);
    if (a && a->action == config::action::start) {
      std::erase_if(granted_, [&](auto& g) { return g.second.at + longest_start < at; });
      place where{a->at.resource.text, machine_of(a->at.node)};
      granted_[newest()] = {at, missing_for(where.first, where.second, at), held_apart(where, after)};
      last_grant_[where] = newest();
      if (is_address(*configuration(), where.first)) starting_[where] = std::to_string(newest().value);
    }
    follow_addresses(after);
    // What the log says is not up any more.
    if (auto* r = std::get_if<command::report>(&what.what))
      for (auto& item : r->items)
        if (auto* p = std::get_if<command::probed>(&item)) probed(*p, machine_of(r->node));
    for (auto& [key, m] : after.all<cluster::member_key>())
      if (std::holds_alternative<cluster::down>(m.value.here)) all_known_gone(machine_of(key.node));
    if (auto* j = std::get_if<command::node_joined>(&what.what)) {
      auto* m = after.find(cluster::member_key{j->node});
      if (m && m->value.boot == newest()) all_known_gone(machine_of(j->node)); // a new boot
    }
  }
  // An agent in trouble may say that it runs, or is promoted, where nothing is: nobody can know better.
  void probed(const command::probed& p, machine_index m) {
    using command::finding;
    if (p.found == finding::not_held) return known_gone(p.resource.text, m);
    if (auto& now = state_of(p.resource.text, m); now == up::no) now = up::ended_by_itself;
    if (auto& now = state_of(promotion_of(p.resource.text), m); now == up::no && p.found == finding::promoted)
      now = up::ended_by_itself;
  }
  // No process tells of the stop of an address, and its gate may close at any time. One that is not served counts as up
  // for as long as the log has it running.
  void follow_addresses(const cluster::state& s) {
    for (const auto& r : configuration()->resources) {
      if (!config::is_address(r)) continue;
      for (const auto& n : configuration()->nodes) {
        const auto m = machine_of(n.name);
        if (auto& now = state_of(r.name.text, m); now != up::yes)
          now = is_known(r.name.text, m, s) ? up::ended_by_itself : up::no;
      }
    }
  }

  void known_gone(const std::string& slice, machine_index m) {
    for (auto& each : {slice, promotion_of(slice)})
      if (auto& now = state_of(each, m); now == up::ended_by_itself) now = up::no;
  }
  void all_known_gone(machine_index m) {
    for (auto& [where, now] : up_)
      if (where.second == m && now == up::ended_by_itself) now = up::no;
  }

  // Whoever could not be stopped is waited for no longer.
  void judge_alone(const operation_event& op) {
    if (!op.began()) return void(tried_.insert({op.slice, op.machine}));
    if (op.action != "stop") return;
    auto is_inactive = [&](const std::string& between, bool) { return state_of(between, op.machine) != up::yes; };
    for (auto& [o, by] : stop_orders(op.slice, op.at, is_inactive))
      if (state_of(o.then, op.machine) == up::yes && !tried_.contains({o.then, op.machine}) &&
          !in_circle(o.then, o.first) && !maintained(o.then, op.machine) && read_.knew(op.machine, by) &&
          read_.knew(op.machine, last_grant_[{o.then, op.machine}])) // not so, after its journal was lost
        report(op.at, "I6",
               fmt::format("n{} is alone and stops {} while {} runs there", op.machine.value + 1, op.slice, o.then));
  }
  // It goes on there, whatever becomes of what it needs.
  [[nodiscard]] bool maintained(const std::string& slice, machine_index on) const {
    auto* group = group_of(*configuration(), slice);
    auto stands = [&](const std::string& of) {
      auto last = maintenance_.find(of);
      return last != maintenance_.end() && (last->second == last_fact_ || !read_.knew(on, last->second.next()));
    };
    return cluster::in_maintenance(stands, resource_name{slice}, name_of(on), group ? group->name.text : std::string{});
  }
  // Orders of what is in a circle bind nobody.
  [[nodiscard]] bool in_circle(const std::string& from, const std::string& to) const {
    std::set<std::string> seen{from};
    std::vector<std::string> left{from};
    while (!left.empty()) {
      auto at = left.back();
      left.pop_back();
      for (auto& [o, since] : order_)
        if (o.first == at && seen.insert(o.then).second) left.push_back(o.then);
    }
    return seen.contains(to);
  }

  // Every constraint with the time since when it has been in force.
  struct before {
    std::string first, then;
    bool same_node = false;
    bool both_ways = true; // the first one stops last
    bool beside = false;   // the second one must be with the first: one on another node is not its own
    auto operator<=>(const before&) const = default;
  };
  template <class Key>
  using in_force_since = std::map<Key, instant>;

  template <class Key, class Since>
  static void keep(std::map<Key, Since>& known, const std::set<Key>& now, Since at) {
    std::erase_if(known, [&](auto& k) { return !now.contains(k.first); });
    for (auto& k : now) known.try_emplace(k, at);
  }

  void constrain(instant at, const config::cluster& c) {
    std::set<before> order;
    std::set<std::pair<std::string, std::string>> apart;
    std::set<std::pair<std::string, node_name>> never;
    auto pairs = [&](const std::string& a, const std::string& b, auto each) {
      for (auto& x : members_of(c, a))
        for (auto& y : members_of(c, b)) each(x, y);
    };
    for (auto& g : c.groups)
      for (std::size_t i = 1; !g.numbered && i < g.members.size(); ++i)
        order.insert({g.members[i - 1].text, g.members[i].text, true, true});
    for (auto& o : c.orders) {
      using config::action;
      bool promotion = o.first_action == action::promote;
      bool judged = (promotion || o.first_action == action::start) && o.then_action == action::start;
      if (o.kind == config::order_kind::mandatory && judged && o.or_first.empty())
        pairs(o.first, o.then, [&](auto& x, auto& y) {
          // Any instance of a numbered clone is enough, and only some members of a group may be promotable.
          if (configured_resource(c, x)->numbered || (promotion && most_promoted(c, x) == 0)) return;
          order.insert({promotion ? promotion_of(x) : x, y, false, o.symmetrical, must_be_with(c, y, x)});
        });
    }
    for (auto& k : c.colocations)
      if (k.weight.must_not() && !k.what_role && !k.with_role)
        pairs(k.what, k.with, [&](auto& x, auto& y) { apart.insert({x, y}), apart.insert({y, x}); });
    for (auto& l : c.locations)
      if (l.weight.must_not() && !l.promoted)
        for (auto& x : members_of(c, l.what)) never.insert({x, l.node});
    keep_orders_of_removed(c);
    keep(order_, order, at);
    keep(ordered_by_, order, newest());
    keep(apart_, apart, at);
    keep(never_, never, at);
  }

  static bool is_configured(const config::cluster& c, const std::string& slice) {
    return std::ranges::count(c.resources, resource_name{slice}, &config::resource::name) > 0;
  }
  // They end when the dependent is configured again.
  void keep_orders_of_removed(const config::cluster& c) {
    for (auto& [o, since] : order_) of_removed_.insert_or_assign(o, removed_order{since, ordered_by_.at(o)});
    std::erase_if(of_removed_, [&](auto& each) { return is_configured(c, each.first.then); });
  }

  // The orders after `first` that its stop has to heed, each with the command that brought it.
  [[nodiscard]] std::vector<std::pair<before, log_index>> stop_orders(const std::string& first, instant at) const {
    std::vector<std::pair<before, log_index>> out;
    for (auto& [o, since] : order_)
      if (o.first == first && o.both_ways && in_force(since, at)) out.emplace_back(o, ordered_by_.at(o));
    for (auto& [o, was] : of_removed_)
      if (o.first == first && o.both_ways && in_force(was.since, at)) out.emplace_back(o, was.by);
    return out;
  }

  // The same, with an order from `first` to each dependent behind resources for which `is_inactive` holds.
  template <class Inactive>
  [[nodiscard]] std::vector<std::pair<before, log_index>> stop_orders(const std::string& first, instant at,
                                                                      Inactive is_inactive) const {
    auto all = stop_orders(first, at);
    for (std::size_t i = 0; i < all.size(); ++i) {
      const auto [to, by] = all[i];
      for (auto& [next, next_by] : stop_orders(to.then, at)) {
        const bool local = (to.same_node || to.beside) && (next.same_node || next.beside);
        const bool same_node = to.same_node && next.same_node;
        const before joined{first, next.then, same_node, true, local && !same_node};
        if (is_inactive(to.then, local) && std::ranges::none_of(all, [&](auto& o) { return o.first == joined; }))
          all.emplace_back(joined, std::max(by, next_by));
      }
    }
    return all;
  }

  // The log has no instance of it on the machine, or on any, and expects no probe to find one.
  static bool is_absent(const std::string& slice, std::optional<machine_index> on, const cluster::state& s) {
    const resource_name name{slice};
    auto is_held = [&](auto& h) { return h.first.resource == name && (!on || h.first.node == name_of(*on)); };
    auto is_sought = [&](auto& i) { return std::ranges::count(i.second.value.pending, name) > 0; };
    return std::ranges::none_of(s.all<cluster::holder_key>(), is_held) &&
           std::ranges::none_of(s.all<cluster::inventory_key>(), is_sought);
  }

  static bool must_be_with(const config::cluster& c, const std::string& what, const std::string& with) {
    return std::ranges::any_of(c.colocations, [&](auto& k) {
      return k.weight.must() && std::ranges::count(members_of(c, k.what), what) > 0 &&
             std::ranges::count(members_of(c, k.with), with) > 0;
    });
  }
  static bool in_force(instant since, instant at) { return since + std::chrono::seconds{5} < at; }

  [[nodiscard]] std::vector<std::string> missing_for(const std::string& slice, machine_index on, instant at) const {
    std::vector<std::string> all;
    for (auto& [o, since] : order_) {
      if (o.then != slice || !in_force(since, at)) continue;
      count_case();
      if (!is_up(o, on)) all.push_back(fmt::format("and {} was not up{}", o.first, o.same_node ? " there" : ""));
    }
    for (auto& o : configuration()->orders)
      if (o.then == slice && in_force(configured_since(), at) && lacks_alternatives(o))
        all.push_back(fmt::format("and too few of {} and its alternatives were up", o.first));
    return all;
  }
  [[nodiscard]] bool lacks_alternatives(const config::order& o) const {
    if (o.kind != config::order_kind::mandatory || o.or_first.empty() || o.then_action != config::action::start)
      return false;
    auto counts = [&](auto& u) {
      auto matches = [&](auto& first) { return std::ranges::count(members_of(*configuration(), first), u.first.first); };
      return u.second != up::no && (matches(o.first) || std::ranges::any_of(o.or_first, matches));
    };
    return std::ranges::count_if(up_, counts) < std::max(o.at_least, 1U);
  }

  [[nodiscard]] std::set<std::string> held_apart(const place& from, const cluster::state& after) const {
    std::set<std::string> all;
    for (auto& [pair, since] : apart_)
      if (pair.first == from.first && is_known(pair.second, from.second, after)) all.insert(pair.second);
    return all;
  }

  // Where there are several of the first one, another may do. A dependent in maintenance is not waited for.
  void judge_end(instant at, const command::act& a, const cluster::state& after) {
    auto slice = a.at.resource.text;
    auto on = machine_of(a.at.node);
    auto ends = a.action == config::action::stop ? slice : promotion_of(slice);
    auto is_inactive = [&](const std::string& between, bool local) {
      return is_absent(between, local ? std::optional(on) : std::nullopt, after);
    };
    for (auto& [o, by] : stop_orders(ends, at, is_inactive)) {
      bool only_one = o.same_node || (a.action == config::action::stop ? most_instances(*configuration(), slice)
                                                                       : most_promoted(*configuration(), slice)) == 1;
      if (!only_one || another_is_up(o, on, slice, after)) continue;
      for (auto& [where, now] : up_)
        if (where.first == o.then && now == up::yes && ((!o.same_node && !o.beside) || where.second == on) &&
            is_known(o.then, where.second, after) && !follows_live(a, where, after) && !was_left_alone(where, at))
          report(at, "I6",
                 fmt::format("{} on n{} is told to {} while {} runs on n{}", slice, on.value + 1, name_of(a.action),
                             o.then, where.second.value + 1));
    }
  }
  [[nodiscard]] bool was_left_alone(const place& where, instant at) const {
    auto* group = group_of(*configuration(), where.first);
    auto stood = [&](const std::string& of) {
      return maintained_at_.contains(of) && at < maintained_at_.at(of) + directive_lingers;
    };
    return cluster::in_maintenance(stood, resource_name{where.first}, name_of(where.second),
                                   group ? group->name.text : std::string{});
  }
  // The act is a migration, and this one can move in the same way behind it.
  static bool follows_live(const command::act& a, const place& behind, const cluster::state& after) {
    auto node = name_of(behind.second);
    return a.migrate_to &&
           cluster::can_migrate(after, {resource_name{behind.first}, 0, node, cluster::member_of(after, node)->boot});
  }
  // One more than may be, which the cluster did not start: it goes, and whoever needs one has the other, or would as
  // far as anybody knows.
  [[nodiscard]] bool another_is_up(const before& o, machine_index on, const std::string& slice,
                                   const cluster::state& after) const {
    if (o.same_node) return false;
    bool promotion = o.first != slice;
    auto is_up = [&](auto& u) { return u.first.first == o.first && u.first.second != on && u.second == up::yes; };
    auto is_held = [&](auto& h) {
      return h.first.resource.text == slice && h.first.node != name_of(on) &&
             (!promotion || h.second.value.role == config::role::promoted);
    };
    return std::ranges::any_of(up_, is_up) || std::ranges::any_of(after.all<cluster::holder_key>(), is_held);
  }
  // As the log has it. What nobody was told of cannot be waited for.
  static bool is_known(const std::string& slice, machine_index m, const cluster::state& after) {
    for (auto& [key, h] : after.all<cluster::holder_key>())
      if (key.resource.text == slice && key.node == name_of(m) && std::holds_alternative<cluster::running>(h.value.now))
        return true;
    return false;
  }

  void judge(const truth_event& event) {
    auto granted = grant_of(event);
    if (!granted) return;
    auto wrong = [&](const std::string& what) {
      report(event.at, "I6", fmt::format("{} starts on n{} {}", event.slice, event.machine.value + 1, what));
    };
    for (auto& what : granted->missing) wrong(what);
    for (auto& [pair, since] : apart_)
      if (pair.first == event.slice && in_force(since, granted->at) && state_of(pair.second, event.machine) == up::yes &&
          (!tried_.contains({pair.second, event.machine}) || granted->beside.contains(pair.second)))
        wrong(fmt::format("beside {}", pair.second));
    for (auto& [pair, since] : never_)
      if (pair.first == event.slice && pair.second == name_of(event.machine) && in_force(since, granted->at))
        wrong("where it must never be");
  }
  [[nodiscard]] bool is_up(const before& o, machine_index on) const {
    return std::any_of(up_.begin(), up_.end(), [&](auto& u) {
      return u.first.first == o.first && u.second != up::no && (!o.same_node || u.first.second == on);
    });
  }
  // Starts that were not an act's are I5's business.
  struct grant {
    instant at;
    std::vector<std::string> missing; // of what had to be up
    std::set<std::string> beside;     // what had to be away, and the log had there
  };
  [[nodiscard]] std::optional<grant> grant_of(const truth_event& event) const {
    auto op = starting_.find({event.slice, event.machine});
    if (op == starting_.end()) return std::nullopt;
    std::uint64_t number = 0;
    std::from_chars(op->second.data(), op->second.data() + op->second.size(), number);
    auto found = granted_.find(log_index{number});
    return found == granted_.end() ? std::nullopt : std::optional(found->second);
  }

  std::map<std::string, log_index> maintenance_; // by subject: the last command after which it stood
  log_index last_fact_;
  last_read read_;
  std::map<std::string, instant> maintained_at_; // by subject: when it last stood
  std::map<place, up> up_;
  std::map<place, std::string> starting_; // the scope of the last start
  std::set<place> tried_;                 // to be stopped by a node that was alone, or unknown to it
  std::map<log_index, grant> granted_;
  std::map<place, log_index> last_grant_;
  in_force_since<before> order_;
  std::map<before, log_index> ordered_by_; // a node that is cut off may not have read that
  struct removed_order {
    instant since;
    log_index by;
  };
  std::map<before, removed_order> of_removed_; // orders whose dependent is no longer configured
  in_force_since<std::pair<std::string, std::string>> apart_;
  in_force_since<std::pair<std::string, node_name>> never_;
};

} // namespace

std::unique_ptr<observer> order_and_place() {
  return std::make_unique<order_observer>();
}

} // namespace troupe::sim
