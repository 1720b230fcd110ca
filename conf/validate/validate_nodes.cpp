#include "conf/toml/units.hpp"
#include "conf/validate/validation.hpp"
#include "messages/config/sites.hpp"
#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::conf::validation {

static void check_identities(subject& s) {
  std::map<public_key, std::string> keys;
  std::map<config::address, std::string> addresses;
  for (const auto& n : s.c.nodes) {
    key_path at{"node", n.name.text};
    if (auto [other, fresh] = keys.emplace(n.key, n.name.text); !fresh)
      s.error(at / "key", "duplicate of the key of node '" + other->second + "'", "run `troupe keygen` on each node");
    for (std::size_t i = 0; i < n.addresses.size(); ++i) {
      const auto& a = n.addresses[i];
      if (is_wildcard(a))
        s.error((at / "addresses")[i], "other nodes cannot connect to a wildcard address",
                "write the node's real address");
      else if (auto [other, fresh] = addresses.emplace(a, n.name.text); !fresh)
        s.error((at / "addresses")[i], text_of(a) + " is already an address of node '" + other->second + "'",
                "use each address only once");
    }
  }
}

// Half of them may go on alone then.
static bool can_be_proved_dead(const config::cluster& c, const std::vector<node_name>& voters) {
  return std::ranges::all_of(voters, [&](const node_name& v) { return config::can_be_proved_dead(c, v); });
}

static void check_witnesses(subject& s, const std::vector<node_name>& voters) {
  for (const auto& n : s.c.nodes) {
    if (!n.witness) continue;
    key_path at{"node", n.name.text, "witness"};
    if (n.voter)
      s.error(at, "cannot be combined with `voter`",
              "remove `voter`: a witness votes whenever that makes the number of "
              "voters odd");
    else if (std::ranges::find(voters, n.name) == voters.end() && !voters.empty())
      s.warning(
          at, "the witness has no vote, because the number of voters (" + join_names(voters) + ") is already odd",
          voters.size() == config::max_voters && !config::has_several_sites(s.c)
              ? "if the other nodes are in two data centres, give each a `site`; otherwise the witness is not needed"
              : "remove this node, or keep it until the number is even");
  }
  for (std::size_t i = 0; i < s.c.locations.size(); ++i)
    if (const auto& l = s.c.locations[i]; l.weight.value() > 0 && config::is_witness(s.c, l.node))
      s.warning(key_path{"location"}[i] / "node", "'" + l.node.text + "' is a witness and cannot run resources",
                "name another node");
}

static void check_voters(subject& s) {
  auto voters = config::electors(s.c);
  auto count = voters.size();
  auto majority = count / 2 + 1;
  check_witnesses(s, voters);
  if (std::ranges::all_of(s.c.nodes, &config::node::witness)) {
    s.error({"node"}, "all nodes are witnesses, so no resource can run",
            "remove witness = true from at least one node");
  } else if (count == 0) {
    s.error({"node"}, "no node may vote", "remove voter = false from an odd number of nodes, three for example");
  } else if (count > config::max_voters) {
    s.error({"node"}, std::to_string(count) + " voters: " + join_names(voters),
            "at most " + std::to_string(config::max_voters) + " are allowed, so remove voter = true from the others");
  } else if (count == 2 && !can_be_proved_dead(s.c, voters)) {
    s.warning({"node"}, "two voters (" + join_names(voters) + "): the cluster loses quorum if either fails",
              "add a fence device for each node, or add a witness");
  } else if (count % 2 == 0 && !can_be_proved_dead(s.c, voters) && !config::has_several_sites(s.c)) {
    s.warning({"node"},
              std::to_string(count) + " voters (" + join_names(voters) + ") tolerate the loss of " +
                  std::to_string(count - majority) + ", no more than " + std::to_string(count - 1) + " would",
              "use an odd number of voters");
  } else if (count == 1 && std::ranges::count(s.c.nodes, false, &config::node::light) > 1) {
    s.warning({"node"}, "one voter (" + voters.front().text + "): the cluster loses quorum if it fails",
              "use three voters, one of which can be a small witness");
  }
}

void check_nodes(subject& s) {
  if (s.c.nodes.empty()) {
    s.error({"node"}, "no nodes are configured", "add [node.NAME] with its key and addresses");
    return;
  }
  for (const auto& n : s.c.nodes)
    if (n.attributes.size() > config::max_attributes)
      s.error({"node", n.name.text, "attributes"}, std::to_string(n.attributes.size()) + " entries are too many",
              "at most " + std::to_string(config::max_attributes) + " are allowed");
  check_identities(s);
  check_voters(s);
}

} // namespace troupe::conf::validation
