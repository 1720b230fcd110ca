#include "tools/troupe/setup/new_token.hpp"

#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/troupe/setup/network.hpp"

#include <fmt/format.h>

namespace troupe::cli::setup {

// This node on up to two networks, then other online nodes, so that the token outlives the loss of this node.
static std::vector<transport::enrollment::contact> contacts_of(const console::node_status& s,
                                                               const config::cluster& c) {
  std::vector<transport::enrollment::contact> out;
  auto add = [&](const node_name& name, std::size_t network) {
    const auto* n = config::find_node(c, name);
    if (n == nullptr || n->restricted || network >= n->addresses.size()) return;
    if (out.size() < transport::enrollment::max_contacts)
      out.push_back({endpoint_of(n->addresses[network]), transport::enrollment::fingerprint_of(n->key)});
  };
  add(s.node, 0);
  add(s.node, 1);
  for (const auto& m : s.cluster->members)
    if (m.node != s.node && m.here == console::presence::joined && !m.light && !m.witness) add(m.node, 0);
  return out;
}

result<void> check_node_creates_tokens(const console::node_status& status, const config::cluster& c) {
  if (const auto* self = config::find_node(c, status.node); self == nullptr || self->restricted)
    return failure(status.node.text + " may not create tokens. Run this command on an unrestricted node.");
  return {};
}

std::string token_refusal_text(refusal refused) {
  if (refused != refusal::too_large) return "refused: " + std::string(plain_text(refused));
  return fmt::format("the cluster already has {} valid tokens. Revoke one with `troupe token revoke`.",
                     command::max_tokens);
}

result<void> check_can_create_token(const console::node_status& status, const config::cluster& c, duration lifetime) {
  if (auto allowed = check_node_creates_tokens(status, c); !allowed) return allowed;
  if (lifetime > command::max_token_lifetime)
    return failure("a token can be valid for at most " + conf::text_of(duration{command::max_token_lifetime}) +
                   ". Use a shorter --ttl.");
  return {};
}

result<new_token> create_token(const talk_options& o, const console::node_status& status,
                               const command::token_grant& grant, duration lifetime) {
  auto active = check_has_cluster(status).and_then([&] { return query_config(o); });
  if (!active) return std::unexpected(active.error());
  if (auto allowed = check_can_create_token(status, active->configuration, lifetime); !allowed)
    return std::unexpected(allowed.error());
  transport::enrollment::join_token token{
      {}, transport::enrollment::tag_of(status.cluster->lineage), contacts_of(status, active->configuration)};
  env::posix_entropy().fill(token.secret);
  command::token_created order{token.key_pair().key(), grant, std::chrono::ceil<std::chrono::milliseconds>(lifetime)};
  auto done = query<console::ordered>(o, console::order{order});
  if (!done) return std::unexpected(done.error());
  if (done->what.refused != refusal::none) return failure(token_refusal_text(done->what.refused));

  new_token out{command::id_of_token(order.key), transport::enrollment::text_of(token), {}, {}};
  out.join_command = "troupe join " + out.text;
  if (grant.role != command::node_role::full) out.join_command += fmt::format(" --{}", name_of(grant.role));
  if (!grant.node.empty()) out.join_command += " --name " + grant.node.text;
  const bool replaces = config::find_node(active->configuration, grant.node) != nullptr;
  out.instructions =
      fmt::format("To {}, run this on {} as root:\n\n  {}\n\n"
                  "Keep the token secret. It expires in {}. To revoke it, run `troupe token revoke {}`.\n",
                  replaces ? "replace " + grant.node.text : "add a node", replaces ? "the new machine" : "it",
                  out.join_command, conf::text_of(lifetime), out.id.text);
  return out;
}

} // namespace troupe::cli::setup
