#include "actors/history/history.hpp"

#include "actors/history/describe.hpp"
#include "actors/history/file_search.hpp"
#include "actors/history/log_entry.hpp"
#include "actors/threads/thinker.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

namespace troupe::history {

using namespace console;

namespace {

struct history_read {
  env::disk_result result;
};
struct history_written {
  env::disk_result result;
};
struct retry_disk {};
struct read_for_search {
  env::disk_result result;
};
struct search_task { // answered with event_list
  file_search asked;
  env::disk_answer files;
  old_line_reader read_old;
};

template <class Said>
void ask_history_disk(history_actor* self, env::disk_request request) {
  self->state.env->disk.submit(std::move(request), env::reply_as<Said>(self));
}

void retry_later(history_actor* self, const env::disk_failure& failure) {
  constexpr duration first_pause = std::chrono::seconds{1}, longest_pause = std::chrono::seconds{10};
  auto& state = self->state;
  if (std::exchange(state.failed, failure.what).empty())
    state.env->log.write(env::log_level::error, "history",
                         "cannot write the history: " + failure.what + ". Fix the disk. The write is retried.");
  state.pausing = true;
  self->delayed_send(self, backoff_delay(first_pause, state.failures++, longest_pause), retry_disk{});
}

void note_disk_works(history_state& state) {
  if (!std::exchange(state.failed, {}).empty())
    state.env->log.write(env::log_level::info, "history", "the history is written again");
  state.failures = 0;
}

void write_history(history_actor* self) {
  auto& state = self->state;
  if (state.pausing || !state.is_read) return;
  if (auto request = state.book.next_write()) ask_history_disk<history_written>(self, std::move(*request));
}

void on_history_written(history_actor* self, const env::disk_result& result) {
  if (const auto* failure = std::get_if<env::disk_failure>(&result)) {
    self->state.book.write_failed(failure->step);
    return retry_later(self, *failure);
  }
  note_disk_works(self->state);
  self->state.book.written();
  write_history(self);
}

// After a failed read, entries have been kept in memory. They follow those of the files.
void on_history_read(history_actor* self, const env::disk_result& result) {
  if (const auto* failure = std::get_if<env::disk_failure>(&result)) return retry_later(self, *failure);
  auto& state = self->state;
  const auto meanwhile = std::exchange(state.book, {});
  state.book.opened(std::get<env::disk_answer>(result), state.read_old);
  if (meanwhile.kept_from()) state.book.skip_to(meanwhile.kept().front().index);
  for (const auto& e : meanwhile.kept()) state.book.note(e);
  if (state.book.damaged() > 0)
    state.env->log.write(env::log_level::warning, "history",
                         fmt::format("skipped {} damaged lines in the history file", state.book.damaged()));
  state.is_read = true;
  note_disk_works(state);
  write_history(self);
}

std::size_t wanted_count(const ask_history& asked) {
  return std::min<std::size_t>(asked.last, max_history);
}

event_list from_memory(const history_book& book, const ask_history& asked) {
  if (asked.only_fencing) return {book.newest_fencing(wanted_count(asked)), book.gap_end()};
  return {book.newest(wanted_count(asked), asked.filter), std::max(book.kept_from(), book.gap_end())};
}

entry_ages ages_of(const history_book& book, const ask_entry_ages& asked, stamp now) {
  entry_ages out;
  for (const auto index : asked.entries)
    if (const auto e = std::ranges::lower_bound(book.kept(), index, {}, &event::index); e != book.kept().end())
      out.found[index] = {e->index, span_within(e->at, now, {}, std::chrono::years{100}), e->data.kind, e->user};
  return out;
}

caf::behavior searcher(watching::observed<threads::thinker>* self, const watching::directory_ptr& directory) {
  self->publish(directory, "node/history/search", "inquiry");
  return {[=](const search_task& task) {
    self->quit();
    return search_files(task.asked, task.files, task.read_old);
  }};
}

void begin_next_search(history_actor* self) {
  auto& searches = self->state.searches;
  while (!searches.empty() && threads::has_ended(searches.front().asker)) searches.pop_front();
  if (!searches.empty()) ask_history_disk<read_for_search>(self, history_book::read());
}

template <class Answer>
void end_search(history_actor* self, Answer found) {
  self->state.searches.front().promise.deliver(std::move(found));
  self->state.searches.pop_front();
  begin_next_search(self);
}

void on_files(history_actor* self, env::disk_result& result) {
  auto& state = self->state;
  if (const auto* failure = std::get_if<env::disk_failure>(&result))
    return end_search(self, caf::make_error(caf::sec::runtime_error, failure->what));
  const auto& asked = state.searches.front().what;
  search_task task{begin_search(state.book, wanted_count(asked), asked.filter),
                   std::get<env::disk_answer>(std::move(result)), state.read_old};
  self->request(self->spawn(searcher, state.directory), caf::infinite, std::move(task))
      .then([self](event_list& found) { end_search(self, std::move(found)); },
            [self](const caf::error& e) { end_search(self, e); });
}

caf::result<event_list> on_search(history_actor* self, const ask_history& asked) {
  auto& state = self->state;
  if (asked.only_fencing || !state.book.needs_files(wanted_count(asked), asked.filter))
    return from_memory(state.book, asked);
  if (state.searches.size() == max_waiting_searches)
    return caf::make_error(caf::sec::runtime_error, std::string("too many searches are waiting"));
  state.searches.push_back({asked, self->current_sender(), self->make_response_promise()});
  if (state.searches.size() == 1) begin_next_search(self);
  return caf::delegated<event_list>{};
}

caf::behavior keeping(history_actor* self) {
  return {
      [=](const note_command& n) {
        if (!is_for_people(n.what)) return;
        auto& s = self->state;
        auto lost = s.book.lost();
        if (!s.book.note(event_of(n.at, n.what, n.refused, n.context))) return;
        write_history(self);
        const auto& added = s.book.kept().back();
        if (auto level = log_level_of(added))
          s.env->log.write(*level, "history", log_text_of(added, s.env->calendar.now()));
        if (s.book.lost() > lost && lost == 0 && s.failed.empty())
          s.env->log.write(env::log_level::warning, "history", "history entries were not saved: the disk is too slow");
      },
      [=](const note_snapshot& n) {
        if (!n.at_start || self->state.book.kept().empty()) self->state.book.skip_to(n.at);
      },
      [=](const note_recovery& n) {
        event e{.index = n.at,
                .at = n.date,
                .why = reason::operator_request,
                .data = {.kind = event_kind::cluster_recovered, .cause = cut(n.story, max_shown)}};
        if (self->state.book.note(std::move(e))) write_history(self);
      },
      [=](const history_read& r) { on_history_read(self, r.result); },
      [=](const history_written& w) { on_history_written(self, w.result); },
      [=](retry_disk) {
        self->state.pausing = false;
        self->state.is_read ? write_history(self) : ask_history_disk<history_read>(self, history_book::read());
      },
      [=](ask_history_trouble) { return history_trouble{self->state.failed}; },
      [=](ask_kept_events) {
        return kept_events{std::make_shared<const std::vector<event>>(self->state.book.kept_with_incidents())};
      },
      [=](const ask_event& a) { return found_event{self->state.book.find(a.index)}; },
      [=](const ask_entry_ages& a) { return ages_of(self->state.book, a, self->state.env->calendar.now()); },
      [=](const ask_history& a) { return from_memory(self->state.book, a); },
      [=](const search_history& a) { return on_search(self, a.what); },
      [=](read_for_search& r) { on_files(self, r.result); },
  };
}

} // namespace

caf::behavior history(history_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      old_line_reader read_old) {
  auto& state = self->state;
  self->publish(directory, "node/history", "history");
  state.env = env;
  state.directory = directory;
  state.read_old = std::move(read_old);
  self->set_default_handler(caf::skip); // until the files are read
  ask_history_disk<history_read>(self, history_book::read());
  return {[=](const history_read& r) {
    on_history_read(self, r.result);
    self->set_default_handler(caf::print_and_drop);
    self->become(keeping(self));
  }};
}

} // namespace troupe::history
