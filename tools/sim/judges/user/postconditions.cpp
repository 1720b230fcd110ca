// I17: an answer of the console agrees with the log, and an accepted command has written what it says. Each type of
// request and of command has a postcondition here; a type without one does not compile.
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/console/inquiry/excerpt.hpp"
#include "actors/console/service/rights.hpp"
#include "actors/history/incidents.hpp"
#include "messages/config/sites.hpp"
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/requests/catalog.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace postconditions_judge {

using namespace std::chrono_literals;

using namespace console;

// Is the command's effect in the state just after it?
struct record_check {
  const cluster::state& s;

  template <class Key, class Test>
  [[nodiscard]] bool has(const Key& key, Test test) const {
    const auto* found = s.find(key);
    return found != nullptr && test(found->value);
  }

  template <daemon_command T>
  bool operator()(const T&) const {
    return true;
  } // see safety/grants.cpp
  bool operator()(const command::config_set& c) const { return s.config().value == c.configuration; }
  bool operator()(const command::level_set& c) const { return s.constitution().level == c.level; }
  bool operator()(const command::fork_report& c) const {
    return (s.find(cluster::fork_key{c.node}) != nullptr) == c.journal.has_value();
  }
  bool operator()(const command::node_removal& c) const {
    return has(cluster::member_key{c.node}, [&](const auto& m) { return m.session == c.session; });
  }
  bool operator()(const command::token_revoked& c) const {
    return has(cluster::token_key{c.id}, [](const auto& t) { return t.revoked; });
  }
  bool operator()(const command::token_created& c) const {
    return has(cluster::token_key{command::id_of_token(c.key)},
               [&](const auto& t) { return t.grant == c.grant && t.expires == s.now() + c.lifetime; });
  }
  bool operator()(const command::ticket_set& c) const {
    const auto* found = s.find(cluster::ticket_key{c.name});
    return (found != nullptr ? found->value.state : command::ticket_state::revoked) == c.state;
  }
  bool operator()(const command::loss_accepted& c) const {
    const auto* found = s.find(cluster::sync_set_key{c.resource});
    return found == nullptr || (found->value.last_primary == c.node && found->value.members == std::vector{c.node});
  }
  bool operator()(const command::evacuation& c) const {
    const auto* found = s.find(cluster::evacuation_key{c.node});
    return (found != nullptr ? found->value.state : command::evacuation_state::cleared) == c.state;
  }
  bool operator()(const command::cleanup& c) const {
    return std::ranges::none_of(s.all<cluster::failure_key>(), [&](const auto& f) {
      return (c.resource.empty() || c.resource == f.first.resource) && (c.node.empty() || c.node == f.first.node);
    });
  }
  bool operator()(const command::attributes& c) const {
    return std::ranges::all_of(c.items, [&](const auto& item) {
      const auto* found = s.find(cluster::attribute_key{item.node, item.lasts, item.name});
      // The kernel deletes the promotion score of a node that has no instance.
      return found != nullptr ? item.value == found->value.value
                              : !item.value || item.name.starts_with(promotion_attribute({}));
    });
  }
  bool operator()(const command::operation_requested& c) const {
    return has(cluster::operation_key{s.index()}, [&](const auto& r) { return r.what == c.what; });
  }
  bool operator()(const command::operation_cancelled& c) const {
    return has(cluster::operation_key{c.id},
               [](const auto& r) { return !r.cancelled_by.empty() || (r.result && !r.result->needs_attention); });
  }
  bool operator()(const command::operation_reported& c) const {
    return s.version_of(cluster::operation_key{c.id}) == s.index();
  }
  bool operator()(const command::directive& c) const {
    using enum command::directive_kind;
    if (c.kind == standby && config::names_site(s.config().value, c.subject)) {
      const command::directive_origin origin{command::origin_kind::site, c.subject};
      return std::ranges::all_of(config::nodes_in(s.config().value, c.subject), [&](const node_name& node) {
        return (cluster::find_claim(s, {standby, node.text}, origin) == nullptr) == c.lifted;
      });
    }
    const cluster::directive_key key{c.kind, c.subject, c.kind == ban ? c.node : node_name{}};
    const auto* own = cluster::find_claim(s, key, {});
    if (c.lifted) // the claims of other origins may stay
      return s.find(key) == nullptr || (own == nullptr && s.version_of(key) == s.index());
    if (c.expires && *c.expires <= s.now()) return true;
    if (c.kind == target_role && c.role != config::role::stopped && own == nullptr)
      return true; // judges/target_roles.cpp checks the role
    if (c.kind != shutdown)
      return own != nullptr && own->role == c.role && own->to == c.to && own->rolling == c.rolling;
    return std::ranges::all_of(s.all<cluster::member_key>(), [&](const auto& m) {
      return !std::holds_alternative<cluster::joined>(m.second.value.here) ||
             s.find(cluster::directive_key{standby, m.first.node.text}) != nullptr;
    });
  }
};

// The answering node may be behind, so an answer is compared with all that the log has held.
struct history {
  lineage_id lineage;
  std::map<log_index, instant> applied_at;
  std::map<log_index, config::cluster> configurations;
  std::map<log_index, command::body> requests;                                     // accepted ones
  std::set<std::tuple<node_name, std::string, std::optional<std::string>>> values; // of attributes
};

struct answer_check {
  const exchange& done;
  const history& past;
  const log_view& log;
  instant now;

  template <class Answer, class Test>
  [[nodiscard]] bool is(Test test) const {
    const auto* answer = std::get_if<Answer>(&done.answer);
    return answer != nullptr && (log.empty() || test(*answer));
  }
  template <class Answer>
  [[nodiscard]] bool is() const {
    return std::holds_alternative<Answer>(done.answer);
  }
  template <class Test>
  [[nodiscard]] bool is_logged(Test test) const {
    return is<ordered>([&](const ordered& a) {
      auto found = past.requests.find(a.what.index);
      if (done.was_applied()) return found != past.requests.end() && test(found->second);
      // These two refusals are not logged, and have the index of the state in which they were decided.
      return found == past.requests.end() || a.what.refused == refusal::nothing_changes || !a.conflicts.empty();
    });
  }
  [[nodiscard]] bool was_configured(log_index version, const config::cluster& c) const {
    auto found = past.configurations.find(version);
    return found != past.configurations.end() && (done.call.user != root_user || found->second == c);
  }
  [[nodiscard]] bool is_current(log_index index) const {
    auto next = past.applied_at.upper_bound(index);
    return next == past.applied_at.end() || next->second >= done.asked_at;
  }

  bool operator()(const order& r) const {
    return is_logged([&](const auto& c) { return c.index() == r.what.index(); });
  }
  bool operator()(const debug_start& r) const {
    return is_logged([&](const auto& c) {
      const auto* act = std::get_if<command::act>(&c);
      return act != nullptr && act->at.resource == r.resource && act->at.node == r.node;
    });
  }
  // One of two nodes fences without the log. request_effects.cpp judges the rest.
  bool operator()(const fence&) const {
    return is<ordered>([&](const auto& a) { return a.what.index <= log.index(); });
  }
  bool operator()(const leave&) const { return is<noted>(); } // see assurances.cpp
  bool operator()(const override_stand_in&) const { return is<noted>(); }
  bool operator()(const init&) const {
    return is<formed>([&](const auto& a) { return a.lineage == past.lineage; });
  }
  bool operator()(const note_attribute& r) const { // without quorum, the answer comes after a second
    return is<noted>() &&
           (now >= done.asked_at + 900ms || past.values.contains({r.what.node, r.what.name, r.what.value}));
  }
  bool operator()(const reseal&) const {
    return is<attribute_value>([](const auto& a) { return !a.value; });
  } // it was no sealed value
  [[nodiscard]] bool keeps_to_scope(const ask_status& r, const cluster_status& c) const {
    if (r.scope == status_scope::whole) return true;
    if (c.members.empty() || !c.services.empty()) return false;
    if (r.scope == status_scope::nodes) return c.holders.empty() && c.failures.empty();
    const auto configured = past.configurations.find(c.configuration);
    if (r.resource.empty() || configured == past.configurations.end()) return true;
    const auto names = names_concerning(configured->second, r.resource);
    return std::ranges::all_of(c.holders, [&](const auto& h) { return names.contains(h.resource.text); });
  }
  bool operator()(const ask_status& r) const {
    return is<node_status>([&](const auto& a) {
      return a.node == name_of(done.call.where) && (!a.cluster || keeps_to_scope(r, *a.cluster)) &&
             (!a.cluster || (a.cluster->index <= log.index() && (!r.up_to_date || is_current(a.cluster->index))));
    });
  }
  bool operator()(const watch& r) const {
    return r.node ? is<node_facts>() : is<noted>() || is<event_list>() || (*this)(ask_status{});
  }
  // The node may be behind, so the resource must have had the same test in every configuration.
  [[nodiscard]] bool reports_drill_test(const ask_node& r, const node_facts& a) const {
    const auto* defined = log.resource(r.subject);
    const auto has_same_test = [&](const auto& version) {
      const auto& all = version.second.resources;
      const auto then = std::ranges::find(all, defined->name, &config::resource::name);
      return then != all.end() && then->drill == defined->drill;
    };
    const bool was_checked = std::ranges::any_of(a.checks, [](const check_line& line) {
      return line.kind == check_kind::agent && line.result == check_result::passed;
    });
    if (!was_checked || defined == nullptr || !defined->drill) return true;
    if (!std::ranges::all_of(past.configurations, has_same_test)) return true;
    const auto line = std::ranges::find(a.checks, check_kind::command, &check_line::kind);
    if (line == a.checks.end()) return std::ranges::count(a.checks, check_kind::secret, &check_line::kind) > 0;
    const bool is_broken = defined->drill->command.back() == r.node.text;
    // Without an exit code, a fault has kept the program from running or from finishing.
    return line->result == check_result::passed ? !is_broken : is_broken || line->exit_code != 1;
  }
  bool operator()(const ask_node& r) const {
    return is<node_facts>([&](const auto& a) {
      if (r.what == about::check) return reports_drill_test(r, a);
      if (r.what == about::build && a.silent.empty()) // a simulated daemon's build is the name of its node
        return a.builds == std::vector{build_line{r.node, r.node.text}};
      return std::ranges::count(a.paths, r.node, &path_line::from) == std::ssize(a.paths);
    });
  }
  bool operator()(const ask_actors&) const {
    return is<actor_list>(
        [](const auto& a) { return std::ranges::count(a.actors, "console", &actor_line::kind) == 1; });
  }
  bool operator()(const ask_history& r) const {
    return is<event_list>([&](const auto& a) {
      return a.events.size() <= r.last && std::ranges::all_of(a.events, [&](const auto& e) {
               return e.index <= log.index() && (!r.only_fencing || troupe::history::is_about_fencing(e.data.kind));
             });
    });
  }
  bool operator()(const ask_why& r) const {
    return is<explanation>([&](const auto& a) { return a.subject == r.subject && !a.now.empty(); });
  }
  // A drawn dry run sets a new attribute twice.
  [[nodiscard]] static bool changes_only_once(const std::vector<ordered>& tried) {
    return !tried.front().unchanged && tried.back().unchanged == (tried.front().what.refused == refusal::none);
  }
  bool operator()(const ask_plan& r) const {
    auto is_gone = [&](const running_line& line) { return std::ranges::count(r.failing, line.node) != 0; };
    return is<plan_answer>([&](const auto& a) {
      return past.configurations.contains(a.version) && std::ranges::none_of(a.after, is_gone) &&
             a.tried.size() == r.tried.size() && (a.tried.empty() || changes_only_once(a.tried));
    });
  }
  bool operator()(const ask_attribute& r) const { // a node reads its own write before the log has it
    return is<attribute_value>([&](const auto& a) {
      return !a.value || r.node == name_of(done.call.where) || past.values.contains({r.node, r.name, a.value});
    });
  }
  bool operator()(const ask_attributes&) const {
    return is<attribute_list>([&](const auto& a) {
      return std::ranges::all_of(a.items, [&](const auto& i) {
        return i.name != health_attribute || past.values.contains({i.node, i.name, i.value});
      });
    });
  }
  bool operator()(const ask_config& r) const {
    return is<config_answer>([&](const auto& a) {
      if (const auto whole = past.configurations.find(a.version); !r.resource.empty())
        return whole != past.configurations.end() &&
               (done.call.user != root_user || a.configuration == excerpt_of(whole->second, r.resource));
      return r.version.value_or(a.version) == a.version && was_configured(a.version, a.configuration);
    });
  }
  bool operator()(const ask_backup&) const {
    return is<backup_data>([&](const auto& a) { return was_configured(a.version, a.configuration); });
  }
  bool operator()(const ask_versions&) const {
    return is<version_list>([&](const auto& a) {
      return std::ranges::count(a.versions, true, &version_line::in_force) == 1 &&
             std::ranges::all_of(a.versions, [&](const auto& v) { return past.configurations.contains(v.version); });
    });
  }
  bool operator()(const ask_evacuations&) const {
    return is<evacuation_list>([&](const auto& a) {
      return std::ranges::all_of(a.items, [&](const auto& e) { return past.applied_at.contains(e.fenced); });
    });
  }
  // A result never changes.
  bool operator()(const ask_operations& r) const {
    auto is_true = [&](const operations::summary& line) {
      const auto* stored = log.find(cluster::operation_key{line.id});
      if (stored == nullptr) return past.requests.contains(line.id);
      return line.kind == kind_of(stored->what) &&
             (!line.ended || (stored->result && stored->result->how == line.ended));
    };
    return is<operation_list>(
        [&](const auto& a) { return std::ranges::all_of(a.lines, is_true) && (!a.full || a.full->id == r.id); });
  }
  bool operator()(const ask_preview& r) const {
    return is<operation_preview>(
        [&](const auto& a) { return !a.judged.supposed || a.judged.supposed->what == r.what; });
  }
  bool operator()(const ask_tokens&) const {
    return is<token_list>([&](const auto& a) {
      return std::ranges::all_of(a.tokens,
                                 [&](const auto& t) { return log.find(cluster::token_key{t.id}) != nullptr; });
    });
  }
};

class postcondition_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void answered(instant at, const exchange& done) override {
    if (std::holds_alternative<console::failed>(done.answer)) return;
    count_case();
    if (!std::visit(answer_check{done, past_, world_.log(), at}, done.call.what))
      report(at, "I17",
             fmt::format("the answer of {} contradicts the log: {}", name_of(done.call.where).text, describe(done)));
    if (done.call.user != root_user && !is_permitted(console::need_of(done.call.what)))
      report(at, "I17", "a user without the right was not refused: " + describe(done));
  }

private:
  [[nodiscard]] bool is_permitted(const console::need& need) const {
    const auto* right = std::get_if<config::right>(&need);
    if (right == nullptr) return std::holds_alternative<console::may_look>(need);
    return std::ranges::any_of(past_.configurations, [&](const auto& c) { return c.second.access.contains(*right); });
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    past_.applied_at[newest()] = at;
    past_.lineage = after.constitution().lineage;
    past_.configurations.try_emplace(world_.log().config_version(), world_.config());
    if (const auto* set = std::get_if<command::attributes>(&what.what))
      for (const auto& item : set->items) {
        past_.values.emplace(item.node, item.name, item.value);
        if (item.name == dry_run_attribute) report(at, "I17", "a dry run has changed the state");
      }
    if (!what.from.by.user) return;
    past_.requests[newest()] = what.what;
    if (!std::visit(record_check{after}, static_cast<const command::any_body&>(what.what)))
      report(at, "I17", "the state does not show an accepted request: " + request_label(what.what));
  }

  history past_;
};

} // namespace postconditions_judge

std::unique_ptr<observer> requests_are_recorded(const situation& w) {
  return std::make_unique<postconditions_judge::postcondition_observer>(w);
}

} // namespace troupe::sim
