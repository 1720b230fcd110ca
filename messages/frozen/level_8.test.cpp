// The decoders of messages/migrate must read each stored sample as version 0.4.0 does.
#include "messages/migrate/level_8.hpp"

#include "messages/command/command_codec.hpp"
#include "messages/command/record_codec.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/console/console_codec.hpp"
#include "messages/packed.hpp"
#include "messages/types/random.hpp"

#include <doctest/doctest.h>

#include <fstream>
#include <sstream>

namespace troupe::frozen::level_8_test {

struct sample {
  std::string decoder, name, digest;
  byte_buffer bytes;
};

std::vector<sample> samples() {
  std::vector<sample> all;
  std::ifstream file("messages/frozen/level_8_samples.txt");
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with('#')) continue;
    auto& s = all.emplace_back();
    std::string hex;
    std::istringstream(line) >> s.decoder >> s.name >> s.digest >> hex;
    byte_buffer packed;
    for (std::size_t i = 0; i < hex.size(); i += 2)
      packed.push_back(static_cast<std::byte>(std::stoi(hex.substr(i, 2), nullptr, 16)));
    s.bytes = unpack(packed, config::max_encoded).value();
  }
  REQUIRE(all.size() > 100);
  return all;
}

byte_buffer bytes_of(std::string_view name) {
  const auto all = samples();
  const auto found = std::ranges::find(all, name, &sample::name);
  REQUIRE(found != all.end());
  return found->bytes;
}

// Version 0.4.0 has computed the digests, and it writes the canonical form only at a later level.
constexpr std::uint32_t digest_level = 12;

result<byte_buffer> canonical_form(const sample& s) {
  auto of_configuration = [](const config::cluster& c) { return config::encode(c); };
  auto of_command = [](command::command c) {
    c.from.level = digest_level;
    return command::encode(c);
  };
  auto of_genesis = [](genesis g) {
    g.level = digest_level;
    return formation::encode_genesis(g);
  };
  if (s.decoder == "configuration") return config::decode_cluster(s.bytes).transform(of_configuration);
  if (s.decoder == "command") return command::decode(s.bytes).transform(of_command);
  if (s.decoder == "genesis") return formation::decode_genesis(s.bytes).transform(of_genesis);
  if (s.decoder == "formation") return of_genesis(std::get<formation::form>(formation::decode(s.bytes).value()).of);
  if (s.decoder == "request") {
    const auto asked = console::decode_request(s.bytes).value().what;
    if (const auto* init = std::get_if<console::init>(&asked)) return of_configuration(init->configuration);
    return of_command({{}, std::get<console::order>(asked).what});
  }
  byte_buffer out;
  auto encode = [&](const cluster::snapshot_entry& e) { out = cluster::canonical::encode_entries({}, {e}); };
  return cluster::level_8::decode_entries(s.bytes, encode).transform([&](const auto&) { return out; });
}

TEST_CASE("level 8: every sample decodes to the value that version 0.4.0 reads") {
  for (const auto& s : samples()) {
    if (s.decoder == "answer") continue;
    INFO(s.decoder, " ", s.name);
    const auto bytes = canonical_form(s);
    REQUIRE_MESSAGE(bytes.has_value(), bytes.error().text);
    CHECK(to_hex(byte_view(digest_of({*bytes})).first(4)) == s.digest);
  }
}

TEST_CASE("level 8: a command and a genesis keep their level in the canonical form") {
  const auto change = command::decode(bytes_of("config_set")).value();
  CHECK(change.from.level == 8);
  const auto back = command::decode(command::encode(change)).value();
  CHECK((back.from == change.from && back.what == change.what));
  const auto formed = formation::decode_genesis(bytes_of("recovered")).value();
  CHECK(formed.level == 8);
  CHECK(formation::decode_genesis(formation::encode_genesis(formed)).value() == formed);
  const formation::message form = formation::form{formed, true};
  CHECK(formation::decode(formation::encode(form)).value() == form);
}

TEST_CASE("level 8: tickets keep their place among the locations") {
  const auto c = config::decode_cluster(bytes_of("tickets")).value();
  const config::location ban{"vm", node_name{"n1"}, score::minus_infinity()};
  const config::location compound{"vm", {}, score::minus_infinity(), "not ticket:a or not pingd"};
  CHECK(c.locations == std::vector{compound, ban});
  CHECK(c.tickets == std::vector<config::ticket>{{"a", "vm", false, config::ticket_loss::stop, 1},
                                                 {"billing", "vm", false, config::ticket_loss::freeze}});
}

TEST_CASE("level 8: a status of version 0.4.0 has its directives in two lists") {
  const auto status = std::get<console::node_status>(console::decode_answer(bytes_of("directives")).value());
  const auto& directives = status.cluster.value().directives;
  REQUIRE(directives.size() == 2);
  CHECK(directives[0].kind == command::directive_kind::standby);
  CHECK(directives[1].kind == command::directive_kind::ban);
}

TEST_CASE("level 8: damage ends in a value or an error") {
  random_source random{11};
  unsigned accepted = 0, refused = 0;
  for (const auto& good : samples()) {
    if (good.decoder == "formation" || good.decoder == "request" || good.decoder == "answer") continue;
    for (int i = good.decoder == "configuration" ? 1500 : 50; i > 0; --i) {
      auto s = good;
      for (auto n = 1 + random.below(4); n > 0; --n)
        s.bytes[random.below(s.bytes.size())] = static_cast<std::byte>(random.below(256));
      if (random.below(8) == 0) s.bytes.resize(random.below(s.bytes.size()));
      const auto read = canonical_form(s);
      ++(read ? accepted : refused);
      if (!read)
        CHECK(read.error().text.starts_with("malformed message: "));
      else if (s.decoder == "configuration")
        CHECK(config::decode_cluster(*read).value() == config::decode_cluster(s.bytes).value());
    }
  }
  CHECK(accepted > 1000);
  CHECK(refused > 1000);
}

} // namespace troupe::frozen::level_8_test
