// Requests that change the cluster, and those of operations.
#include "actors/console/checks/change_check.hpp"
#include "actors/console/checks/debug_start.hpp"
#include "actors/console/checks/unit_admission.hpp"
#include "actors/console/inquiry/request_checks.hpp"
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/changes.hpp"
#include "actors/diagnosis/pair_sightings.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/command/command_pieces.hpp"
#include "messages/config/config_codec.hpp"

namespace troupe::console::serving {

// Calls use() if nothing new is wrong with this configuration.
template <class Use>
void if_sound(caller_actor* self, const cluster::state_ptr& present, const config::cluster& next, Use use) {
  const auto& state = self->state;
  auto check = self->spawn(checks::change_check, state.env, state.directory, path_of(self) + "/inquiry",
                           checks::installed_agents{state.set.resource_agents, state.set.fence_agents});
  self->request(check, inquiry_patience, inquire_faults{present, next})
      .then(
          [self, use](const found_faults& found) {
            if (found.why.empty()) return use();
            reply(self, failed{cut("the configuration cannot be used: " + found.why, max_shown),
                               because(refusal_kind::invalid_configuration)});
          },
          fail(self));
}

// Calls use() if the cluster can own the units that are new in this configuration.
template <class Use>
void if_units_admitted(caller_actor* self, const cluster::state& present, const config::cluster& next, Use use) {
  const auto& state = self->state;
  auto asked = state.env->has_systemd ? checks::units_to_admit(present, next) : checks::admit_units{};
  if (asked.new_units.empty()) return use();
  if (state.until) asked.limit = std::min(asked.limit, (*state.until - env::now_of(self)) / 2);
  const auto path = path_of(self) + "/units";
  self->request(checks::spawn_unit_admission(self, state.env, state.directory, path, state.set.peers),
                checks::max_admission_time + part_patience, std::move(asked))
      .then(
          [self, use](const checks::units_admitted& found) {
            if (found.refusal.empty()) return use();
            reply(self, failed{cut(found.refusal, max_shown), because(refusal_kind::invalid_configuration)});
          },
          fail(self));
}

void carry_out(caller_actor* self, init& asked) {
  if (auto why = command::carriage_fault(config::encode(asked.configuration)); !why.empty())
    return reply(self, failed{"the configuration is too large: " + why, because(refusal_kind::too_large)});
  if_sound(self, {}, asked.configuration, [self, configuration = asked.configuration] {
    self->request(self->state.set.root, caf::infinite, node::init_cluster{configuration})
        .then([self](const node::formed_cluster& done) { reply(self, formed{done.lineage}); }, fail(self));
  });
}

// Whoever applies what is applied already is told so, and nothing is done. But this node may be behind, or cut off: so
// it counts only after something has gone through the log, which brings all that was decided before.
// Handlers are copied, so they share the change.
static void apply_unless_same(caller_actor* self, const std::shared_ptr<command::config_set>& asked,
                              bool up_to_date = false) {
  with_state(self, [self, up_to_date, asked](const cluster::state_ptr& s, const node::node_parts&) {
    bool same = s->version_of(cluster::configuration_key{}) == asked->replaces &&
                s->config().value == asked->configuration && asked->restored == command::restored_state{};
    const auto unset = unset_secret_refusal(*s, *asked);
    if (!same && unset.empty())
      return if_sound(self, s, asked->configuration, [self, s, asked] {
        if_units_admitted(self, *s, asked->configuration, [self, asked] { submit(self, std::move(*asked)); });
      });
    if (up_to_date && !same) return reply(self, failed{cut("refused: " + unset, max_shown)});
    if (up_to_date) return reply(self, ordered{{s->index(), refusal::nothing_changes}});
    submit_then(self, command::tick{}, {}, [self, asked](const outcome&) { apply_unless_same(self, asked, true); });
  });
}

// One after the other, as a lane takes them anyway; the first that is refused is the answer, else the last.
using cleanups = std::shared_ptr<const std::vector<command::cleanup>>;
static void clean_up_from(caller_actor* self, const cleanups& all, std::size_t next,
                          const ordered& earlier = {.unchanged = true}) {
  weigh_and_submit(self, (*all)[next], {}, [=](ordered so_far) {
    so_far.unchanged = so_far.unchanged && earlier.unchanged;
    if (so_far.warnings.empty()) so_far.warnings = earlier.warnings;
    if (so_far.what.refused != refusal::none || next + 1 == all->size()) return reply(self, so_far);
    clean_up_from(self, all, next + 1, so_far);
  });
}

void carry_out(caller_actor* self, order& asked) {
  if (const auto* d = std::get_if<command::directive>(&asked.what); d && asked.review)
    return review_and_submit(self, *d, *asked.review);
  if (auto* change = std::get_if<command::config_set>(&asked.what); change && asked.terms)
    return apply_change(self, std::move(*change), std::move(*asked.terms));
  if (auto* apply = std::get_if<command::config_set>(&asked.what))
    return apply_unless_same(self, std::make_shared<command::config_set>(std::move(*apply)));
  if (auto* clean = std::get_if<command::cleanup>(&asked.what); clean && !clean->resource.empty())
    return with_state(self, [self, asked = *clean](const cluster::state_ptr& s, const node::node_parts&) {
      auto all = std::make_shared<const std::vector<command::cleanup>>(cleanup_orders(*s, asked));
      clean_up_from(self, all, 0);
    });
  if (auto* removal = std::get_if<command::node_removal>(&asked.what))
    return with_channel(self, [what = *removal](const request_channel& to) { remove_unless_needed(to, what); });
  if (auto* change = std::get_if<command::attributes>(&asked.what); change && removes_a_secret(*change))
    return with_state(self, [self, asked = *change](const cluster::state_ptr& s, const node::node_parts&) {
      auto why = secret_removal_refusal(*s, asked);
      why.empty() ? submit(self, asked)
                  : reply(self, failed{cut("refused: " + why, max_shown), because(refusal_kind::in_use)});
    });
  submit(self, std::move(asked.what));
}

void carry_out(caller_actor* self, const debug_start& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts&) {
    auto action = checks::debug_start_action(*s, asked);
    if (!action)
      return reply(self, failed{cut("refused: " + action.error().text, max_shown),
                                because(refusal_kind::cannot_start,
                                        {{"resource", asked.resource.text}, {"node", asked.node.text}})});
    submit(self, std::move(*action));
  });
}

void carry_out(caller_actor* self, const leave& asked) {
  if (asked.unless_needed) return with_channel(self, leave_unless_needed);
  self->send(self->state.set.root, node::leave_for_good{self->state.user});
  reply(self, noted{});
}

static answer answer_of(const node::override_result& result, const node_name& node) {
  switch (result.how) {
  case node::override_end::done: break;
  case node::override_end::has_log:
    return failed{node.text + " has quorum, so it needs no override. Use `troupe start`, `stop`, `ban`, `unban` or "
                              "`unstandby`.",
                  because(refusal_kind::wrong_state, {{"node", node.text}})};
  case node::override_end::busy:
    return failed{"the daemon is starting, or its data disk is slow. Try again.", because(refusal_kind::in_progress)};
  case node::override_end::not_saved:
    return failed{cut("the override is active, but ends with this daemon: " + result.disk_error, max_noted) +
                      ". Fix the data disk, then run the command again.",
                  because(refusal_kind::failed)};
  }
  return noted{};
}

void carry_out(caller_actor* self, const override_stand_in& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts&) {
    if (auto refused = override_refusal(*s, asked.resource)) return reply(self, std::move(*refused));
    self->request(self->state.set.root, caf::infinite, node::set_override{asked, self->state.user})
        .then([self](const node::override_result& done) { reply(self, answer_of(done, self->state.set.self)); },
              fail(self));
  });
}

void carry_out(caller_actor* self, const ask_operations& asked) {
  with_channel(self, [asked](const request_channel& to) { answer_operations(to, asked); });
}

void carry_out(caller_actor* self, const ask_preview& asked) {
  with_channel(self, [self, asked](request_channel to) {
    to.reply = [self](answer a) { reply_with_own_effect(self, std::move(a)); };
    answer_preview(to, asked);
  });
}

} // namespace troupe::console::serving
