#include "tools/troupe/history_pages.hpp"

#include <algorithm>

namespace troupe::cli {

namespace history_paging {

constexpr std::size_t first_page_after_index = 100; // usually only a few entries are newer

bool exceeds(const console::event& e, const console::event_filter& filter) {
  return (filter.before != log_index{} && e.index >= filter.before) || (filter.until && e.at > *filter.until);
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
    if (!page->events.empty() && history_paging::exceeds(page->events.back(), filter))
      return std::unexpected(outdated_daemon());
    for (auto e = page->events.rbegin(); e != page->events.rend() && out.events.size() < query.last; ++e)
      if (e->index > query.after && !(query.only_requests && e->user.empty())) out.events.push_back(*e);
    if (out.events.size() == query.last) break;
    if (page->events.size() < count) {
      out.missing_before = page->searched_from;
      break;
    }
    const auto& oldest = page->events.front();
    if (oldest.index <= query.after) break;
    filter.before = oldest.index;
  }
  std::ranges::reverse(out.events);
  return out;
}

} // namespace troupe::cli
