#include "conf/cluster/active_nodes.hpp"

#include "conf/cluster/cluster_writer.hpp"

#include <algorithm>
#include <array>

namespace troupe::conf {

namespace node_completion {

constexpr std::array<std::string_view, 7> set_by_join{"addresses", "key",        "witness", "light",
                                                      "opt-in",    "restricted", "site"};

// Null if the key has another type, which the reader reports.
table* table_at(table& parent, const std::string& key) {
  auto found = std::ranges::find(parent, key, &entry::key);
  if (found == parent.end()) found = parent.insert(found, {key, {}, value{{}, table{}}});
  return std::get_if<table>(&found->held.content);
}

} // namespace node_completion

void add_active_nodes(value& root, const config::cluster& active) {
  auto* nodes = node_completion::table_at(std::get<table>(root.content), "node");
  if (nodes == nullptr) return;
  for (auto& s : sections_of(active)) {
    if (s.kind != "node") continue;
    const bool omitted = find(*nodes, s.name) == nullptr;
    auto* given = node_completion::table_at(*nodes, s.name);
    for (auto& e : s.content) {
      const bool inherited = omitted || std::ranges::count(node_completion::set_by_join, e.key) > 0;
      if (given != nullptr && inherited && find(*given, e.key) == nullptr) given->push_back(std::move(e));
    }
  }
}

} // namespace troupe::conf
