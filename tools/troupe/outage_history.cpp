#include "tools/troupe/outage_history.hpp"

#include "tools/client/views/json_values.hpp"
#include "tools/client/views/outages.hpp"

#include <algorithm>

namespace troupe::cli {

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

} // namespace troupe::cli
