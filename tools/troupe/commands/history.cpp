// troupe history: what happened, when, by whom and why.
#include "tools/client/views/event_json.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/versions_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace history_detail {

struct options : talk_options {
  std::uint32_t last = 20;
  bool versions = false;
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
                      "  troupe history --last 200 --json\n"
                      "  troupe history --versions\n\n"
                      "Each node keeps its own history and drops the oldest entries when the file is\n"
                      "full. --versions shows who applied each stored configuration, when and why.");
  auto o = std::make_shared<history_detail::options>();
  sub.add_option("--last", o->last, "Number of recent entries to show")
      ->check(CLI::Range(std::size_t{1}, console::max_history))
      ->capture_default_str();
  sub.add_flag("--versions", o->versions, "List the stored configuration versions and their changes");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      if (o->versions) return history_detail::show_versions(*o);
      return ask_for<console::event_list>(*o, console::ask_history{o->last},
                                          [o](const auto& list) { return history_detail::show(*o, list); });
    };
  });
}

} // namespace troupe::cli
