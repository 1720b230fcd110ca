#include "tools/troupe/history_pages.hpp"

#include "messages/events/text.hpp"

#include <algorithm>

namespace troupe::cli {

namespace history_paging {

constexpr std::size_t first_page_after_index = 100; // usually only a few entries are newer

// An older daemon ignores some or all of the filter, so it is applied again.
std::optional<console::event> matching(const console::event& e, console::event_filter filter) {
  if (e.parts.empty() && e.parts_left_out > 0) filter.subjects.clear(); // the answer had no room for its parts
  auto match = filtered(e, filter);
  if (match && match->parts.size() != e.parts.size()) match->what = console::text_of(*match);
  return match;
}

} // namespace history_paging

std::expected<history_pages, no_answer> read_history(const talk_options& o, history_query query) {
  auto& filter = query.filter;
  // The daemon searches its files only for a request with a filter.
  const bool needs_pages = query.last > console::max_history || query.only_requests;
  if (needs_pages && filter.before == log_index{}) filter.before = log_index{UINT64_MAX};
  auto count =
      std::min(query.last, query.after == log_index{} ? console::max_history : history_paging::first_page_after_index);
  if (query.only_requests) count = console::max_history;
  history_pages out;
  for (;; count = console::max_history) {
    const auto page =
        answer_to<console::event_list>(o, console::ask_history{static_cast<std::uint32_t>(count), filter});
    if (!page) return std::unexpected(page.error());
    for (auto e = page->events.rbegin(); e != page->events.rend() && out.events.size() < query.last; ++e)
      if (auto match = history_paging::matching(*e, filter);
          match && e->index > query.after && !(query.only_requests && e->user.empty()))
        out.events.push_back(std::move(*match));
    if (out.events.size() == query.last) break;
    if (page->events.size() < count) {
      out.missing_before = page->searched_from;
      break;
    }
    const auto& oldest = page->events.front();
    if (oldest.index <= query.after) break;
    if (filter.before != log_index{} && oldest.index >= filter.before) {
      out.missing_before = oldest.at;
      out.daemon_too_old = true;
      break;
    }
    filter.before = oldest.index;
  }
  std::ranges::reverse(out.events);
  return out;
}

} // namespace troupe::cli
