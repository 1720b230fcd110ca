// troupe history: what happened, when, by whom and why.
#include "actors/env/posix_basics.hpp"
#include "tools/client/settle/wait.hpp"
#include "tools/client/views/event_json.hpp"
#include "tools/client/views/names.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/since.hpp"
#include "tools/client/views/versions_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace history_detail {

struct options : talk_options {
  std::uint32_t last = 20;
  bool versions = false;
  std::vector<std::string> names;
  std::optional<stamp> since;
  bool all_since = false; // --since without --last
};

int show(const options& o, const console::event_list& list) {
  if (o.json) {
    auto out = nlohmann::ordered_json::array();
    for (auto& e : list.events) out.push_back(event_json(e));
    print(out);
    return good;
  }
  std::vector<table_row> rows;
  for (auto& e : list.events)
    rows.push_back({std::to_string(e.index.value), text_of(e.at), e.user.empty() ? e.node : e.user + " on " + e.node,
                    std::string(plain_text(e.why)), display_text(e)});
  std::fputs(table_of(rows).c_str(), stdout);
  return good;
}

// A group includes its members, and a member the requests for its group.
std::vector<std::string> subjects_of(const options& o, const config::cluster& c) {
  auto subjects = o.names;
  for (auto& g : c.groups)
    for (auto& member : g.members) {
      if (std::ranges::count(o.names, g.name.text) > 0) subjects.push_back(member.text);
      if (std::ranges::count(o.names, member.text) > 0) subjects.push_back(g.name.text);
    }
  return subjects;
}

bool is_configured(const config::cluster& c, const std::string& name) {
  return names_in(c, "").contains(name) || names_in(c, "tickets").contains(name) ||
         std::ranges::count(c.devices, device_name{name}, &config::fence_device::name) > 0;
}

// A daemon up to level 8 ignores the filter, so it is applied here as well.
int search(const options& o) {
  auto now = settle::query<console::config_answer>(o, console::ask_config{});
  console::event_filter filter{now ? subjects_of(o, now->configuration) : o.names, o.since};
  return ask_for<console::event_list>(o, console::ask_history{console::max_history, filter}, [&](const console::event_list& all) {
    console::event_list found;
    for (auto& e : all.events)
      if (auto match = filtered(e, filter)) found.events.push_back(std::move(*match));
    for (auto& name : o.names) // a removed resource still has its history
      if (now && found.events.empty() && !is_configured(now->configuration, name))
        return fail(o, because(refusal_kind::unknown_name, {{"name", name}}), "there is no resource, group, node or fence device '" + name + "'. Run `troupe status` to list the names.");
    const bool is_cut = all.events.size() == console::max_history;
    auto from = is_cut ? all.events.front().at : all.searched_from;
    if (!o.all_since && found.events.size() >= o.last)
      found.events.erase(found.events.begin(), found.events.end() - o.last);
    else if (from && from > o.since)
      fail("warning: entries before " + text_of(*from) +
           (is_cut ? " are not shown. See the file `history` in the data directory." : " may be missing."));
    return show(o, found);
  });
}

int show_versions(const options& o) {
  return ask_for<console::version_list>(o, console::ask_versions{}, [&](const console::version_list& list) {
    if (o.json)
      print(versions_json(list));
    else
      std::fputs(versions_text(list).c_str(), stdout);
    return good;
  });
}

} // namespace history_detail

void add_history(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "history", "Show past events: failures, failovers, fencing and changes",
                      "  troupe history\n"
                      "  troupe history db --since 2h\n"
                      "  troupe history n2 --since '2026-01-31 14:00'\n"
                      "  troupe history --last 200 --json\n"
                      "  troupe history --versions\n\n"
                      "Each node keeps its own history and drops the oldest entries when the file is\n"
                      "full. Fencing and failures are kept longest. --versions shows who applied each\n"
                      "stored configuration, when and why.");
  auto o = std::make_shared<history_detail::options>();
  auto* names = sub.add_option("NAME", o->names, "Only these resources, groups, nodes or devices")->type_name("SUBJECT");
  names->check([](const std::string& text) { return text.empty() ? "must not be empty" : ""; });
  auto read_since = [o](const std::string& text) {
    auto at = parse_since(text, env::posix_calendar{}.now());
    if (!at) throw CLI::ValidationError("--since", at.error().text);
    o->since = *at;
  };
  auto* since = sub.add_option_function<std::string>("--since", read_since, "An age such as 2h or 3d, or a date in UTC");
  since->type_name("TIME");
  auto* last = sub.add_option("--last", o->last, "Number of recent entries to show")
      ->check(CLI::Range(std::size_t{1}, console::max_history))
      ->capture_default_str();
  sub.add_flag("--versions", o->versions, "List the stored configuration versions and their changes")
      ->excludes(names)
      ->excludes(since);
  add_talk_options(sub, *o);
  sub.callback([o, last, &chosen] {
    o->all_since = o->since && last->count() == 0;
    chosen = [o] {
      if (o->versions) return history_detail::show_versions(*o);
      if (o->since || !o->names.empty()) return history_detail::search(*o);
      return ask_for<console::event_list>(*o, console::ask_history{o->last},
                                          [o](const auto& list) { return history_detail::show(*o, list); });
    };
  });
}

} // namespace troupe::cli
