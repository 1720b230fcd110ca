// The ledger on every node: what is chosen is applied, in order, and told to whoever waits or watches.
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/large.hpp"
#include "actors/cluster/ledger/config_patches.hpp"
#include "actors/cluster/ledger/history_context.hpp"
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "actors/cluster/ledger/log_history.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/rules/request_effect.hpp"
#include "actors/cluster/rules/unreadable.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/consensus/forks/fork_messages.hpp"
#include "actors/consensus/journal/segment.hpp"
#include "actors/consensus/journal/snapshot_file.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/history/messages.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/secret_reference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace troupe::cluster::ledger_parts {

void halt(ledger_actor* self, log_index at, std::string why, bool outgrown) {
  auto& state = self->state;
  state.halted = std::move(why);
  say(self, env::log_level::error, fmt::format("halted: cannot apply entry {}: {}", at.value, state.halted),
      env::log_kind::internal_error);
  self->send(state.set.replica, consensus::replay_halted{});
  self->send(state.set.root, ledger_halted{at, state.halted, outgrown});
}

consensus::applied_up_to progress_of(const ledger_state& state, std::shared_ptr<const consensus::history_update> history) {
  return {state.slot, state.content.index(), std::move(history), state.content.constitution().level, is_importing(state)};
}

void tell_root(ledger_actor* self, bool configuration_changed, bool was_imported) {
  auto& state = self->state;
  standing_of_node told;
  if (auto* m = member_of(state.content, state.set.self)) told.self = *m;
  told.is_to_go = told.self && is_told_to_go(state.content, *told.self);
  told.configuration_changed = configuration_changed;
  if (configuration_changed) told.configuration = state.content.shared_config();
  told.index = state.content.index();
  told.level = state.content.constitution().level;
  told.import_status = state.import.status;
  told.was_imported = was_imported;
  for (const auto& [key, token] : state.content.all<token_key>())
    if (!token.value.grant.is_for_api()) told.tokens.push_back(token.value.key);
  for (const auto* r : open_operations(state.content)) {
    told.has_operations = true;
    const bool removes = std::holds_alternative<operations::remove_node>(r->what);
    if (r->shutdown && r->shutdown->node == state.set.self && (removes || !told.shutdown))
      told.shutdown = {r->shutdown->session, removes, r->owner};
  }
  self->send(state.set.root, std::move(told));
}

static void retime(ledger_actor* self) {
  auto& state = self->state;
  state.desk->retime(conf::timers_of(state.content.config().value).forward_retry);
}

// What one slot did, for those who watch.
struct slot_effects {
  std::vector<record_key> touched;
  std::vector<told_client> told;
  bool own_changed = false;
  bool configuration_changed = false;
};

// Slots are known to be chosen that are not applied yet.
static bool more_comes(const ledger_state& state) {
  return state.slot < state.newest;
}

static of_content& derived(ledger_actor* self) {
  auto& state = self->state;
  if (state.derived.at != state.content.index()) state.derived = {state.content.index()};
  return state.derived;
}

// A state can be large, and its askers many.
std::shared_ptr<const state> copy_of_content(ledger_actor* self) {
  auto& copy = derived(self).copy;
  if (!copy) copy = std::make_shared<const cluster::state>(self->state.content);
  return copy;
}

// A walk over all failures, and asked for after every message.
std::optional<stamp> due_of_content(ledger_actor* self) {
  auto& due = derived(self).due;
  if (!due) due = next_deadline(self->state.content);
  return *due;
}

void show(ledger_actor* self, watcher& to) {
  auto& state = self->state;
  to.told_more = more_comes(state);
  self->send(to.asked.who, state_is{copy_of_content(self), {}, to.told_more, time_now(self)});
  self->send(to.asked.who, leader_is{state.leader, state.leads});
}

// Also of a slot without commands, where somebody waits to hear that it is the last.
static void tell_watchers(ledger_actor* self, slot_effects& of, bool commands) {
  auto& state = self->state;
  if (state.watchers.empty()) return;
  bool more = more_comes(state);
  auto waits = [more](const watcher& w) { return w.told_more && !more; };
  if (!commands && std::ranges::none_of(state.watchers, waits)) return;
  auto changed = std::make_shared<const delta>(
      delta{state.content.index(), state.content.now(), changes_of(state.content, of.touched), std::move(of.told)});
  bool of_nodes = std::ranges::any_of(of.touched, [](const record_key& key) {
    if (std::holds_alternative<storage_key>(key) || std::holds_alternative<plug_key>(key)) return true;
    if (auto* noted = std::get_if<attribute_key>(&key)) return noted->name.starts_with(config::secret_attribute);
    return std::holds_alternative<member_key>(key) || std::holds_alternative<attempt_key>(key) ||
           std::holds_alternative<configuration_key>(key) || std::holds_alternative<charter_key>(key);
  });
  for (auto& w : state.watchers) {
    if (!waits(w) && !(commands && (of_nodes || w.asked.in == interest::everything))) continue;
    w.told_more = more;
    self->send(w.asked.who, state_changed{changed, more});
  }
}

static void tell_bug(ledger_actor* self, log_index at, const std::string& what) {
  say(self, env::log_level::error, fmt::format("internal error: all nodes skip entry {}: {}", at.value, what),
      env::log_kind::internal_error);
}

static void pass_unreadable(ledger_actor* self, log_index at, const byte_buffer& bytes, const applied& done) {
  auto& state = self->state;
  tell_bug(self, at, done.bug);
  if (state.set.on_applied)
    state.set.on_applied({state.set.formed.lineage, at, digest_of({bytes}), state.content.content(),
                          done.answer.refused, nullptr, &state.content, is_importing(state)});
}

// One command on its way through the kernel.
struct command_run {
  const byte_buffer* bytes = nullptr;
  std::uint32_t segment = 0; // of the journal
  std::optional<result<command::command>> read{};
  std::shared_ptr<const state> old_copy{};  // of the content; freeing a large one takes long too
  applied done{};
  bool unchanged = false;
  std::optional<std::string> broken{}; // a bug of ours, or why the entry cannot be imported
  std::vector<conf::change> changes{}; // of the configuration, for the history
  history::absence away{};
};

// Whether the kernel reads the whole configuration for it.
static bool takes_long(const state& s, const command::body& what) {
  const auto* change = std::get_if<command::config_set>(&what);
  if (const auto* step = std::get_if<command::operation_advanced>(&what); step != nullptr && step->configuration)
    change = &*step->configuration;
  if (change == nullptr) return false;
  return is_large(s.config().value) || is_large(change->patch ? change->patch->rest : change->configuration);
}

// Uses nothing but its arguments, so it can run on the worker thread.
static void run_kernel(state& content, importer* old_data, const env::plant_hooks* plants, command_run& run) {
  run.old_copy.reset();
  if (!run.read) run.read = command::decode(*run.bytes);
  if (old_data != nullptr) {
    auto done = old_data->apply(content, *run.read);
    if (done) run.done = std::move(*done);
    else run.broken = done.error().text;
    return;
  }
  if (!*run.read) return void(run.done = apply_unreadable(content, content.index().next(), run.read->error().text));
  auto& c = **run.read;
  if (plants) plants->before_apply(c);
  try {
    expand_change(content, c.what);
    const auto configured = content.shared_config();
    const auto away = absence_of(content, c.what);
    auto effect = apply_request(content, c);
    if (effect.done.answer.refused == refusal::none) run.away = away;
    if (content.version_of(configuration_key{}) == content.index()) run.changes = changes_since(*configured, content);
    run.done = std::move(effect.done);
    run.unchanged = effect.unchanged;
    if (plants) plants->after_apply(content, c, run.done);
  } catch (const std::bad_alloc&) { // no fault of the command, and of this node alone: it reads its log anew
    throw;
  } catch (const std::exception& e) {
    run.broken = e.what();
  }
}

// Tells everybody what the kernel has made of the command. False: halted.
static bool finish_command(ledger_actor* self, log_index at, command_run& run, slot_effects& of) {
  auto& state = self->state;
  const auto& bytes = *run.bytes;
  auto& read = *run.read;
  const auto& done = run.done;
  if (run.broken && is_importing(state))
    return fail_import(self, fmt::format("entry {} in the file {}", at.value, consensus::segment_name(run.segment)), *run.broken), false;
  if (run.broken) return halt(self, at, *run.broken), false;
  if (!read) return pass_unreadable(self, at, bytes, done), true;
  if (!done.bug.empty()) tell_bug(self, at, done.bug);
  note_time(self);
  for (auto& key : done.touched) {
    state.secrets->touched(state.content, key);
    if (auto* m = std::get_if<member_key>(&key)) of.own_changed |= m->node == state.set.self;
    if (auto* d = std::get_if<directive_key>(&key)) of.own_changed |= d->kind == command::directive_kind::shutdown;
    of.own_changed |= std::holds_alternative<token_key>(key) || std::holds_alternative<operation_key>(key);
    of.configuration_changed |= std::holds_alternative<configuration_key>(key);
  }
  of.touched.insert(of.touched.end(), done.touched.begin(), done.touched.end());
  if (std::holds_alternative<command::level_set>(read->what) && done.answer.refused == refusal::none)
    of.own_changed = state.snapshot_owed = true; // the next release then needs no rules of the level before
  if (std::holds_alternative<command::tick>(read->what)) state.tick_proposed = false;
  if (std::holds_alternative<command::calendars>(read->what)) state.dates.leads_at = {}; // it may have waited for that
  note_logged_gap(self, *read);
  if (done.answer.refused == refusal::none) note_gap_reports(self, *read);
  if (auto* removal = std::get_if<command::node_removal>(&read->what))
    if (removal->node == state.set.self && done.answer.refused == refusal::none)
      self->send(state.set.root, removal_requested{removal->session});
  note_order(self, at, *read);
  if (auto client = read->from.client; client.value != 0) {
    state.to_log->applied(client, read->from.sequence);
    answer(self, client, read->from.sequence, done.answer, run.unchanged);
    of.told.push_back({client, read->from.sequence, done.answer});
  }
  if (state.set.on_applied)
    state.set.on_applied({state.set.formed.lineage, at, digest_of({bytes}), state.content.content(),
                          done.answer.refused, done.repeated ? nullptr : &*read, &state.content, is_importing(state)});
  // No news: a node that comes back joins in the place of the session that it remembers, and is told of a newer one; an
  // act was decided upon what has changed before it could be committed, and is decided upon anew.
  bool overtaken = done.answer.refused == refusal::stale_join || done.answer.refused == refusal::stale_if;
  bool everyday = done.repeated || overtaken || std::holds_alternative<command::tick>(read->what) ||
                  std::holds_alternative<command::lease>(read->what) ||
                  std::holds_alternative<command::quorum_regained>(read->what);
  read->from.at = date_of(state.content, read->from.at); // the history is for people
  if (!state.set.history || everyday) return true;
  auto context = history_context(state.content, read->what, done.touched);
  context.changes = std::move(run.changes);
  context.away = run.away;
  self->send(state.set.history, history::note_command{at, std::move(*read), done.answer.refused, std::move(context)});
  return true;
}

// A large command that a lost leader did not bring to its end: every node passes over what there is of it.
static void pass_over(ledger_actor* self, std::size_t bytes) {
  if (bytes > 0)
    say(self, env::log_level::info, fmt::format("skipped {} bytes of an incomplete entry", bytes),
        env::log_kind::partial_command_skipped);
}

// One slot on its way through the kernel.
struct slot_run {
  consensus::chosen_slot chosen;
  log_index before;                   // the last command of the previous slot
  std::optional<byte_buffer> whole{}; // the large command whose last piece is in this slot
  std::span<const byte_buffer> left{};
  slot_effects of{};
};

static void find_commands(ledger_actor* self, slot_run& slot) {
  auto& so_far = self->state.in_pieces;
  const auto& commands = slot.chosen.value->commands;
  const auto before = so_far.bytes();
  if (commands.size() != 1 || !command::is_piece(commands.front())) {
    pass_over(self, before);
    so_far.forget();
    slot.left = commands;
    return;
  }
  auto whole = so_far.add(commands.front());
  if (!whole) return pass_over(self, before + commands.front().size());
  if (so_far.open() && so_far.bytes() <= before) pass_over(self, before); // begun anew
  slot.whole = std::move(*whole);
  if (slot.whole) slot.left = std::span<const byte_buffer>(&*slot.whole, 1);
}

void hand_in_snapshot(ledger_actor* self) {
  auto& state = self->state;
  state.snapshot_owed = state.in_pieces.open() || is_importing(state);
  if (state.snapshot_owed || !state.halted.empty()) return;
  state.replay_cost = 0;
  const auto bytes = std::make_shared<byte_buffer>();
  with_content(
      self, has_large_snapshot(state.content), [self, bytes] { *bytes = encode_snapshot(self->state.content); },
      [self, bytes] { self->send(self->state.set.replica, consensus::snapshot_taken{self->state.slot, bytes}); });
}

static void finish_slot(ledger_actor* self, slot_run& slot) {
  auto& state = self->state;
  auto& of = slot.of;
  state.slot = slot.chosen.slot;
  self->send(state.set.replica, progress_of(state, history_since(state.content, slot.before, of.touched)));
  // Who catches up reads of hundreds: all that waits would be brought as often.
  if (!more_comes(state) && std::exchange(state.proof_read, false)) state.desk->proof_read();
  tell_watchers(self, of, !slot.chosen.value->commands.empty()); // also if it only moved the time
  if (of.configuration_changed) retime(self);
  if (of.own_changed || of.configuration_changed) tell_root(self, of.configuration_changed);
  if (of.configuration_changed) state.replay_cost += section_count(state.content.config().value);
  if (state.snapshot_owed || state.replay_cost >= max_replayed_sections) hand_in_snapshot(self);
}

static void continue_slot(ledger_actor* self, const std::shared_ptr<slot_run>& slot);

static void offload_command(ledger_actor* self, log_index at, command_run run, const std::shared_ptr<slot_run>& slot) {
  const auto shared = std::make_shared<command_run>(std::move(run));
  with_content(
      self, true,
      [&state = self->state, shared] { run_kernel(state.content, state.import.old_data.get(), state.env->plants, *shared); },
      [self, at, shared, slot] {
        if (!finish_command(self, at, *shared, slot->of)) return tell_watchers(self, slot->of, true);
        continue_slot(self, slot);
      });
}

static void continue_slot(ledger_actor* self, const std::shared_ptr<slot_run>& slot) {
  auto& state = self->state;
  while (!slot->left.empty()) {
    const auto at = state.content.index().next();
    if (auto outgrown = why_not_on(state.content); !outgrown.empty())
      return halt(self, at, outgrown, true), tell_watchers(self, slot->of, true);
    command_run run{&slot->left.front(), slot->chosen.segment};
    slot->left = slot->left.subspan(1);
    run.old_copy = std::exchange(state.derived.copy, nullptr); // at most one copy more than its users keep
    if (run.bytes->size() < large_message) run.read = command::decode(*run.bytes);
    if (!run.read || (*run.read && takes_long(state.content, (*run.read)->what)))
      return offload_command(self, at, std::move(run), slot);
    run_kernel(state.content, state.import.old_data.get(), state.env->plants, run);
    if (!finish_command(self, at, run, slot->of)) return tell_watchers(self, slot->of, true);
  }
  finish_slot(self, *slot);
}

// The content has been replaced as a whole, and is that after `slot`.
static void continue_after(ledger_actor* self, slot_number slot, bool was_imported) {
  auto& state = self->state;
  state.derived = {};
  state.secrets->recheck();
  note_time(self);
  state.replay_cost = 0;
  state.slot = slot;
  state.in_pieces.forget(); // the snapshot is of whole commands
  state.halted.clear();
  const auto level = state.content.constitution().level;
  if (auto outgrown = why_not_on(state.content); !outgrown.empty())
    return halt(self, state.content.index().next(), outgrown, true);
  state.import.level = level;
  const auto deferred = level >= oldest_level ? end_import(self) : std::nullopt;
  // Outcomes that lie in the part we did not see are in the state: the kernel answers the retry.
  self->send(state.set.replica, progress_of(state, whole_history(state.content)));
  retime(self);
  tell_root(self, true, was_imported);
  for (auto& w : state.watchers) show(self, w);
  if (deferred) take_leadership(self, *deferred);
  if (state.snapshot_owed) hand_in_snapshot(self);
}

// For the history and for observers, an import is a raise of the level.
static void adopt_import(ledger_actor* self, const slot_run& slot, cluster::state imported) {
  auto& state = self->state;
  const bool keeps_own = state.set.keeps_own_import && is_importing(state);
  state.content = keeps_own ? state.import.old_data->finish(state.content, time_now(self), {}) : std::move(imported);
  const auto at = state.content.index();
  const auto level = state.content.constitution().level;
  command::command raise{{.at = state.content.now()}, command::level_set{level}};
  say(self, env::log_level::info, fmt::format("the old data is imported: the feature level is now {}", level));
  if (state.set.on_applied)
    state.set.on_applied({state.set.formed.lineage, at, digest_of({*slot.whole}), state.content.content(), refusal::none,
                          &raise, &state.content});
  raise.from.at = state.env->calendar.now(); // no leader has compared the clocks since the daemons were stopped
  if (state.set.history) self->send(state.set.history, history::note_command{at, std::move(raise)});
  state.snapshot_owed = true;
  continue_after(self, slot.chosen.slot, true);
}

// Also a node whose state is not provisional adopts it, so that all nodes have the same.
static void apply_import(ledger_actor* self, const std::shared_ptr<slot_run>& slot) {
  const auto read = std::make_shared<result<state>>();
  with_content(
      self, slot->whole->size() >= large_message,
      [self, slot, read] { *read = read_import(self->state.content, *slot->whole); },
      [self, slot, read] {
        if (*read) return adopt_import(self, *slot, std::move(**read));
        say(self, env::log_level::info, "skipped an import: " + read->error().text);
        finish_slot(self, *slot);
      });
}

void apply_slot(ledger_actor* self, const consensus::chosen_slot& chosen) {
  auto& state = self->state;
  state.to_log->slot_taken();
  propose_next(self);
  if (!state.halted.empty()) return;
  state.newest = std::max(state.newest, chosen.newest);
  const auto slot = std::make_shared<slot_run>(slot_run{chosen, state.content.index()});
  find_commands(self, *slot);
  if (slot->whole && command::is_import_piece(chosen.value->commands.front())) return apply_import(self, slot);
  continue_slot(self, slot);
}

static void finish_replace(ledger_actor* self, const consensus::replace_state& r, result<cluster::state> read) {
  auto& state = self->state;
  if (!read && is_importing(state))
    return fail_import(self, "the file " + consensus::snapshot_name(r.slot), read.error().text);
  if (!read) return halt(self, state.content.index().next(), read.error().text);
  state.content = std::move(*read);
  if (state.set.history)
    self->send(state.set.history, history::note_snapshot{state.content.index(), state.slot == slot_number{}});
  state.newest = std::max(state.newest, r.newest);
  continue_after(self, r.slot, false);
}

void replace(ledger_actor* self, const consensus::replace_state& r) {
  const auto read = std::make_shared<result<state>>();
  with_content(
      self, r.state->size() >= large_message,
      [&state = self->state, bytes = r.state, read] {
        *read = read_any_snapshot(*bytes, state.import.old_data.get());
        if (*read) state.content = {}; // freeing a large state takes long too
      },
      [self, r, read] { finish_replace(self, r, std::move(*read)); });
}

} // namespace troupe::cluster::ledger_parts
