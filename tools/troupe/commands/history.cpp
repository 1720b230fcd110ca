// troupe history: what happened, when, by whom and why.
#include "actors/env/posix_basics.hpp"
#include "messages/types/for_people.hpp"
#include "tools/client/settle/wait.hpp"
#include "tools/client/views/event_json.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/names.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/since.hpp"
#include "tools/client/views/config_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/history_pages.hpp"
#include "tools/troupe/whole_number.hpp"

namespace troupe::cli {

namespace history_detail {

struct options : talk_options {
  std::uint32_t last = 20;
  bool versions = false;
  bool outages = false;
  bool availability = false;
  std::vector<std::string> names;
  std::optional<stamp> since, until;
  bool all = false;
  bool requests = false;
};

int show(const options& o, const history_pages& list) {
  if (o.json) {
    print(list_of(list.events, event_json));
    return good;
  }
  std::vector<table_row> rows;
  for (auto& e : list.events)
    rows.push_back({std::to_string(e.index.value), date_text(e.at),
                    e.user.empty() ? e.node : user_text(e.user) + " on " + e.node, std::string(plain_text(e.why)), display_text(e)});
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

int search(const options& o) {
  if (o.since && o.until && *o.until < *o.since) return fail(o, "--until must not be earlier than --since", usage);
  std::optional<config::cluster> now;
  if (!o.names.empty())
    if (auto read = settle::query<console::config_answer>(o, console::ask_config{})) now = std::move(read->configuration);
  if (o.availability) {
    auto unknown = o.names;
    std::erase_if(unknown, [&](const std::string& name) { return !now || names_in(*now, "resources").contains(name); });
    return show_availability(o, {.subjects = now ? subjects_of(o, *now) : o.names, .since = o.since, .until = o.until}, unknown);
  }
  if (o.outages) {
    for (auto& name : o.names) // its outages stay, so it is only a warning
      if (now && !is_configured(*now, name)) fail("warning: there is no resource, group or node '" + name + "'.");
    return show_outages(o, {now ? subjects_of(o, *now) : o.names, o.since, o.until,
                            o.all ? all_entries : std::size_t{o.last}, o.verbose});
  }
  const console::event_filter filter{.subjects = now ? subjects_of(o, *now) : o.names,
                                     .since = o.since,
                                     .until = o.until,
                                     .without_routine = !o.json && !o.verbose};
  const auto found = read_history(o, {filter, o.all ? all_entries : std::size_t{o.last}, {}, o.requests});
  if (!found) return fail(o, found.error());
  for (auto& name : o.names) // a removed resource still has its history
    if (now && found->events.empty() && !is_configured(*now, name))
      return fail(o, because(refusal_kind::unknown_name, {{"name", name}}), "there is no resource, group, node or fence device '" + name + "'. Run `troupe status` to list the names.");
  const bool is_search = o.all || o.until || !o.names.empty() || o.since || o.last > console::max_history;
  if (is_search && found->missing_before > o.since)
    fail("warning: entries before " + date_text(*found->missing_before) + " may be missing.");
  return show(o, *found);
}

CLI::Option* add_time(CLI::App& sub, const std::string& name, std::optional<stamp>& value, const std::string& what) {
  const auto read = [name, &value](const std::string& text) {
    auto at = parse_since(text, env::posix_calendar{}.now());
    if (!at) throw CLI::ValidationError(name, at.error().text);
    value = *at;
  };
  return sub.add_option_function<std::string>(name, read, what)->type_name("TIME");
}

int show_versions(const options& o, bool only_last) {
  return ask_for<console::version_list>(o, console::ask_versions{}, [&](console::version_list list) {
    if (only_last && list.versions.size() > o.last) list.versions.resize(o.last);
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
                      "  troupe history --outages\n"
                      "  troupe history --availability --since 30d\n"
                      "  troupe history db --since 2h\n"
                      "  troupe history n2 --since '2026-01-31 14:00' --until '2026-01-31 14:30'\n"
                      "  troupe history --all --verbose\n"
                      "  troupe history --requests --since 1d\n"
                      "  troupe history --last 200 --json\n"
                      "  troupe history --versions\n\n"
                      "The text omits clone notifications, and probes that found nothing, unless you\n"
                      "add --verbose. JSON includes them. --since shows all entries from that time on,\n"
                      "unless you add --last.\n\n"
                      "Each node keeps its own history and drops the oldest entries when the file is\n"
                      "full. Fencing and failures are kept longest. --versions shows who applied each\n"
                      "stored configuration, when and why.");
  auto o = std::make_shared<history_detail::options>();
  auto* names = sub.add_option("NAME", o->names, "Only these resources, groups, nodes or devices")->type_name("SUBJECT");
  names->check([](const std::string& text) { return text.empty() ? "must not be empty" : ""; });
  auto* since = history_detail::add_time(sub, "--since", o->since, "An age such as 2h or 3d, or a date in UTC");
  auto* until = history_detail::add_time(sub, "--until", o->until, "Omit newer entries; the same forms as --since");
  auto* last = sub.add_option("--last", o->last, "Number of recent entries to show")
      ->check(whole_number(1))
      ->capture_default_str();
  auto* all = sub.add_flag("--all", o->all, "Show all entries that this node has")->excludes(last);
  auto* requests = sub.add_flag("--requests", o->requests, "Only the requests of users, including refused ones");
  sub.add_flag("-v,--verbose", o->verbose, "Also show notifications, and probes that found nothing");
  auto* outages = sub.add_flag("--outages", o->outages, "One line for each outage, with its downtime; -v adds its steps");
  auto* availability = sub.add_flag("--availability", o->availability, "Availability of each service (default: for 30 days)")
      ->excludes(last, all, requests, outages);
  sub.add_flag("--versions", o->versions, "List the stored configuration versions and their changes")
      ->excludes(names, since, until, all, requests, outages, availability);
  outages->excludes(requests);
  add_talk_options(sub, *o);
  sub.callback([o, last, &chosen] {
    o->all = o->all || (o->since && last->count() == 0);
    chosen = [o, only_last = last->count() > 0] {
      return o->versions ? history_detail::show_versions(*o, only_last) : history_detail::search(*o);
    };
  });
}

} // namespace troupe::cli
