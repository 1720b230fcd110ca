// For tests of directives: n1 and n2 are at site "a", and db is in the group "shop" with "app".
#pragma once

#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <algorithm>

namespace troupe::cluster::test {

inline config::cluster with_site_and_group() {
  auto c = three_nodes();
  c.nodes[0].site = c.nodes[1].site = "a";
  auto app = c.resources[0];
  app.name = resource_name{"app"};
  c.resources.insert(c.resources.begin(), app);
  auto& shop = c.groups.emplace_back();
  shop.name = config::group_name{"shop"};
  shop.members = {resource_name{"db"}, app.name};
  return c;
}

struct claim_script : script {
  using kind = command::directive_kind;
  using origins = std::vector<command::origin_kind>;

  explicit claim_script(config::cluster c = with_site_and_group(), std::uint32_t level = known_level)
    : script(std::move(c), level) {
    for (const auto* name : {"n1", "n2", "n3"}) {
      say(command::node_joined{node_name{name}, machine_id{mark(unsigned(name[1]))}, boot_id{mark(1)}, {}, known_level},
          name);
      for (const auto& r : std::vector(s.config().value.resources)) probe(name, r.name.text.c_str());
    }
  }

  refusal set(kind what, const char* subject, config::role role = {}) {
    return operator_says(command::directive{.kind = what, .subject = subject, .role = role});
  }
  refusal lift(kind what, const char* subject) {
    return operator_says(command::directive{.kind = what, .subject = subject, .lifted = true});
  }
  refusal fail(const char* resource, const char* name, config::consequence policy) {
    return report(name, {command::monitored{resource_name{resource}, 0, false, 1, {}, policy}});
  }
  template <class Change>
  refusal reconfigure(Change change) {
    auto next = s.config().value;
    change(next);
    return operator_says(command::config_set{s.version_of(configuration_key{}), next});
  }
  refusal remove(const char* resource) {
    return reconfigure([name = resource_name{resource}](config::cluster& c) {
      std::erase_if(c.resources, [&](const auto& r) { return r.name == name; });
      std::erase_if(c.tickets, [&](const auto& t) { return t.what == name.text; });
      for (auto& g : c.groups) std::erase(g.members, name);
      std::erase_if(c.groups, [](const auto& g) { return g.members.empty(); });
    });
  }

  [[nodiscard]] origins claims(kind what, const char* subject) const {
    origins out;
    if (const auto* found = s.find(directive_key{what, subject}))
      for (const auto* claim : claims_of(found->value)) out.push_back(claim->origin.kind);
    return out;
  }
  [[nodiscard]] bool survives_snapshot() const {
    const auto read = decode_snapshot(encode_snapshot(s));
    const auto same = [](const auto& a, const auto& b) { return a.second.value == b.second.value; };
    return read && std::ranges::equal(read->all<directive_key>(), s.all<directive_key>(), same) &&
           std::ranges::equal(read->all<kept_version_key>(), s.all<kept_version_key>(), same);
  }
};

} // namespace troupe::cluster::test
