#include "tools/troupe/history_pages.hpp"

#include "messages/events/text.hpp"
#include "tools/client/views/availability.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/outages.hpp"

#include <algorithm>
#include <set>
#include <tuple>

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

namespace outage_history {

// A record lists only its first resources. Of the others, only the latest outage is known.
bool concerns(const outages::record& o, const std::string& name, const console::outage_list& all) {
  const resource_name resource{name};
  const node_name node{name};
  return o.why.resource == resource || o.why.node == node || std::ranges::count(o.other_nodes, node) > 0 ||
         std::ranges::any_of(o.resources, [&](const auto& r) { return r.resource == resource || r.from == node; }) ||
         std::ranges::any_of(all.resources, [&](const auto& r) { return r.resource == resource && r.outage == o.id; });
}

std::vector<outages::account> selected(const console::outage_list& all, const outage_selection& wanted) {
  auto out = all.outages;
  std::erase_if(out, [&](const outages::account& a) {
    const auto is_named = [&](const std::string& name) { return concerns(a.what, name, all); };
    return (wanted.since && a.what.is_over() && a.as_of < *wanted.since) ||
           (wanted.until && *wanted.until < a.what.began) ||
           (!wanted.subjects.empty() && std::ranges::none_of(wanted.subjects, is_named));
  });
  std::ranges::stable_sort(out, {}, [](const outages::account& a) { return a.what.began; });
  auto excess = out.size() - std::min(out.size(), wanted.last);
  std::erase_if(out, [&](const outages::account& a) { return excess > 0 && a.what.is_over() && excess-- > 0; });
  return out;
}

void print_all(const talk_options& o, const std::vector<outages::account>& found, bool with_steps) {
  if (o.json) return print(list_of(found, outage_json));
  auto text = found.empty() ? std::string("No outages.\n") : with_steps ? std::string() : outages_text(found);
  if (with_steps)
    for (const auto& a : found) text += outages_text({a}) + outage_steps_text(a);
  std::fputs(text.c_str(), stdout);
}

} // namespace outage_history

int show_outages(const talk_options& o, const outage_selection& wanted) {
  return ask_for<console::outage_list>(
      o, console::ask_history{.of_outages = true}, [&](const console::outage_list& all) {
        if (!all.has_quorum)
          fail("warning: this node has no quorum. An outage since then is recorded only when quorum returns.");
        outage_history::print_all(o, outage_history::selected(all, wanted), wanted.with_steps);
        return good;
      });
}

int show_availability(const talk_options& o, const console::event_filter& filter,
                      const std::vector<std::string>& unknown_names) {
  const console::ask_history question{.filter = filter, .of_outages = true, .of_availability = true};
  return ask_for<console::outage_list>(o, question, [&](const console::outage_list& answer) -> int {
    if (answer.as_of == stamp{})
      return fail(o, because(refusal_kind::version_mismatch), std::string(no_availability_report));
    for (const auto& name : unknown_names)
      if (!std::ranges::contains(answer.report, name, &outages::availability_line::subject))
        return fail(o, because(refusal_kind::unknown_name, {{"name", name}}),
                    "there is no resource or group '" + name + "'. Run `troupe status` to list the names.");
    if (o.json)
      print(availability_json(answer, filter));
    else
      std::fputs(availability_text(answer, filter).c_str(), stdout);
    return good;
  });
}

namespace incident_search {

constexpr unsigned max_answer_wait = 2; // seconds

// Empty: it is no incident.
std::string kind_of(const console::event_data& d) {
  using console::event_kind, console::event_result;
  if (d.kind == event_kind::fenced) return "node-fenced";
  if (d.kind != event_kind::action_result || d.result == event_result::ok || d.result == event_result::cancelled)
    return {};
  return std::string(d.action == console::event_action::none ? "action" : value_name(d.action)) + "-failed";
}

} // namespace incident_search

std::optional<log_index> end_of_history(talk_options o) {
  o.wait = std::min(o.wait, incident_search::max_answer_wait);
  const auto newest = read_history(o, {.last = 1});
  if (!newest) return std::nullopt;
  return newest->events.empty() ? log_index{} : newest->events.back().index;
}

std::vector<incident> incidents_after(talk_options o, log_index entry) {
  o.wait = std::min(o.wait, incident_search::max_answer_wait);
  const auto newer = read_history(o, {.after = entry});
  if (!newer) return {};
  std::vector<incident> out;
  std::set<std::tuple<std::string, node_name, resource_name>> seen;
  const auto consider = [&](const console::event_data& d) {
    auto kind = incident_search::kind_of(d);
    if (!kind.empty() && seen.emplace(kind, d.node, d.resource).second)
      out.push_back({std::move(kind), d.node, d.resource, console::text_of(d)});
  };
  for (const auto& e : newer->events) {
    if (e.refused != refusal::none) continue;
    consider(e.data);
    std::ranges::for_each(e.parts, consider);
  }
  return out;
}

nlohmann::ordered_json incidents_json(const std::vector<incident>& incidents) {
  using json = nlohmann::ordered_json;
  auto out = json::array();
  for (const auto& each : incidents)
    out.push_back({{"kind", each.kind},
                   {"node", each.node.text},
                   {"resource", each.resource.empty() ? json() : json(each.resource.text)},
                   {"text", each.text}});
  return out;
}

} // namespace troupe::cli
