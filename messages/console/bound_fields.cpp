#include "messages/console/bound_fields.hpp"

#include "messages/binding/binding.hpp"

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

} // namespace bound_parts

void fields(wire_fields& w, refusal_cause& x) {
  bound_parts::convert<wire::console_parts::RefusalCause>(w, x);
}

void fields(wire_fields& w, settle_question& x) {
  bound_parts::convert<wire::console_parts::SettleQuestion>(w, x);
}

void fields(wire_fields& w, settle_answer& x) {
  bound_parts::convert<wire::console_parts::SettleAnswer>(w, x);
  if (w.reads()) x.verdict.reason = printable(x.verdict.reason);
}

void fields(wire_fields& w, site_confirmation& x) {
  bound_parts::convert<wire::console_parts::SiteConfirmation>(w, x);
}

} // namespace troupe::console
