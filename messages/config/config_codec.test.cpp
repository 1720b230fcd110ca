#include "messages/config/config_codec.hpp"

#include "messages/config/secret_reference.hpp"
#include "messages/config/ticket.hpp"
#include "messages/types/digest.hpp"
#include "messages/types/random.hpp"
#include "messages/wire_format.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <config.capnp.h>

namespace troupe::config_codec_test {

using namespace std::chrono_literals;
using namespace troupe::config;
using config::cluster; // hides the namespace of that name

// Random configurations: every field over its whole range, whether or not they make sense.
class generator {
public:
  explicit generator(std::uint64_t seed)
    : random_(seed) {}

  cluster make() {
    cluster c;
    c.name = word();
    c.tolerate = time();
    c.restart_grace = time();
    c.boot_grace = time();
    c.late_margin = time();
    c.no_quorum = one_of(no_quorum_policy::freeze);
    c.mass_loss = one_of(mass_loss_policy::fence);
    c.fencing = one_of(fencing_policy::off);
    c.stickiness = points();
    c.nodes = named(&generator::make_node);
    c.resources = named(&generator::make_resource);
    c.groups = named(&generator::make_group);
    for (auto n = few(); n > 0; --n) {
      c.locations.push_back({word(), node_name(word()), points()});
      auto& l = c.locations.back();
      l.promoted = coin();
      if (coin()) continue;
      l.node = {};
      l.where = "a ? " + value();
      if (coin()) l.score_of = word();
    }
    for (auto n = few(); n > 0; --n) c.colocations.push_back({word(), any_role(), word(), any_role(), points()});
    for (auto n = few(); n > 0; --n)
      c.orders.push_back(
          {word(), one_of(action::demote), word(), one_of(action::demote), one_of(order_kind::optional), coin()});
    c.devices = named(&generator::make_device);
    c.alerts = named(&generator::make_alert);
    for (auto n = few(); n > 0; --n) c.access[one_of(right::attributes)] = {"%" + word(), word()};
    return c;
  }

private:
  bool coin() { return random_.below(2) == 0; }
  std::uint64_t few() { return random_.below(5); }
  std::uint32_t number(std::uint32_t least, std::uint32_t most) {
    return least + static_cast<std::uint32_t>(random_.below(std::uint64_t{most} - least + 1));
  }
  duration time() { return duration{1 + static_cast<std::int64_t>(random_.next() >> 1 >> random_.below(60))}; }
  score points() { return score{static_cast<std::int64_t>(random_.below(2 * score::limit + 1)) - score::limit}; }
  template <class E>
  E one_of(E last) {
    return static_cast<E>(random_.below(static_cast<std::uint64_t>(last) + 1));
  }
  std::optional<role> maybe_role() { return coin() ? std::optional(one_of(role::promoted)) : std::nullopt; }
  std::optional<role> any_role() { return coin() ? std::optional(one_of(role::unpromoted)) : std::nullopt; }

  std::string word() {
    std::string out;
    for (auto n = 1 + random_.below(random_.below(8) == 0 ? max_name : 6); n > 0; --n)
      out += static_cast<char>('a' + random_.below(26));
    return out;
  }
  std::string value() {
    static constexpr const char* odd[] = {"", "two\nlines", "\xc3\xa4\xe2\x82\xac", "\"'\\"};
    return coin() ? word() : odd[random_.below(4)];
  }
  parameters pairs() {
    parameters out;
    for (auto n = few(); n > 0; --n) out.emplace(word(), value());
    return out;
  }
  std::optional<clone_options> maybe_clone() {
    if (coin()) return std::nullopt;
    auto max = coin() ? std::optional(number(1, max_instances)) : std::nullopt;
    return clone_options{max, number(1, max_instances), coin(), coin(), coin()};
  }

  template <class T>
  std::vector<T> named(T (generator::*make_one)()) {
    std::vector<T> out;
    for (auto n = few(); n > 0; --n) out.push_back((this->*make_one)());
    std::sort(out.begin(), out.end(), [](const T& a, const T& b) { return a.name < b.name; });
    out.erase(std::unique(out.begin(), out.end(), [](const T& a, const T& b) { return a.name == b.name; }), out.end());
    return out;
  }
  node make_node() {
    node n;
    n.name = node_name(word());
    for (auto& b : n.key.bytes) b = static_cast<std::byte>(random_.below(256));
    for (auto i = few(); i > 0; --i)
      n.addresses.push_back({word().substr(0, 45), static_cast<std::uint16_t>(number(1, 65535))});
    n.witness = coin() && coin();
    if (!n.witness && coin()) n.voter = coin();
    n.attributes = pairs();
    return n;
  }
  resource make_resource() {
    resource r;
    r.name = resource_name(word());
    r.agent = {word(), coin() ? word() : "", word()};
    r.params = pairs();
    r.start_timeout = time();
    r.stop_timeout = time();
    r.promote_timeout = time();
    r.demote_timeout = time();
    for (auto i = few(); i > 0; --i) {
      auto timeouts = coin() ? std::optional(number(0, max_timeouts)) : std::nullopt;
      r.monitors.push_back({time(), time(), maybe_role(), number(0, max_failures), number(0, max_depth), timeouts,
                            one_of(last_consequence)});
    }
    r.clone = maybe_clone();
    if (coin()) r.promotable = promotable_options{number(1, max_instances), number(1, max_instances), {}, number(0, 2)};
    r.target = one_of(role::promoted);
    r.managed = coin();
    r.priority = points().value();
    if (coin()) r.stickiness = points();
    r.failure_threshold = number(0, max_failures);
    if (coin()) r.failure_timeout = time();
    for (auto i = few(); i > 0; --i) r.accepts.insert(one_of(proof_kind::assumed));
    r.migrate = std::chrono::minutes{number(0, 240)};
    for (auto a : {action::start, action::stop, action::promote, action::demote})
      if (auto then = one_of(last_consequence); then != consequence::usual) r.on_fail.emplace(a, then);
    return r;
  }
  group make_group() {
    group g;
    g.name = group_name(word());
    for (auto i = few(); i > 0; --i) g.members.emplace_back(word());
    g.clone = maybe_clone();
    return g;
  }
  fence_device make_device() {
    fence_device d;
    d.name = device_name(word());
    d.agent = word();
    for (auto i = few(); i > 0; --i) d.targets.emplace_back(word());
    for (auto i = few(); i > 0; --i) d.plugs.emplace(node_name(word()), value());
    d.params = pairs();
    d.reboot = coin();
    d.level = number(1, max_fence_level);
    d.retries = number(0, max_fence_retries);
    d.timeout = time();
    d.budget = time();
    return d;
  }
  alert make_alert() {
    alert a;
    a.name = alert_name(word());
    (coin() ? a.program : a.url) = word();
    for (auto i = few(); i > 0; --i) a.recipients.push_back(value());
    for (auto i = few(); i > 0; --i) a.events.insert(one_of(alert_event::attribute));
    a.params = pairs();
    if (coin()) a.timestamp_format = word();
    a.timeout = time();
    return a;
  }

  random_source random_;
};

std::string why(const result<cluster>& r) {
  return r ? "accepted" : r.error().text;
}

TEST_CASE("every configuration comes back, and equal ones give equal bytes") {
  CHECK(generator(1).make() != generator(2).make());
  for (std::uint64_t seed = 0; seed < 500; ++seed) {
    auto c = generator(seed).make();
    auto bytes = encode(c);
    auto back = decode_cluster(bytes);
    REQUIRE_MESSAGE(back.has_value(), why(back));
    CHECK(*back == c);
    CHECK(encode(*back) == bytes);
  }
}

TEST_CASE("any bytes end in a configuration or an error; what is accepted can be encoded again") {
  random_source random{11};
  unsigned accepted = 0, refused = 0;
  for (int i = 0; i < 20'000; ++i) {
    auto bytes = encode(generator(random.below(50)).make());
    for (auto n = 1 + random.below(4); n > 0; --n)
      bytes[random.below(bytes.size())] = static_cast<std::byte>(random.below(256));
    if (random.below(8) == 0) bytes.resize(random.below(bytes.size()));
    auto r = decode_cluster(bytes);
    ++(r ? accepted : refused);
    if (r)
      CHECK(decode_cluster(encode(*r)).value() == *r);
    else
      CHECK(r.error().text.starts_with("malformed message: "));
  }
  CHECK(accepted > 1000);
  CHECK(refused > 1000);
}

TEST_CASE("what the schema allows and config.hpp does not is refused") {
  cluster c;
  c.name = "c";
  CHECK(why(decode_cluster(encode(c))) == "accepted");
  auto with = [&](auto change) {
    auto other = c;
    change(other);
    return why(decode_cluster(encode(other)));
  };
  auto device = [](const char* name) {
    fence_device d;
    d.name = device_name(name);
    d.agent = "fence_x";
    d.timeout = d.budget = duration{1};
    return d;
  };
  CHECK(with([&](cluster& o) { o.devices = {device("a"), device("b")}; }) == "accepted");
  CHECK(with([&](cluster& o) {
          o.devices = {device("b"), device("a")};
        }) == "malformed message: devices out of order");
  CHECK(with([&](cluster& o) {
          o.devices = {device("a"), device("a")};
        }) == "malformed message: devices out of order");
  CHECK(with([](cluster& o) { o.name = ""; }) == "malformed message: name is too short");
  CHECK(with([](cluster& o) { o.name = std::string(64, 'x'); }) == "malformed message: name of 64 bytes, at most 63");
  CHECK(with([](cluster& o) { o.name = "\xff"; }) == "malformed message: name is not UTF-8");
  CHECK(with([](cluster& o) { o.tolerate = duration{0}; }) == "malformed message: tolerate 0, at least 1");
  CHECK(with([](cluster& o) { o.fencing = static_cast<fencing_policy>(3); }) ==
        "malformed message: fencing 3, at most 2");
  node named;
  named.name = node_name{"n"};
  CHECK(with([&](cluster& o) { o.nodes.assign(max_nodes + 1, named); }) == "malformed message: 1025 nodes, at most 1024 are allowed");
  CHECK(with([](cluster& o) {
          o.orders = {{"a", static_cast<action>(4), "b"}};
        }) == "malformed message: firstAction 4, at most 3");
  CHECK(with([&](cluster& o) {
          o.devices = {device("a")};
          o.devices[0].level = 10;
        }) == "malformed message: level 10, at most 9");
}

TEST_CASE("the least message, and a key of another size") {
  auto empty = encode_canonical<wire::config::Cluster>([](auto) {});
  CHECK(why(decode_cluster(empty)) == "malformed message: name is too short");
  auto short_key = encode_canonical<wire::config::Cluster>([](wire::config::Cluster::Builder b) {
    b.setName("c");
    b.setTolerate(1);
    b.setRestartGrace(1);
    b.setBootGrace(1);
    b.setLateMargin(1);
    auto n = b.initNodes(1)[0];
    n.setName("n1");
    n.initKey(31);
  });
  CHECK(why(decode_cluster(short_key)) == "malformed message: key of 31 bytes");
}

cluster one_of_each() {
  cluster c;
  c.name = "c";
  auto& r = c.resources.emplace_back();
  r.name = resource_name{"vm"};
  r.agent = {"ocf", "heartbeat", "VirtualDomain"};
  r.params = {{"password", secret_reference("kvm")}};
  r.start_timeout = r.stop_timeout = r.promote_timeout = r.demote_timeout = 20s;
  r.stickiness = score{-5};
  r.clone.emplace();
  r.on_fail = {{action::stop, consequence::block}};
  r.critical = false;
  c.locations = {{"vm", {}, score{7}, "site == berlin"}};
  c.tickets = {{"billing", "vm", false, ticket_loss::freeze}};
  c.devices = {{device_name{"disk"}, "fence_scsi", {}, {}, {}, true, 1, 2, 1s, 2s, proof_kind::storage}};
  c.alerts = {{alert_name{"mail"}, "/bin/mail", "", {"root"}, {alert_event::fencing}, {}, "", 5s}};
  c.access = {{right::move, {"%ops"}}};
  c.shutdown_lock = 1h;
  return c;
}

TEST_CASE("the generated reader finds each setting in the field of its name") {
  namespace schema = wire::config;
  auto inspect = [](schema::Cluster::Reader c) {
    auto r = c.getResources()[0];
    CHECK((r.getParams()[0].getSecret() == "kvm"));
    CHECK(r.getStickiness().getValue() == -5);
    CHECK(r.getFailureTimeout().isUnset());
    CHECK(r.hasClone());
    CHECK(r.getOnFail()[0].getConsequence() == schema::Consequence::BLOCK);
    CHECK(r.getManaged());
    CHECK_FALSE(r.getCritical());
    CHECK(c.getLocations().size() == 1);
    CHECK((c.getLocations()[0].getWhere() == "site == berlin"));
    CHECK(c.getTickets()[0].getOnLoss() == schema::TicketLoss::FREEZE);
    CHECK(c.getDevices().size() == 1);
    CHECK(c.getDevices()[0].getProves() == schema::ProofKind::STORAGE);
    CHECK(c.getAlerts()[0].getEvents()[0] == schema::AlertEvent::FENCING);
    CHECK((c.getAccess()[0].getUsers()[0] == "%ops"));
    CHECK(duration{c.getShutdownLock().getValue()} == 1h);
    return true;
  };
  CHECK(decode_canonical<schema::Cluster>(encode(one_of_each()), {.max_bytes = max_encoded}, inspect));
}

TEST_CASE("the golden digest of a configuration, which a new key must not change") {
  CHECK(to_hex(byte_view(digest_of({encode(one_of_each())})).first(4)) == "7b8366ea");
}

TEST_CASE("the previous release cannot decode the new settings") {
  auto c = one_of_each();
  CHECK(can_encode(c, oldest_level));
  SUBCASE("by-position") { c.resources[0].promotable = promotable_options{.by_position = true}; }
  SUBCASE("values") { c.access[right::values] = {"alice"}; }
  SUBCASE("the limit of a unit") {
    c.resources[0].agent = {"systemd", "", "nginx"};
    c.resources[0].stop_timeout = {};
  }
  CHECK_FALSE(can_encode(c, oldest_level));
  CHECK(can_encode(c, known_level));
}

} // namespace troupe::config_codec_test
