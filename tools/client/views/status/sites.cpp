#include "tools/client/views/status/sites.hpp"

#include <algorithm>

namespace troupe::cli {

nlohmann::ordered_json sites_json(const console::node_status& s) {
  auto texts = [](const std::vector<node_name>& nodes) {
    auto list = nlohmann::ordered_json::array();
    for (const auto& n : nodes) list.push_back(n.text);
    return list;
  };
  auto out = nlohmann::ordered_json::array();
  for (const auto& site : site_views(s))
    out.push_back({{"site", site.name},
                   {"state", name_of(site.state)},
                   {"nodes", texts(site.nodes)},
                   {"online", texts(site.online)},
                   {"votes", site.votes}});
  return out;
}

} // namespace troupe::cli
