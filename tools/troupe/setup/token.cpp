// troupe token create|list|revoke
#include "conf/toml/units.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/setup/new_api_token.hpp"
#include "tools/troupe/setup/new_token.hpp"
#include "tools/troupe/setup/options.hpp"
#include "tools/troupe/setup/replacement.hpp"
#include "transport/enrollment/api_token.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace setup::token_command {

using json = nlohmann::ordered_json;

struct options : talk_options {
  std::vector<std::string> ids;
  command::token_grant grant;
  node_name replaced;
  duration lifetime = default_token_lifetime;
};

int create_with(const options& o, const console::node_status& status, const config::cluster& c) {
  if (o.grant.is_for_api()) return create_api_token(o, status, c, o.grant.api, o.lifetime);
  auto grant = o.grant;
  if (!o.replaced.empty()) {
    auto replacing = replacement_grant(*status.cluster, c, o.replaced);
    if (!replacing) return fail(o, replacing.error());
    grant = *replacing;
  }
  const auto advice = o.replaced.empty() ? std::string() : replacement_advice(c, o.replaced);
  json out{{"role", name_of(grant.role)}, {"expires_in_ms", o.lifetime / std::chrono::milliseconds{1}}};
  if (!o.replaced.empty()) out["fence_devices"] = devices_of(c, o.replaced);
  if (o.dry_run) {
    if (auto allowed = check_can_create_token(status, c, o.lifetime); !allowed) return fail(o, allowed.error().text);
    if (!o.json) fmt::print("A token would be created, valid for {}.\n{}", conf::text_of(o.lifetime), advice);
    return end_dry_run(o, true, out);
  }
  auto token = create_token(o, status, grant, o.lifetime);
  if (!token) return fail(o, token.error().text);
  out.update(json{{"id", token->id.text}, {"token", token->text}, {"join_command", token->join_command}});
  if (o.json)
    print(with_changed(o, out, true));
  else
    fmt::print("{}{}", advice.empty() ? advice : advice + "\n", token->instructions);
  return good;
}

int create(const options& o, const console::node_status& status) {
  return ask_for<console::config_answer>(
      o, console::ask_config{}, [&](const auto& active) { return create_with(o, status, active.configuration); });
}

json token_json(const console::token_line& t) {
  return {{"id", t.id.text},
          {"state", name_of(t.state)},
          {"role", t.grant.is_for_api() ? "api" : name_of(t.grant.role)},
          {"name", t.grant.is_for_api() ? json(t.grant.api) : json()},
          {"node", t.grant.node.empty() ? json() : json(t.grant.node.text)},
          {"uses", t.uses},
          {"max_uses", t.grant.max_uses == 0 ? json() : json(t.grant.max_uses)},
          {"expires_in_ms", t.state == command::token_state::valid ? json(t.left.count()) : json()},
          {"created_by", t.created_by}};
}

table_row token_row(const console::token_line& t) {
  auto minutes = std::chrono::ceil<std::chrono::minutes>(t.left).count();
  constexpr int day = 24 * 60;
  const auto left = t.state != command::token_state::valid ? "-"
                    : minutes > 7 * day                    ? fmt::format("{}d", minutes / day)
                                                           : fmt::format("{}h {:02}m", minutes / 60, minutes % 60);
  if (t.grant.is_for_api())
    return {t.id.text, std::string(name_of(t.state)), left, "api @" + t.grant.api, "-", "-", t.created_by};
  return {t.id.text,
          std::string(name_of(t.state)),
          left,
          t.grant.role == command::node_role::full ? "any" : std::string(name_of(t.grant.role)),
          t.grant.node.empty() ? "any" : t.grant.node.text,
          t.grant.max_uses == 0 ? std::to_string(t.uses) : fmt::format("{} of {}", t.uses, t.grant.max_uses),
          t.created_by};
}

int list(const options& o, const console::node_status&) {
  return ask_for<console::token_list>(o, console::ask_tokens{}, [&](console::token_list all) {
    std::ranges::stable_sort(all.tokens, std::greater{}, &console::token_line::left);
    auto items = json::array();
    std::vector<table_row> rows{{"ID", "STATE", "EXPIRES IN", "ROLE", "NODE", "USES", "CREATED BY"}};
    for (const auto& t : all.tokens) {
      items.push_back(token_json(t));
      rows.push_back(token_row(t));
    }
    if (o.json)
      print({{"tokens", items}});
    else
      fmt::print("{}", all.tokens.empty() ? "No tokens. Run `troupe token create` to create one.\n" : table_of(rows));
    return good;
  });
}

// Only an ID goes into the log, never a mistyped token.
std::optional<command::token_id> id_in(const std::string& text) {
  if (auto token = transport::enrollment::parse_token(text)) return command::id_of_token(token->key_pair().key());
  if (text.starts_with(transport::enrollment::api_token_prefix))
    return command::id_of_token(transport::enrollment::key_of_api_token(text));
  bool is_id = text.size() == command::id_of_token({}).text.size() &&
               text.find_first_not_of("0123456789abcdef") == std::string::npos;
  return is_id ? std::optional(command::token_id{text}) : std::nullopt;
}

int fail_unknown_token(const options& o) {
  return fail(o, because(refusal_kind::unknown_token), "no such token. Run `troupe token list` to see the IDs.");
}

json revoked_json(const std::vector<command::token_id>& ids) {
  return {{"id", ids.front().text}, {"ids", texts_of(ids)}};
}

int send_revocations(const options& o, const std::vector<command::token_id>& ids) {
  bool changed = false;
  for (const auto& id : ids) {
    const auto done = answer_to<console::ordered>(o, console::order{command::token_revoked{id}});
    if (!done) return fail(o, done.error());
    const auto refused = done->what.refused;
    const bool is_unknown = refused == refusal::no_directive;
    if (is_unknown && !o.if_needed) return fail_unknown_token(o);
    if (!is_unknown && refused != refusal::none && refused != refusal::nothing_changes)
      return fail(o, because(console::kind_of(refused)), "refused: " + std::string(plain_text(refused)));
    changed = changed || refused == refusal::none;
    if (o.json) continue;
    if (is_unknown)
      fmt::print("Nothing to do: there is no token {}.\n", id.text);
    else
      fmt::print("Token {} is revoked. Any nodes that joined with it stay in the cluster.\n", id.text);
  }
  if (o.json) print(with_changed(o, revoked_json(ids), changed));
  return good;
}

int revoke(const options& o, const console::node_status&) {
  std::vector<command::token_id> ids;
  for (const auto& text : o.ids) {
    const auto id = id_in(text);
    if (!id) return fail_unknown_token(o);
    ids.push_back(*id);
  }
  // This node's list may be behind the log, so it is never the reason to skip a revocation.
  if (!o.dry_run && ids.size() == 1) return send_revocations(o, ids);
  return ask_for<console::token_list>(o, console::ask_tokens{}, [&](const console::token_list& all) {
    bool changes = false;
    for (const auto& id : ids) {
      const auto found = std::ranges::find(all.tokens, id, &console::token_line::id);
      if (found == all.tokens.end() && !o.if_needed) return fail_unknown_token(o);
      changes = changes || (found != all.tokens.end() && found->state != command::token_state::revoked);
    }
    return o.dry_run ? end_dry_run(o, changes, revoked_json(ids)) : send_revocations(o, ids);
  });
}

int run(const options& o, int (*action)(const options&, const console::node_status&)) {
  const console::ask_status question{.up_to_date = o.dry_run};
  return ask_for<console::node_status>(o, question, [&](const console::node_status& status) {
    const auto member = check_has_cluster(status);
    return member ? action(o, status) : fail(o, because(refusal_kind::no_cluster), member.error().text);
  });
}

} // namespace setup::token_command

void add_token(CLI::App& troupe, work& chosen) {
  namespace token = setup::token_command;
  auto& sub = declare(troupe, "token", "Create, list or revoke tokens for `troupe join` or the HTTP API",
                      "  troupe token create\n"
                      "  troupe token create --witness --node w1 --ttl 10m\n"
                      "  troupe token create --replace n2\n"
                      "  troupe token create --api ci --ttl 90d\n"
                      "  troupe token list\n"
                      "  troupe token revoke 3f9a1c07be\n\n"
                      "A token is shown only once. Without --witness or --light, its holder can add a\n"
                      "fully trusted node, which amounts to root access on all nodes.\n\n"
                      "With --replace, a new machine takes the place of a node that has left or is\n"
                      "fenced. It keeps the node's name, settings, locations and fence devices.\n\n"
                      "With --api, the token is for `troupe-web --api`, and cannot add a node. It can\n"
                      "read the state, and has the rights that [access] lists for @NAME.");
  auto o = std::make_shared<token::options>();
  auto action = std::make_shared<std::string>();
  sub.add_option("ACTION", *action, "create, list or revoke")
      ->required()
      ->check(CLI::IsMember({"create", "list", "revoke"}));
  sub.add_option("ID", o->ids, "The tokens to revoke, or their IDs");
  add_duration_option(
      sub, "--ttl", o->lifetime, "How long the token is valid, at most 7d; with --api, 365d",
      {.least = std::chrono::seconds{1}, .most = command::max_api_token_lifetime, .bare_seconds = false})
      ->default_str(conf::text_of(o->lifetime));
  setup::add_role_flags(sub, o->grant.role, "Allow only");
  setup::add_name_option(sub, "--node", o->grant.node.text,
                         "Allow only this node name; an offline node of that name is replaced");
  sub.add_option("--uses", o->grant.max_uses, "Allow only this many joins")
      ->check(CLI::Range(std::size_t{1}, config::max_nodes));
  setup::add_name_option(sub, "--replace", o->replaced.text, "Let one new machine take the place of this node")
      ->type_name("NODE")
      ->excludes("--node", "--uses", "--witness", "--light");
  setup::add_name_option(sub, "--api", o->grant.api, "Create an API token with the rights of @NAME")
      ->excludes("--node", "--uses", "--witness", "--light", "--replace");
  add_change_flags(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, action, &sub, &chosen] {
    if ((*action == "revoke") == o->ids.empty())
      throw CLI::ValidationError("`token " + *action + (o->ids.empty() ? "` needs an ID" : "` takes no ID"));
    for (const char* flag : {"--ttl", "--witness", "--light", "--node", "--uses", "--replace", "--api"})
      if (*action != "create" && sub.count(flag) > 0) throw CLI::ValidationError(flag, "only for `token create`");
    if (o->lifetime > o->grant.max_lifetime())
      throw CLI::ValidationError("--ttl", "a join token can be valid for at most 7d");
    auto* function = *action == "create" ? token::create : *action == "list" ? token::list : token::revoke;
    chosen = [o, function] { return token::run(*o, function); };
  });
}

} // namespace troupe::cli
