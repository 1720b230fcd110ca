// The keys `pair-failover` and `ignore-arp`. A stand-in serves an address without a proof and outside the log, so
// nothing that must run once may depend on that address, and it may depend on nothing that only the log can provide.
#include "conf/validate/validation.hpp"
#include "messages/config/model.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>

namespace troupe::conf::validation {

namespace of_pairs {

constexpr auto remove_key = "remove `pair-failover`";

// Another resource in the same group, or one that is bound to it by a mandatory constraint in either direction.
const config::subject* foreign_relative(const config::subject& address) {
  const config::dependency_rules rules{.order = &config::resolved_order::is_mandatory,
                                       .colocation = [](const config::colocation& k) { return k.weight.must(); },
                                       .whole_groups = true};
  for (const auto to : {config::dependency_walk::to_dependents, config::dependency_walk::to_dependencies})
    for (const auto* each : config::dependency_walk(to, rules).add(address))
      if (!config::is_address(*each->as_resource) || !each->as_resource->pair_failover) return each;
  return nullptr;
}

bool is_kept_apart(const config::subject& address) {
  return std::ranges::any_of(std::array{&address, address.parent}, [](const config::subject* named) {
    const auto forbids = [](const config::resolved_colocation* k) { return k->rule.weight.must_not(); };
    return named != nullptr &&
           (std::ranges::any_of(named->as_what, forbids) || std::ranges::any_of(named->as_with, forbids));
  });
}

void check_address(subject& s, const config::subject& address) {
  const auto& r = *address.as_resource;
  const key_path at{"resource", r.name.text, "pair-failover"};
  if (const auto* other = foreign_relative(address)) {
    const std::string name(other->name);
    if (config::is_address(*other->as_resource))
      return s.error(at,
                     "a group or a mandatory constraint binds it to the address '" + name + "', which lacks the key",
                     "set `pair-failover` for both addresses in one change, or for neither");
    return s.error(at, "a group or a mandatory constraint binds it to '" + name + "', which is not an address",
                   "remove `pair-failover`, or replace the constraint with a `track`");
  }
  if (s.c.fencing == config::fencing_policy::off)
    s.error(at, R"(it cannot be combined with fencing = "off")", "remove `fencing` from [cluster], or remove the key");
  else if (r.accepts.contains(config::proof_kind::watchdog))
    s.error(at, "the address accepts a watchdog as a proof", R"(remove "watchdog" from `accepts`, or remove the key)");
  if (is_kept_apart(address))
    s.error(at, "a colocation forbids it to share a node, which a stand-in cannot obey",
            "give that colocation a finite score, or remove the key");
}

} // namespace of_pairs

void check_pair_failover(subject& s) {
  bool is_used = false;
  for (const auto& r : s.c.resources) {
    const key_path at{"resource", config::written_name(r)};
    if (r.numbered && r.numbered->number > 0) continue;
    if (r.pair_failover && !config::is_address(r))
      s.error(at / "pair-failover", "only the agent troupe:address supports it", of_pairs::remove_key);
    else if (r.ignore_arp && !r.pair_failover)
      s.error(at / "ignore-arp", "it acts only with `pair-failover`", "remove it, or set `pair-failover = true`");
    is_used = is_used || r.pair_failover;
  }
  const auto is_error = [](const finding& f) { return f.level == severity::error; };
  if (!is_used || std::ranges::any_of(s.found, is_error)) return; // a model needs valid references
  const config::model m(s.c);
  for (const auto& each : m.resources())
    if (each.as_resource->pair_failover) of_pairs::check_address(s, each);
  for (const auto& together : config::address_sets(m)) {
    const auto ignores = [&](const resource_name& r) { return m.named(r.text).as_resource->ignore_arp; };
    const auto with = std::ranges::find_if(together, ignores), without = std::ranges::find_if_not(together, ignores);
    if (with != together.end() && without != together.end())
      s.error({"resource", with->text, "ignore-arp"}, "it must run with '" + without->text + "', which lacks the key",
              "set `ignore-arp` for both addresses in one change, or for neither");
  }
}

} // namespace troupe::conf::validation
