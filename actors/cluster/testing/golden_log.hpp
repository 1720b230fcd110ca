// A log whose digest covers the state after each command, for the tests that freeze a released level.
#pragma once

#include "actors/cluster/ledger/config_patches.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/address_steps.hpp"
#include "actors/cluster/testing/claim_script.hpp"
#include "actors/cluster/testing/plug_script.hpp"
#include "actors/cluster/testing/tracking.hpp"
#include "messages/types/digest.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::golden {

using namespace test;
using command::act_end, command::check_result, command::finding, command::lifetime, command::plug_event;
using config::consequence;
using kind = command::directive_kind;

inline const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
inline const resource_name db{"db"}, redis{"redis"};

// The nodes join with programs of this level.
template <std::uint32_t Level>
class golden_log : public script {
public:
  explicit golden_log(const config::cluster& c = on_one_pdu())
    : script(c, Level) {
    for (const auto* name : {"n1", "n2", "n3"}) {
      step(join_at_level(name));
      for (const auto& r : c.resources) step(probe(name, r.name.text.c_str()));
    }
  }

  // Checks the outcome of a command, and adds the state after it to the digest.
  void step(refusal outcome, refusal expected = refusal::none, int line = __builtin_LINE()) {
    CAPTURE(line);
    CHECK(std::string(name_of(outcome)) == std::string(name_of(expected)));
    const auto snapshot = encode_snapshot(s);
    CHECK(decode_snapshot(snapshot).has_value());
    all_ = digest_of({all_, snapshot});
    clock += 1s;
  }
  [[nodiscard]] std::string log_digest() const { return to_hex(byte_view(all_).first(4)); }

  refusal join_at_level(const char* name) {
    const machine_id machine{mark(unsigned(name[1]))};
    return say(command::node_joined{node_name{name}, machine, boot_id{mark(1)}, session(name), Level}, name);
  }
  refusal perform(config::action action, const char* resource, const char* name, act_end end = act_end::ok) {
    step(act(action, resource, name));
    REQUIRE(last.answer.refused == refusal::none);
    return done(resource, name, end, end == act_end::ok ? 0 : 1);
  }
  refusal started(const char* resource, const char* name) { return perform(config::action::start, resource, name); }
  refusal stopped(const char* resource, const char* name, act_end end = act_end::ok) {
    return perform(config::action::stop, resource, name, end);
  }
  refusal monitor_fails(consequence policy) {
    return report("n1", {command::monitored{db, 0, false, 1, "broken", policy}});
  }
  refusal check_ends(const char* resource, const char* name, check_result result) {
    const auto wait = std::get<running>(held(resource, name)->now).unready.value();
    return report(name, {command::checked{resource_name{resource}, 0, wait.id, wait.after, result, 1, "refused"}});
  }
  refusal set(kind what, const char* subject, bool lifted = false) {
    return operator_says(command::directive{.kind = what, .subject = subject, .lifted = lifted});
  }
  refusal set_size(const char* size) {
    command::config_set change{s.version_of(configuration_key{}), s.config().value};
    change.configuration.resources.at(0).params["size"] = size;
    change.reloadable = {db};
    command::body sent{change};
    compress_change(s, sent);
    REQUIRE(std::get<command::config_set>(sent).patch.has_value());
    expand_change(s, sent);
    return operator_says(sent);
  }
  refusal plug_of_n1(plug_event event, log_index about) {
    const auto& pdu = s.config().value.devices.at(0);
    return say(command::plug_report{pdu.name, n1, event, about, plug_identity(pdu, n1), "busy"}, "n2");
  }

  refusal request(operations::request what) {
    operation_ = {s.index().next()};
    return operator_says(command::operation_requested{std::move(what), "note", 10min});
  }
  // These concern the latest request.
  [[nodiscard]] const operations::record& operation() const { return s.all<operation_key>().at(operation_).value; }
  refusal advance(operations::change next, std::optional<command::config_set> change = {}) {
    return say(
        command::operation_advanced{operation_.id, s.version_of(operation_), std::move(next), std::move(change)});
  }
  refusal cancel() {
    return operator_says(command::operation_cancelled{operation_.id, std::string(kind_of(operation().what))});
  }
  refusal client_reports(operations::rolling_event event) {
    return operator_says(command::operation_reported{operation_.id, {n2, event}});
  }

private:
  digest all_{};
  operation_key operation_;
};

} // namespace troupe::cluster::golden
