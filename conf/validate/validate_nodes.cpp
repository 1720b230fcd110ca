#include "conf/toml/units.hpp"
#include "conf/validate/validation.hpp"

#include <algorithm>

namespace troupe::conf::validation {

static void check_identities(subject& s) {
  std::map<public_key, std::string> keys;
  std::map<config::address, std::string> addresses;
  for (const auto& n : s.c.nodes) {
    key_path at{"node", n.name.text};
    if (auto [other, fresh] = keys.emplace(n.key, n.name.text); !fresh)
      s.error(at / "key", "the key of node '" + other->second + "' again",
              "each node has a key of its own: `troupe keygen`");
    for (std::size_t i = 0; i < n.addresses.size(); ++i) {
      const auto& a = n.addresses[i];
      if (is_wildcard(a))
        s.error((at / "addresses")[i], "nobody can be reached at a wildcard address",
                "write the address that the others see");
      else if (auto [other, fresh] = addresses.emplace(a, n.name.text); !fresh)
        s.error((at / "addresses")[i], text_of(a) + " is an address of node '" + other->second + "' already",
                "each address is named once");
    }
  }
}

static std::string joined(const std::vector<node_name>& names) {
  std::string out;
  for (const auto& n : names) out += (out.empty() ? "" : ", ") + n.text;
  return out;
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
      s.error(at, "it says `voter` as well", "remove that: a witness votes where it makes the number of voters odd");
    else if (std::ranges::find(voters, n.name) == voters.end() && !voters.empty())
      s.warning(at, "it has no vote, for " + joined(voters) + " are an odd number without it",
                "remove this node, or keep it for the day when their number is even");
  }
  for (std::size_t i = 0; i < s.c.locations.size(); ++i)
    if (const auto& l = s.c.locations[i]; l.weight.value() > 0 && config::is_witness(s.c, l.node))
      s.warning(key_path{"location"}[i] / "node", "'" + l.node.text + "' is a witness: nothing runs there",
                "name another node");
}

static void check_voters(subject& s) {
  auto voters = config::electors(s.c);
  auto count = voters.size();
  auto majority = count / 2 + 1;
  check_witnesses(s, voters);
  if (std::ranges::all_of(s.c.nodes, &config::node::witness)) {
    s.error({"node"}, "all nodes are witnesses, which run nothing", "remove witness = true from those that shall");
  } else if (count == 0) {
    s.error({"node"}, "no node may vote", "remove voter = false from an odd number of nodes, three for example");
  } else if (count > config::max_voters) {
    s.error({"node"}, std::to_string(count) + " voters: " + joined(voters),
            "at most " + std::to_string(config::max_voters) + "; the others follow the log without a vote");
  } else if (count == 2 && !can_be_proved_dead(s.c, voters)) {
    s.warning({"node"},
              "two voters (" + joined(voters) + "): the loss of either stops the cluster, as one voter's would",
              "give each a fence device, then the other one goes on alone; or a third machine as their witness");
  } else if (count % 2 == 0 && !can_be_proved_dead(s.c, voters)) {
    s.warning({"node"},
              std::to_string(count) + " voters (" + joined(voters) + ") bear the loss of " +
                  std::to_string(count - majority) + ", as " + std::to_string(count - 1) + " would",
              "make their number odd");
  } else if (count == 1 && std::ranges::count(s.c.nodes, false, &config::node::light) > 1) {
    s.warning({"node"}, "one voter (" + voters.front().text + "): its loss stops the cluster",
              "let three nodes vote; a small machine is enough for the third, as a witness");
  }
}

void check_nodes(subject& s) {
  if (s.c.nodes.empty()) {
    s.error({"node"}, "no node", "add [node.NAME] with its key and addresses");
    return;
  }
  check_identities(s);
  check_voters(s);
}

} // namespace troupe::conf::validation
