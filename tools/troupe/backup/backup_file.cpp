#include "tools/troupe/backup/backup_file.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/saved_text.hpp"
#include "conf/sealed.hpp"
#include "messages/types/digest.hpp"
#include "messages/types/text.hpp"

#include <nlohmann/json.hpp>
#include <sodium.h>

#include <algorithm>
#include <stdexcept>

namespace troupe::backup {

namespace file_detail {

using json = nlohmann::ordered_json;
using kind = command::directive_kind;

constexpr std::string_view magic = "troupe-backup ";
constexpr std::string_view plain_version = "1 ", encrypted_version = "2 ";
constexpr const char* key_name = "backup key"; // no secret has a space in its name
constexpr const char* not_a_backup =
    "not a Troupe backup. Use a file from `troupe backup`, or `troupe apply` for a cluster.toml";

const std::map<kind, std::string> kinds{{kind::standby, "standby"},
                                        {kind::maintenance, "maintenance"},
                                        {kind::target_role, "target_role"},
                                        {kind::move, "move"},
                                        {kind::ban, "ban"}};
const std::map<config::role, std::string> roles{
    {config::role::stopped, "stopped"}, {config::role::started, "started"}, {config::role::promoted, "promoted"}};

template <class Enum>
Enum value_named(const std::map<Enum, std::string>& names, const json& name) {
  for (const auto& [value, known] : names)
    if (name == known) return value;
  throw std::invalid_argument("unknown value " + name.dump());
}

std::string header_for(std::string_view version, std::string_view body) {
  return std::string(magic).append(version).append(to_hex(digest_of({view_of(body)})));
}

// The JSON library copies and prints by recursion, so deep nesting would overflow the stack.
bool is_nested_too_deeply(std::string_view body) {
  constexpr int max_depth = 16;
  int depth = 0;
  bool quoted = false;
  for (std::size_t at = 0; at < body.size() && depth <= max_depth; ++at) {
    const char c = body[at];
    if (c == '"') quoted = !quoted;
    if (quoted && c == '\\') ++at;
    if (!quoted && (c == '[' || c == '{')) ++depth;
    if (!quoted && (c == ']' || c == '}')) --depth;
  }
  return depth > max_depth;
}

// The JSON library would cast any number, even one that does not fit.
stamp date_from(const json& milliseconds) {
  constexpr std::uint64_t latest = stamp::duration::max().count();
  if (!milliseconds.is_number_unsigned() || milliseconds.get<std::uint64_t>() > latest)
    throw std::invalid_argument("invalid date " + milliseconds.dump());
  return stamp{stamp::duration{milliseconds.get<std::int64_t>()}};
}

command::directive directive_from(const json& in) {
  command::directive out{.kind = value_named(kinds, in.at("kind")), .role = value_named(roles, in.at("role"))};
  in.at("subject").get_to(out.subject);
  in.at("to").get_to(out.to.text);
  in.at("node").get_to(out.node.text);
  in.at("note").get_to(out.note);
  in.at("ticket").get_to(out.ticket);
  if (!in.at("expires_ms").is_null()) out.expires = date_from(in.at("expires_ms"));
  return out;
}

std::vector<command::attribute_item> attributes_from(const json& list) {
  std::vector<command::attribute_item> out;
  for (const auto& in : list)
    out.push_back({node_name{in.at("node").get<std::string>()}, command::lifetime::forever,
                   in.at("name").get<std::string>(), in.at("value").get<std::string>()});
  return out;
}

result<config::cluster> configuration_from(const std::string& text) {
  conf::diagnostics found;
  if (auto read = conf::parse_cluster_file(text, found)) return std::move(*read);
  std::string errors;
  for (const auto& each : found.sorted())
    if (each.found.level == conf::severity::error)
      errors += (errors.empty() ? "" : "; ") + each.found.key.text() + ": " + each.found.what;
  return failure("the configuration cannot be used: " + errors);
}

result<contents> contents_from(const json& in) {
  auto configuration = configuration_from(in.at("configuration").get<std::string>());
  if (!configuration) return std::unexpected(configuration.error());
  contents out{date_from(in.at("created_ms")), std::move(*configuration)};
  for (const auto& each : in.at("directives")) out.of_operators.directives.push_back(directive_from(each));
  out.of_operators.attributes = attributes_from(in.at("attributes"));
  out.of_agents = attributes_from(in.at("agent_attributes"));
  in.at("granted_tickets").get_to(out.granted_tickets);
  in.at("secrets").get_to(out.secrets);
  in.at("salt").get_to(out.salt);
  out.lineage = in.value("lineage", "");
  return out;
}

result<json> document_from(std::string_view body) {
  if (is_nested_too_deeply(body)) return failure("the backup is malformed: it is nested too deeply");
  return json::parse(body);
}

std::string with_header(std::string_view version, const json& document) {
  const auto body = document.dump(1, ' ', /*ensure_ascii=*/true) + "\n";
  return header_for(version, body) + "\n" + body;
}

// XSalsa20-Poly1305. Each key encrypts one text, so the nonce can be fixed.
class cipher {
public:
  explicit cipher(const std::string& key) {
    if (sodium_init() < 0) throw std::runtime_error("libsodium could not start");
    crypto_generichash(key_.data(), key_.size(), bytes_of(key), key.size(), nullptr, 0);
  }

  [[nodiscard]] std::string encrypt(const std::string& text) const {
    std::vector<unsigned char> box(text.size() + crypto_secretbox_MACBYTES);
    crypto_secretbox_easy(box.data(), bytes_of(text), text.size(), nonce_.data(), key_.data());
    std::string out(sodium_base64_encoded_len(box.size(), base64), '\0');
    sodium_bin2base64(out.data(), out.size(), box.data(), box.size(), base64);
    out.pop_back(); // its NUL
    return out;
  }

  [[nodiscard]] result<std::string> decrypt(const std::string& encoded) const {
    std::string text(encoded.size(), '\0');
    auto* box = reinterpret_cast<unsigned char*>(text.data());
    std::size_t size = 0;
    if (sodium_base642bin(box, text.size(), encoded.data(), encoded.size(), nullptr, &size, nullptr, base64) != 0 ||
        crypto_secretbox_open_easy(box, box, size, nonce_.data(), key_.data()) != 0)
      return failure("the encrypted data was changed. Use another copy");
    text.resize(size - crypto_secretbox_MACBYTES);
    return text;
  }

private:
  static constexpr int base64 = sodium_base64_VARIANT_ORIGINAL;
  static const unsigned char* bytes_of(const std::string& text) {
    return reinterpret_cast<const unsigned char*>(text.data());
  }

  std::array<unsigned char, crypto_secretbox_KEYBYTES> key_{};
  std::array<unsigned char, crypto_secretbox_NONCEBYTES> nonce_{};
};

result<json> decrypted(const json& in, const key_opener& open_key) {
  const sealed_secrets copies{{key_name, in.at("keys").get<std::vector<std::string>>()}};
  const auto salt = in.at("salt").get<std::string>();
  const auto& data = in.at("data").get_ref<const std::string&>();
  if (!open_key) return failure("the backup is encrypted");
  return open_key(copies, salt)
      .and_then([&](const std::string& key) { return cipher(key).decrypt(data); })
      .and_then([](const std::string& body) { return document_from(body); });
}

json document_of(const contents& saved) {
  return {{"created_ms", saved.created.time_since_epoch().count()},
          {"configuration", conf::toml_text(conf::sections_of(saved.configuration))},
          {"directives", backup::json_of(saved.of_operators.directives)},
          {"attributes", backup::json_of(saved.of_operators.attributes)},
          {"agent_attributes", backup::json_of(saved.of_agents)},
          {"granted_tickets", saved.granted_tickets},
          {"secrets", saved.secrets},
          {"salt", saved.salt},
          {"lineage", saved.lineage}};
}

} // namespace file_detail

nlohmann::ordered_json json_of(const std::vector<command::directive>& directives) {
  using namespace file_detail;
  auto out = json::array();
  for (const auto& d : directives)
    out.push_back({{"kind", kinds.at(d.kind)},
                   {"subject", d.subject},
                   {"role", roles.at(d.role)},
                   {"to", d.to.text},
                   {"node", d.node.text},
                   {"note", d.note},
                   {"ticket", d.ticket},
                   {"expires_ms", d.expires ? json(d.expires->time_since_epoch().count()) : json()}});
  return out;
}

nlohmann::ordered_json json_of(const std::vector<command::attribute_item>& attributes) {
  using file_detail::json;
  auto out = json::array();
  for (const auto& a : attributes)
    out.push_back({{"node", a.node.text}, {"name", a.name}, {"value", a.value ? json(*a.value) : json()}});
  return out;
}

std::string file_text(const contents& saved) {
  using namespace file_detail;
  return with_header(plain_version, document_of(saved));
}

std::string encrypted_file_text(const contents& saved, const std::string& key, const std::vector<public_key>& readers) {
  using namespace file_detail;
  auto copies = json::array();
  for (const auto& reader : readers) copies.push_back(conf::seal(reader, key_name, key));
  const auto data = cipher(key).encrypt(document_of(saved).dump(-1, ' ', /*ensure_ascii=*/true));
  return with_header(encrypted_version, {{"salt", saved.salt}, {"keys", copies}, {"data", data}});
}

result<void> check_start(std::string_view start) {
  using namespace file_detail;
  start.remove_suffix(start.size() % 2); // half a unit of UTF-16
  const auto text = conf::normalized_text(std::string(start));
  if (!text) return failure("not a readable Troupe backup: " + text.error().text);
  if (!trimmed(*text, " \t\n").starts_with(magic)) return failure(not_a_backup);
  return {};
}

result<contents> parse_file(std::string saved, const key_opener& open_key) {
  using namespace file_detail;
  // The body is JSON in ASCII, so its encoding, its line ends and the space around it carry no data.
  auto normalized = conf::normalized_text(std::move(saved));
  if (!normalized) return failure("not a readable Troupe backup: " + normalized.error().text);
  constexpr std::string_view blank = " \t\n";
  auto& text = *normalized; // changed in place, because it may be very large
  text.erase(text.find_last_not_of(blank) + 1);
  text.erase(0, text.find_first_not_of(blank));
  if (!text.starts_with(magic)) return failure(not_a_backup);
  const auto end = text.find('\n');
  const auto version = text.substr(magic.size(), plain_version.size());
  if (end != std::string::npos && version != plain_version && version != encrypted_version)
    return failure("this backup has a newer format. Upgrade Troupe to read it");
  text += '\n';
  const auto body = std::string_view(text).substr(end + 1);
  if (end == std::string::npos || !text.starts_with(header_for(version, body) + "\n"))
    return failure("the checksum does not match: the file is truncated or was changed. Use another copy");
  try {
    auto document = document_from(body);
    if (document && version == encrypted_version) document = decrypted(*document, open_key);
    return document.and_then(contents_from);
  } catch (const std::exception& e) {
    return failure(std::string("the backup is malformed: ") + e.what());
  }
}

result<config::cluster> validated(const config::cluster& c) {
  return file_detail::configuration_from(conf::toml_text(conf::sections_of(c)));
}

} // namespace troupe::backup
