#include "messages/console/bound_fields.hpp"

#include "messages/command/command_wire.hpp"

#include <console_parts.capnp.h>

namespace troupe::console {

namespace bound_parts {

template <class Schema, class Value>
void convert(wire_fields& w, Value& x) {
  if (w.reads())
    x = binding::read<Value>(w.in<Schema>());
  else
    binding::write(w.out<Schema>(), x);
}

// A map of strings has the entries of the configuration's parameters (config_codec.cpp), so subjects travel as a list.
struct subject {
  std::string key{}, value{};
  bool operator==(const subject&) const = default;
};
struct listed_cause {
  std::string kind{};
  std::vector<subject> subjects{};
};

} // namespace bound_parts

void fields(wire_fields& w, refusal_cause& x) {
  bound_parts::listed_cause listed{x.kind};
  for (const auto& [key, value] : x.subjects) listed.subjects.push_back({key, value});
  bound_parts::convert<wire::console_parts::RefusalCause>(w, listed);
  if (!w.reads()) return;
  x = {std::move(listed.kind)};
  for (auto& each : listed.subjects) x.subjects[each.key] = std::move(each.value);
}

void fields(wire_fields& w, resource_cause& x) {
  bound_parts::convert<wire::console_parts::ResourceCause>(w, x);
}

void fields(wire_fields& w, loss_effects& x) {
  bound_parts::convert<wire::console_parts::LossEffects>(w, x);
}

void fields(wire_fields& w, review_terms& x) {
  bound_parts::convert<wire::console_parts::ReviewTerms>(w, x);
}

void fields(wire_fields& w, settle_question& x) {
  bound_parts::convert<wire::console_parts::SettleQuestion>(w, x);
}

void fields(wire_fields& w, settle_answer& x) {
  bound_parts::convert<wire::console_parts::SettleAnswer>(w, x);
  if (w.reads()) x.verdict.reason = printable(x.verdict.reason);
}

void fields(wire_fields& w, failure_tally& x) {
  bound_parts::convert<wire::console_parts::FailureTally>(w, x);
}

void fields(wire_fields& w, site_confirmation& x) {
  bound_parts::convert<wire::console_parts::SiteConfirmation>(w, x);
}

} // namespace troupe::console

namespace troupe {

void fields(wire_fields& w, command::restart_progress& x) {
  console::bound_parts::convert<wire::command::RestartProgress>(w, x);
}

void fields(wire_fields& w, command::rolling_progress& x) {
  console::bound_parts::convert<wire::command::RollingProgress>(w, x);
}

void fields(wire_fields& w, command::attribute_item& x) {
  console::bound_parts::convert<wire::command::AttributeItem>(w, x);
}

void fields(wire_fields& w, command::restored_state& x) {
  console::bound_parts::convert<wire::command::RestoredState>(w, x);
}

} // namespace troupe
