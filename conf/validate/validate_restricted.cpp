// Restricted nodes: every quorum must include a node that can lead, and plain passwords are not hidden from them.
#include "conf/password_patterns.hpp"
#include "conf/reader_view.hpp"
#include "conf/validate/validation.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

#include <algorithm>

namespace troupe::conf::validation {

static void check_restricted_voters(subject& s) {
  auto voters = config::electors(s.c);
  const auto total = voters.size();
  std::erase_if(voters, [&](const node_name& n) { return !config::is_restricted(s.c, n); });
  if (voters.empty() || 2 * voters.size() < total) return;
  s.error({"node", voters.front().text, "restricted"},
          "restricted nodes have " + std::to_string(voters.size()) + " of " + std::to_string(total) +
              " votes, but they cannot lead and must have fewer than half",
          "set light = true on restricted nodes that only run resources, or add unrestricted voters");
}

static void check_plain_passwords(subject& s, const key_path& at, const config::parameters& params,
                                  const node_name& reader) {
  for (const auto& [name, value] : params)
    if (is_secret_name(name) && !is_file_parameter(name) && !value.empty() && config::secret_in(value).empty())
      s.warning(at / "params" / name, "restricted node " + reader.text + " can read this value",
                "store it with `troupe secret set NAME`, and write { secret = \"NAME\" } here");
}

// Only a light node sends no alerts, so only from it can a secret keep these values.
static void check_plain_alerts(subject& s) {
  const auto reader = std::ranges::find_if(s.c.nodes, [](const config::node& n) { return n.restricted && n.light; });
  if (reader == s.c.nodes.end()) return;
  for (const auto& a : s.c.alerts) {
    check_plain_passwords(s, {"alert", a.name.text}, a.params, reader->name);
    if (public_part_of_url(a.url) != a.url)
      s.warning({"alert", a.name.text, "url"}, "restricted node " + reader->name.text + " can read this value",
                "store it with `troupe secret set NAME`, and write { secret = \"NAME\" } here");
  }
}

void check_restricted_nodes(subject& s) {
  const auto first = std::ranges::find(s.c.nodes, true, &config::node::restricted);
  if (first == s.c.nodes.end()) return;
  check_restricted_voters(s);
  check_plain_alerts(s);
  for (const auto& d : s.c.devices) check_plain_passwords(s, {"fence", d.name.text}, d.params, first->name);
  for (const auto& r : s.c.resources)
    if (!r.numbered || r.numbered->number == 0)
      check_plain_passwords(s, {"resource", config::written_name(r)}, r.params, first->name);
}

} // namespace troupe::conf::validation
