// Each sample is a log that the rules of an old level have written, with the state that those rules derived from it.
// tests/install/released/README.md describes the files. TROUPE_IMPORT_SAMPLES names another directory of samples.
#include "tools/migrate/importer.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/fold.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/state_codec.hpp"
#include "conf/file.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/node_kinds.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <filesystem>
#include <set>
#include <utility>

namespace troupe::migrate::importer_test {

using namespace cluster;
namespace fs = std::filesystem;

byte_buffer read(const fs::path& path) {
  if (!fs::exists(path)) return {};
  const auto file = conf::read_file(path, public_limits::snapshot_bytes).value();
  const auto bytes = view_of(file.text);
  return {bytes.begin(), bytes.end()};
}

struct sample {
  explicit sample(const fs::path& directory)
    : name(directory.filename())
    , formed(formation::decode_genesis(read(directory / "genesis")).value())
    , snapshot(read(directory / "snapshot"))
    , history(read(directory / "history"))
    , expected(decode_snapshot(read(directory / "expected")).value()) {
    const auto all = read(directory / "log");
    for (byte_view rest = all; !rest.empty();) {
      const auto entry = rest.subspan(4, get_le<std::uint32_t>(rest, 0));
      log.emplace_back(entry.begin(), entry.end());
      rest = rest.subspan(4 + entry.size());
    }
  }

  [[nodiscard]] result<state> replayed() const {
    const auto old_data = make_importer({history});
    auto first = snapshot.empty() ? old_data->form(formed) : read_any_snapshot(snapshot, old_data.get());
    if (!first) return first;
    const bool is_old = first->constitution().level < oldest_level;
    fold all(std::move(*first), is_old ? old_data.get() : nullptr);
    if (auto why = all.add(log); !why.empty()) return failure(why);
    all.finish();
    return all.content();
  }

  std::string name;
  genesis formed;
  byte_buffer snapshot, history;
  std::vector<byte_buffer> log;
  state expected;
};

fs::path samples_of(const char* kind) {
  const char* other = std::getenv("TROUPE_IMPORT_SAMPLES"); // NOLINT(concurrency-mt-unsafe): one thread
  return fs::path(other != nullptr ? other : "tests/install/released") / kind;
}

void for_each_sample(const char* kind, const std::function<void(const sample&)>& check) {
  const std::set<fs::path> all(fs::directory_iterator(samples_of(kind)), fs::directory_iterator{});
  REQUIRE_FALSE(all.empty());
  for (const auto& directory : all) {
    const sample s(directory);
    CAPTURE(s.name);
    check(s);
  }
}

// The names of the records whose `part` differs, or that only one state has. `part` returns nothing for those that do
// not count.
template <class Key>
std::string differences(const state& got, const state& expected, auto name, auto part) {
  std::set<std::string> out;
  const auto compare = [&](const state& one, const state& other, const char* side) {
    for (const auto& [key, found] : one.all<Key>()) {
      const auto own = part(key, found.value);
      const auto* same = other.find(key);
      if (own && (same == nullptr || part(key, same->value) != own))
        out.insert(fmt::format("{} ({})", name(key), same == nullptr ? side : "differs"));
    }
  };
  compare(got, expected, "added");
  compare(expected, got, "lost");
  return fmt::format("{}", fmt::join(out, ", "));
}

const auto whole = [](const auto& /*key*/, const auto& record) { return std::optional(record); };
const auto by_name = [](const auto& key) { return key.name; };
const auto by_node = [](const auto& key) { return key.node.text; };

// An import ends restarts and operations. A rolling update leaves its node in the operator's standby then.
std::optional<std::vector<directive>> lasting_claims(const directive_key& key, const directive& record) {
  std::vector<directive> claims = record.other_claims;
  claims.push_back(record);
  claims.back().other_claims.clear();
  std::erase_if(claims, [](const directive& d) { return d.origin.kind == command::origin_kind::operation; });
  for (auto& claim : claims)
    if (claim.origin.kind == command::origin_kind::shutdown_lock)
      claim.note.clear(); // the kernel's wording has changed
  const bool is_progress = key.kind == command::directive_kind::restart || key.kind == command::directive_kind::rolling;
  return is_progress || claims.empty() ? std::nullopt : std::optional(claims);
}

std::string claims_text(const state& s, const directive_key& key) {
  std::string out;
  if (const auto* found = s.find(key))
    for (const auto* d : claims_of(found->value))
      out += fmt::format("origin {}, role {}, by {}, '{}', entry {}; ", std::to_underlying(d->origin.kind),
                         std::to_underlying(d->role), d->owner, d->note, found->version.value);
  return out;
}

void check_requests(const state& got, const state& expected) {
  std::set<std::string> patched;
  for (const auto* r : open_operations(expected))
    if (const auto* update = std::get_if<operations::rolling_update_progress>(&r->step); update && update->touched)
      patched.insert(update->remaining.at(0).text);
  for (const auto& node : patched) CHECK(got.find(directive_key{command::directive_kind::standby, node}) != nullptr);
  const auto name = [&](const directive_key& key) {
    return fmt::format("request {} for '{}': [{}], expected [{}]", std::to_underlying(key.kind), key.subject,
                       claims_text(got, key), claims_text(expected, key));
  };
  CHECK(differences<directive_key>(got, expected, name, [&](const directive_key& key, const directive& record) {
          const bool is_checked = key.kind == command::directive_kind::standby && patched.contains(key.subject);
          return is_checked ? std::nullopt : lasting_claims(key, record);
        }) == "");
}

void check_stored_data(const state& got, const state& expected) {
  CHECK(got.config().value == expected.config().value);
  CHECK(got.version_of(configuration_key{}).value == expected.version_of(configuration_key{}).value);
  for (const auto& [key, kept] : expected.all<kept_version_key>()) { // below level 8, the import keeps more of them
    const auto* own = got.find(key);
    REQUIRE(own != nullptr);
    auto same = own->value;
    same.removed_requests = kept.value.removed_requests;
    if (!kept.value.at) same = {.what = same.what, .removed_requests = same.removed_requests};
    CHECK_MESSAGE(same == kept.value, "version ", key.version.value);
  }
  CHECK(differences<attribute_key>(got, expected, by_name, [](const attribute_key& key, const attribute& record) {
          return key.lasts == command::lifetime::forever ? std::optional(record) : std::nullopt; // secrets too
        }) == "");
  CHECK(differences<ticket_key>(got, expected, by_name, whole) == "");
  CHECK(differences<token_key>(got, expected, [](const auto&) { return "token"; }, whole) == "");
  CHECK(differences<plug_key>(got, expected, [](const auto& key) { return key.target.text; }, whole) == "");
  CHECK(got.constitution().voters == expected.constitution().voters);
  CHECK(differences<member_key>(got, expected, by_node, [](const auto&, const member& m) {
          return std::optional(std::tuple(m.machine, m.boot_mark, m.boot, m.session, m.dead_up_to));
        }) == "");
  for (const auto& [key, m] : expected.all<member_key>())
    for (const auto& boot : m.value.dead_marks)
      CHECK(std::ranges::contains(member_of(got, key.node)->dead_marks, boot));
}

// Whatever may be active by the true state may be active by the imported one, so nothing starts a second time.
void check_safety(const state& got, const state& expected) {
  for (const auto& [key, held] : expected.all<holder_key>())
    CHECK_MESSAGE((got.find(key) != nullptr || not_inventoried(got, key.resource, key.node)), key.resource.text, " on ",
                  key.node.text);
  for (const auto& [key, m] : expected.all<member_key>()) {
    if (!is_present(m.value) || config::is_witness(got.config().value, key.node)) continue;
    const auto never = config::never_on(got.config().value, key.node);
    for (const auto& r : got.config().value.resources)
      CHECK((never.contains(r.name) || not_inventoried(got, r.name, key.node)));
  }
  CHECK(std::ranges::none_of(got.all<holder_key>(), [](const auto& h) { return h.second.value.open.has_value(); }));
  CHECK(open_operations(got).empty());
}

TEST_CASE("import: each sample gives what the old rules have stored") {
  for_each_sample("imports", [](const sample& s) {
    const auto got = s.replayed();
    CHECK_MESSAGE(got.has_value(), (got ? "" : got.error().text));
    if (!got) return;
    CHECK(got->constitution().level == known_level);
    check_stored_data(*got, s.expected);
    check_requests(*got, s.expected);
    check_safety(*got, s.expected);
    CHECK(decode_snapshot(encode_snapshot(*got)).value().content() == got->content());
  });
}

TEST_CASE("import: logs of the previous release replay to the same digest") {
  for_each_sample("replays", [](const sample& s) { CHECK(s.replayed().value().content() == s.expected.content()); });
}

TEST_CASE("import: the samples have every kind of command that the imported levels could store") {
  std::set<std::size_t> missing;
  for (std::size_t kind = 0; kind < command::body(command::quorum_regained{}).index(); ++kind) missing.insert(kind);
  for_each_sample("imports", [&](const sample& s) {
    for (const auto& entry : s.log)
      if (const auto c = command::decode(entry)) missing.erase(c->what.index());
  });
  CHECK(fmt::format("{}", missing) == "{}");
}

sample released_level_9() {
  return sample("tests/install/released/imports/level-9-43a0489-three");
}

TEST_CASE("import: without a history, the kernel decides, and nothing that a release has stored is lost") {
  auto s = released_level_9();
  s.history.clear();
  const auto got = s.replayed().value();
  check_stored_data(got, s.expected);
  check_requests(got, s.expected);
}

TEST_CASE("import: an entry that cannot be read is named, and not skipped") {
  auto s = released_level_9();
  const auto is_change = [](const auto& e) {
    return std::holds_alternative<command::config_set>(command::decode(e)->what);
  };
  const auto change = std::ranges::find_if(s.log, is_change);
  change->resize(change->size() / 2);
  const auto got = s.replayed();
  REQUIRE_FALSE(got.has_value());
  CHECK(got.error().text.starts_with(fmt::format("cannot import entry {}: ", change - s.log.begin() + 1)));
}

TEST_CASE(
    "import: a logged import replaces the provisional state, but only directly after the entries that it covers") {
  const auto s = released_level_9();
  const auto leader = s.replayed().value();
  const auto pieces = command::cut_import(encode_snapshot(leader), 1024);
  REQUIRE(pieces.size() > 1);
  const auto old_data = make_importer({}); // another history, so its own result may differ
  fold follower(old_data->form(s.formed).value(), old_data.get());
  const auto add_import = [&] {
    for (const auto& piece : pieces) REQUIRE(follower.add({piece}) == "");
  };
  add_import();
  CHECK(follower.content().index() == log_index{});
  REQUIRE(follower.add(s.log) == "");
  add_import();
  CHECK(follower.content().content() == leader.content());
  add_import();
  follower.finish();
  CHECK(follower.content().content() == leader.content());
}

} // namespace troupe::migrate::importer_test
