#include "actors/console/service/request_review.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/status_view.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/waits/settled.hpp"
#include "actors/operations/switchover_route.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/model.hpp"
#include "messages/config/sites.hpp"
#include "messages/operations/text.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/printable.hpp"

namespace troupe::console {

namespace reviewing {

using command::directive_kind, config::role;
namespace switching = operations::switching;

constexpr std::size_t max_replaced_shown = 8;

const char* verb_of(directive_kind kind, role wanted) {
  if (kind == directive_kind::target_role) return wanted == role::stopped ? "stop" : "start";
  if (kind == directive_kind::standby) return "standby";
  return kind == directive_kind::move ? "move" : kind == directive_kind::ban ? "ban" : "maintenance";
}

class reviewer {
public:
  reviewer(const cluster::state& s, command::command typed)
    : s_(s)
    , typed_(std::move(typed))
    , d_(out_.completed = std::get<command::directive>(typed_.what))
    , members_(s.model().named(d_.subject).members) {}

  std::expected<request_review, failed> run(const review_terms& terms) && {
    auto why = terms.is_incomplete ? complete() : std::string();
    if (why.empty() && d_.kind == directive_kind::move && !d_.lifted) why = needless_move();
    if (!why.empty())
      return std::unexpected(
          failed{cut(why, max_shown), because(members_.empty() ? cause_kind::unknown_resource : cause_kind::cannot_move,
                                              {{"resource", d_.subject}, {"node", d_.to.text}})});
    if (const auto after = d_.lifted ? std::nullopt : state_after(d_)) {
      note_obstacles(*after);
      note_replaced_requests(*after);
    }
    if (terms.with_baseline) out_.baseline = baseline();
    return std::move(out_);
  }

private:
  [[nodiscard]] std::vector<earlier_resource> baseline() const {
    diagnosis::cluster_diagnosis present(s_, {}, typed_.from.at);
    auto rows = cluster::status_of(s_, all_rows);
    rows.services = report_resources(present).lines;
    return baseline_of(question_after(out_), rows).resources;
  }

  [[nodiscard]] std::string obstacle_of(const command::directive& d) const {
    const auto found = diagnosis::cluster_diagnosis(s_).obstacle(d);
    return found ? text_of(cause_of(*found)) : "";
  }

  // Unset: the kernel refuses it.
  [[nodiscard]] std::optional<cluster::state> state_after(const command::directive& d) const {
    auto after = s_;
    if (cluster::apply(after, after.index().next(), {typed_.from, d}).answer.refused != refusal::none) return {};
    return after;
  }

  [[nodiscard]] bool concerns_primary() const {
    if (d_.kind == directive_kind::ban) return d_.role == role::promoted;
    return std::ranges::any_of(members_, [&](const config::subject* m) {
      const auto& r = *m->as_resource;
      return r.promotable && cluster::wanted_role(s_, r, s_.model().group_of(r.name)) == role::promoted;
    });
  }

  // Where the scheduler would run the subject, or promote it.
  [[nodiscard]] switching::node_set nodes_in(const cluster::state& supposed, bool promoted) const {
    const auto placed = scheduler::place_cluster(supposed, scheduler::outlook::all_goes_well).items;
    switching::node_set nodes;
    for (const auto* m : members_) nodes.merge(switching::placed_nodes(placed, m->as_resource->name, promoted));
    return nodes;
  }

  // This and the next two return why the request is refused, or nothing.
  std::string complete() {
    if (d_.kind == directive_kind::target_role) {
      d_.role = std::ranges::any_of(members_, &config::subject::promotable) ? role::promoted : role::started;
      return {};
    }
    if (members_.empty())
      return "there is no resource or group '" + d_.subject + "'. Run `troupe status` to list the names.";
    const bool promoted = concerns_primary();
    switching::node_set nodes;
    for (const auto* m : members_) nodes.merge(switching::holding_nodes(s_, m->as_resource->name, promoted));
    const auto* state = promoted ? "promoted" : "running";
    if (nodes.empty()) return fmt::format("{} is not {}. Name a node.", d_.subject, state);
    if (nodes.size() > 1) return fmt::format("{} is {} on {} nodes. Name a node.", d_.subject, state, nodes.size());
    if (d_.kind == directive_kind::move) return choose_target(*nodes.begin(), promoted);
    d_.node = *nodes.begin();
    return {};
  }

  std::string choose_target(const node_name& from, bool promoted) {
    const command::directive ban{
        .kind = directive_kind::ban, .subject = d_.subject, .role = promoted ? role::promoted : role{}, .node = from};
    if (auto why = obstacle_of(ban); !why.empty()) return "cannot move " + d_.subject + ": " + why;
    auto nodes = nodes_in(state_after(ban).value_or(s_), promoted);
    nodes.erase(from);
    if (nodes.empty())
      return fmt::format("{0} stays on {1}: no other node can take it over. Run `troupe why {0}`.", d_.subject,
                         from.text);
    auto move = d_;
    move.to = *nodes.begin();
    if (nodes_in(state_after(move).value_or(s_), promoted).contains(from))
      return fmt::format("{0} stays on {1}: its score there is infinite. Run `troupe ban {0} {1}{2}` instead.",
                         d_.subject, from.text, promoted ? " --promoted" : "");
    d_ = move;
    return {};
  }

  [[nodiscard]] std::string needless_move() const {
    if (const auto* node = config::find_node(s_.config().value, d_.to); node != nullptr && node->witness)
      return "refused: " + d_.to.text + " is a witness and cannot run resources";
    const auto is_there_too = [&](const config::subject* m) {
      const auto nodes = switching::assigned_nodes(s_, m->as_resource->name, false);
      return nodes.size() > 1 && nodes.contains(d_.to);
    };
    if (members_.empty() || concerns_primary() || !std::ranges::all_of(members_, is_there_too)) return {};
    return fmt::format("refused: {} is a clone that already has an instance on {}, and a move does not stop its other "
                       "instances. Run `troupe standby NODE` to drain a node, or `troupe ban` to stop the instance on "
                       "one node.",
                       d_.subject, d_.to.text);
  }

  void warn(operations::cause what, const std::string& subject, std::string text) {
    (cluster::is_configured_node(s_, node_name{subject}) ? what.node.text : what.resource.text) = subject;
    if (text.ends_with('.')) text.pop_back();
    out_.warnings.push_back({operations::limited(std::move(what)), printable(text, {}, max_shown)});
  }

  void note_obstacle(const char* verb, const std::string& subject, const std::string& why) {
    if (!why.empty())
      warn({name_of(cause_kind::request_blocked)}, subject, fmt::format("cannot {} {} yet: {}", verb, subject, why));
  }

  // Why the subject would still not serve. A ban is meant to take nodes away, so only a wait for a node counts there.
  [[nodiscard]] std::string lasting_cause(const cluster::state& after) const {
    const auto is_short = [&](const diagnosis::cluster_diagnosis& d, const config::subject* m) {
      const auto& r = *m->as_resource;
      return served_role(d.instances_of(r.name)) < cluster::wanted_role(after, r, s_.model().group_of(r.name));
    };
    const diagnosis::cluster_diagnosis present(after);
    if (std::ranges::none_of(members_, [&](const auto* m) { return is_short(present, m); })) return {};
    const auto made = supervisor::make_plan(
        after, {.now = typed_.from.at, .with_reasons = false, .fencing_succeeds = false}, typed_.from.by.node);
    diagnosis::cluster_diagnosis end(after, made);
    for (const auto* m : members_) {
      using enum diagnosis::blocker_kind;
      const auto why = is_short(end, m) && !made.cut ? end.root_cause(m->as_resource->name) : std::nullopt;
      // An agent sets its promotion score only when it runs, and no plan foresees that.
      if (why && why->kind != no_score && (d_.kind != directive_kind::ban || why->kind <= node_not_ready))
        return text_of(cause_of(*why));
    }
    return {};
  }

  [[nodiscard]] std::string refusal_of_scheduler(const cluster::state& after) const {
    const auto advice = ". Run `troupe why " + d_.subject + "`";
    if (d_.kind != directive_kind::move || nodes_in(after, concerns_primary()).contains(d_.to)) return {};
    return (concerns_primary() ? "it cannot be promoted on " : "a constraint or a failure keeps it off ") + d_.to.text +
           advice;
  }

  void note_obstacles(const cluster::state& after) {
    if (d_.kind == directive_kind::standby) {
      const auto& c = s_.config().value;
      const node_name named{d_.subject};
      for (const auto& node : config::names_site(c, d_.subject) ? config::nodes_in(c, d_.subject) : std::vector{named})
        if (cluster::any_holder_on(s_, node, [](const auto&...) { return true; }))
          note_obstacle("drain", node.text, obstacle_of({.kind = d_.kind, .subject = node.text}));
    } else if (d_.kind != directive_kind::maintenance) {
      auto why = obstacle_of(d_);
      if (why.empty()) why = lasting_cause(after);
      if (why.empty()) why = refusal_of_scheduler(after);
      note_obstacle(d_.kind == directive_kind::target_role ? verb_of(d_.kind, d_.role) : "move", d_.subject, why);
    }
  }

  // An operator who changes their own request needs no warning, unless it only loses its reason.
  void note_replaced_requests(const cluster::state& after) {
    const auto limit = out_.warnings.size() + max_replaced_shown;
    for (const auto& [key, found] : s_.all<cluster::directive_key>())
      for (const auto* was : cluster::claims_of(found.value)) {
        const auto origin = was->origin.kind;
        if (origin != command::origin_kind::operator_request && origin != command::origin_kind::site) continue;
        const auto* is = cluster::find_claim(after, key, was->origin);
        const bool is_repeated = is != nullptr && is->role == was->role && is->to == was->to;
        const bool is_lost = was->owner != typed_.from.by.user
                                 ? is == nullptr || is->owner != was->owner
                                 : is_repeated && !was->note.empty() && is->note != was->note;
        if (!is_lost || out_.warnings.size() == limit) continue;
        warn({.kind = name_of(cause_kind::replaces_request), .name = was->owner, .detail = was->note}, key.subject,
             fmt::format("this replaces the {} request by {} for {}{}", verb_of(key.kind, was->role),
                         user_text(was->owner), key.subject.empty() ? "the whole cluster" : key.subject,
                         was->note.empty() ? "" : " (reason: " + was->note + ")"));
      }
  }

  const cluster::state& s_;
  command::command typed_;
  request_review out_;
  command::directive& d_;
  const std::vector<const config::subject*>& members_;
};

} // namespace reviewing

settle_question question_after(const request_review& review) {
  const auto& d = review.completed;
  return {.requests = {{d.kind, d.subject, d.lifted, d.role, d.to, d.node}},
          .after_change = true,
          .before = review.baseline};
}

std::expected<request_review, failed> review_request(const cluster::state& s, command::command typed,
                                                     const review_terms& terms) {
  return reviewing::reviewer(s, std::move(typed)).run(terms);
}

} // namespace troupe::console
