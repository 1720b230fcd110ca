// The ledger while its state is provisional (importer.hpp). It follows the log, but as a leader it proposes only the
// import, and it does not lead while it hears an older daemon.
#include "actors/cluster/large.hpp"
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "actors/cluster/state_codec.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

namespace troupe::cluster::ledger_parts {

namespace import_steps {

constexpr duration check_interval = std::chrono::milliseconds{500};
constexpr duration retry_interval = std::chrono::minutes{1}; // of an import that was proposed, and never applied

void set_status(ledger_actor* self, std::string status) {
  if (std::exchange(self->state.import.status, status) == status) return;
  if (self->state.halted.empty()) say(self, env::log_level::info, status);
  tell_root(self, false);
}

std::string status_text(const ledger_state& state, const std::vector<node_name>& older) {
  if (!state.halted.empty()) return state.halted;
  if (older.empty())
    return fmt::format("importing data of feature level {}. This needs quorum: start the new trouped on all nodes",
                       state.import.level);
  return fmt::format("its data has feature level {}, which a rolling upgrade does not support. An older trouped still "
                     "runs on {}. Unless the cluster is in maintenance, run `troupe maintenance on` there. Then stop "
                     "and upgrade each older trouped, and start it again. See docs/guide/upgrade.md",
                     state.import.level, join_names(older));
}

void propose(ledger_actor* self) {
  auto& state = self->state;
  state.import.propose_at = env::now_of(self) + retry_interval;
  const auto pieces = std::make_shared<result<std::vector<byte_buffer>>>();
  with_content(
      self, has_large_snapshot(state.content),
      [&state, pieces, now = time_now(self), date = state.env->calendar.now(), longest = state.to_log->longest()] {
        try {
          *pieces =
              command::cut_import(encode_snapshot(state.import.old_data->finish(state.content, now, date)), longest);
        } catch (const std::logic_error& e) {
          *pieces = failure(e.what());
        }
      },
      [self, pieces] {
        if (!*pieces) return fail_import(self, "the state after the last entry", pieces->error().text);
        self->state.to_log->add_pieces(std::move(**pieces));
        propose_next(self);
      });
}

void on_links(ledger_actor* self, const std::vector<node_name>& older) {
  auto& state = self->state;
  if (!is_importing(state)) return;
  const bool may_lead = older.empty() && state.halted.empty();
  self->send(state.set.replica, consensus::hold_campaign{!may_lead});
  set_status(self, status_text(state, older));
  if (may_lead && state.import.leads_then && env::now_of(self) >= state.import.propose_at) propose(self);
}

} // namespace import_steps

void begin_import(ledger_actor* self) {
  auto& state = self->state;
  state.import = {.old_data = std::move(state.set.old_data),
                  .level = state.content.constitution().level,
                  .status = "reading its data",
                  .check_at = env::now_of(self) + import_steps::check_interval};
  self->send(state.set.replica, consensus::hold_campaign{true});
}

std::optional<consensus::leadership> end_import(ledger_actor* self) {
  const auto ended = std::exchange(self->state.import, {});
  if (ended.old_data) self->send(self->state.set.replica, consensus::hold_campaign{false});
  return ended.leads_then;
}

// The pause lets a new leader hear the older daemons, and fetch a snapshot that makes the import needless.
void defer_leadership(ledger_actor* self, consensus::leadership l) {
  auto& import = self->state.import;
  if (!l.ours) {
    import.leads_then.reset();
  } else {
    if (std::exchange(import.leads_then, l)) return;
    import.propose_at = env::now_of(self) + import_steps::check_interval;
    l.ours = false;
  }
  change_leader(self, l);
}

std::optional<instant> watch_import(ledger_actor* self) {
  auto& state = self->state;
  if (!is_importing(state)) return std::nullopt;
  if (const auto now = env::now_of(self); now >= state.import.check_at) {
    state.import.check_at = now + import_steps::check_interval;
    self->request(state.set.links, import_steps::check_interval, links::ask_links{})
        .then([self](const links::links_status& s) { import_steps::on_links(self, s.older), go_on(self); },
              [](const caf::error&) {}); // repeated at check_at
  }
  return state.import.check_at;
}

void fail_import(ledger_actor* self, const std::string& what, const std::string& why) {
  halt(self, self->state.content.index().next(),
       fmt::format("cannot import {}: {}. The old data is unchanged. Install the previous version on all nodes again, "
                   "and report this error",
                   what, why));
}

} // namespace troupe::cluster::ledger_parts
