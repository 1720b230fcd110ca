#include "tools/client/views/status/sites.hpp"

#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::cli {

nlohmann::ordered_json sites_json(const console::node_status& s) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& site : site_views(s))
    out.push_back({{"site", site.name},
                   {"state", name_of(site.state)},
                   {"nodes", texts_of(site.nodes)},
                   {"online", texts_of(site.online)},
                   {"votes", site.votes}});
  return out;
}

} // namespace troupe::cli
