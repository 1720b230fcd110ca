#include "messages/config/config_codec.hpp"

#include "messages/binding/binding.hpp"
#include "messages/config/config_wire.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/migrate/level_8.hpp"
#include "messages/wire_format.hpp"

#include <algorithm>

namespace troupe::binding {

// A parameter has either a literal value or the name of a secret.
template <>
struct map_entry<std::string, std::string> {
  std::string key;
  std::string value;
  std::string secret;

  static map_entry from(const std::string& k, const std::string& v) {
    auto name = config::secret_in(v);
    return {k, name.empty() ? v : "", std::string(name)};
  }
  std::string take_value() {
    if (secret.empty()) return std::move(value);
    if (!value.empty()) throw malformed{"a parameter has both a value and a secret"};
    return config::secret_reference(secret);
  }
};

} // namespace troupe::binding

namespace troupe::config {

namespace schema = wire::config;

// A value that conf accepts must also pass the decoder.
static_assert(schema::MAX_NODES == max_nodes);
static_assert(schema::MAX_ADDRESSES == max_addresses);
static_assert(schema::MAX_ATTRIBUTES == max_attributes);
static_assert(schema::MAX_AMOUNTS == max_amounts);
static_assert(schema::MAX_CHOICES == max_choices);
static_assert(schema::MAX_RESOURCES == max_resources);
static_assert(schema::MAX_GROUPS == max_groups);
static_assert(schema::MAX_CONSTRAINTS == max_constraints);
static_assert(schema::MAX_DEVICES == max_devices);
static_assert(schema::MAX_PARAMETERS == max_parameters);
static_assert(schema::MAX_MONITORS == max_monitors);
static_assert(schema::MAX_INSTANCES == max_instances);
static_assert(schema::MAX_NAME == max_name);
static_assert(schema::MAX_TEXT == max_text);
static_assert(schema::MAX_FAILURES == max_failures);
static_assert(schema::MAX_TIMEOUTS == max_timeouts);
static_assert(schema::MAX_DEPTH == max_depth);
static_assert(schema::MAX_URL == max_url);
static_assert(schema::MAX_CHECK_ARGUMENTS == max_check_arguments);
static_assert(schema::MAX_FENCE_LEVEL == max_fence_level);
static_assert(schema::MAX_FENCE_RETRIES == max_fence_retries);
static_assert(schema::MAX_ALERTS == max_alerts);
static_assert(schema::MAX_RECIPIENTS == max_recipients);
static_assert(schema::MAX_GRANTED == max_granted);
static_assert(schema::MAX_USER_OR_GROUP == max_user_name + 1);
static_assert(schema::MAX_SCORE == score::limit && schema::MIN_SCORE == -score::limit);
static_assert(duration{schema::LONGEST_MIGRATION} == longest_migration);
static_assert(duration{schema::LONGEST_SHUTDOWN_LOCK} == longest_shutdown_lock);

void fill(schema::Cluster::Builder b, const cluster& c) {
  binding::write(b, c);
}

void fill(schema::Resource::Builder b, const resource& r) {
  binding::write(b, r);
}

cluster cluster_from(capnp::AnyStruct::Reader r) {
  auto c = binding::read<cluster>(r.as<schema::Cluster>());
  for (const auto& n : c.nodes) {
    if (!n.runs_in.empty() && !n.light) throw malformed{"guest " + n.name.text + " is not a light node"};
    if (n.witness && n.light) throw malformed{"witness " + n.name.text + " is a light node"};
  }
  return c;
}

resource resource_from(schema::Resource::Reader r) {
  return binding::read<resource>(r);
}

byte_buffer encode(const cluster& c) {
  auto bytes = encode_canonical<schema::Cluster>([&](auto b) { fill(b, c); });
  TROUPE_ASSERT(bytes.size() <= max_encoded, "a configuration that no other node could decode");
  return bytes;
}

result<cluster> decode_cluster(byte_view bytes) {
  if (!has_canonical_marker(bytes))
    return decode_message<schema::Cluster>(bytes, {.max_bytes = max_encoded}, level_8::cluster_from);
  return decode_canonical<schema::Cluster>(bytes, {.max_bytes = max_encoded}, cluster_from);
}

bool can_encode(const cluster& c, std::uint32_t level) {
  auto fits = [&](const resource& r) {
    const bool by_position = r.promotable && r.promotable->by_position;
    const bool unit_limit = uses_unit_limit(r, action::start) || uses_unit_limit(r, action::stop);
    const bool address_option = r.failback_delay != duration{} || has_label(r) ||
                                std::ranges::any_of(r.tracks, [](const track& t) { return !t.user.empty(); }) ||
                                std::ranges::any_of(r.hooks, &hook::ignore_exit_code);
    return (!by_position || has(level, feature::positions)) && (!unit_limit || has(level, feature::unit_timeouts)) &&
           (!address_option || has(level, feature::address_options));
  };
  return std::ranges::all_of(c.resources, fits) &&
         (!c.access.contains(right::values) || has(level, feature::value_access));
}

void embed(capnp::AnyPointer::Builder to, const cluster& c) {
  auto bytes = encode(c);
  set_bytes(to.initAs<capnp::Data>(list_size(bytes)), bytes);
}

cluster embedded_cluster(capnp::AnyPointer::Reader from) {
  if (!from.isList()) return level_8::cluster_from(from.getAs<capnp::AnyStruct>());
  return or_malformed(decode_cluster(bytes_in(from.getAs<capnp::Data>())));
}

} // namespace troupe::config
