#include "tools/troupe/setup/new_api_token.hpp"

#include "conf/toml/units.hpp"
#include "messages/config/token_access.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/setup/new_token.hpp"
#include "transport/enrollment/api_token.hpp"

#include <fmt/format.h>

namespace troupe::cli::setup {

namespace new_api_token {

std::string lifetime_text(duration lifetime) {
  constexpr std::chrono::hours day{24};
  return lifetime % day == duration{} ? fmt::format("{}d", lifetime / day) : conf::text_of(lifetime);
}

std::string rights_text(const config::cluster& c, const std::string& name) {
  const auto user = config::api_token_mark + name;
  std::string rights;
  for (const auto& [right, users] : c.access)
    if (config::is_open_to_tokens(right) && std::ranges::count(users, user) > 0)
      rights += fmt::format(", {}", name_of(right));
  if (!rights.empty()) return fmt::format("Rights of {}: read{}.\n", user, rights);
  return fmt::format("{0} has read-only access. To allow commands, add {0} to keys of [access], such as "
                     "access.standby.\n",
                     user);
}

} // namespace new_api_token

int create_api_token(const talk_options& o, const console::node_status& status, const config::cluster& c,
                     const std::string& name, duration lifetime) {
  using namespace new_api_token;
  if (auto allowed = check_node_creates_tokens(status, c); !allowed)
    return fail(o, because(refusal_kind::permission_denied), allowed.error().text);
  const auto milliseconds = std::chrono::ceil<std::chrono::milliseconds>(lifetime);
  nlohmann::ordered_json out{{"role", "api"}, {"name", name}, {"expires_in_ms", milliseconds.count()}};
  if (o.dry_run) {
    if (!o.json)
      fmt::print("An API token would be created, valid for {}.\n{}", lifetime_text(lifetime), rights_text(c, name));
    return end_dry_run(o, true, out);
  }

  transport::enrollment::api_secret secret{};
  env::posix_entropy().fill(secret);
  const auto text = transport::enrollment::api_token_text(secret);
  const command::token_created order{transport::enrollment::key_of_api_token(text), {.api = name}, milliseconds};
  const auto done = answer_to<console::ordered>(o, console::order{order});
  if (!done) return fail(o, done.error());
  if (const auto refused = done->what.refused; refused != refusal::none)
    return fail(o, because(console::kind_of(refused)), token_refusal_text(refused));
  const auto id = command::id_of_token(order.key);
  out["id"] = id.text;
  out["token"] = text;
  if (o.json)
    print(with_changed(o, out, true));
  else
    fmt::print("API token, shown only once:\n\n  {}\n\n{}"
               "Keep the token secret. It expires in {}. To revoke it, run `troupe token revoke {}`.\n",
               text, rights_text(c, name), lifetime_text(lifetime), id.text);
  return good;
}

} // namespace troupe::cli::setup
