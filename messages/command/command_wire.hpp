// What the codecs of commands, of records and of their old encodings share. The readers throw `malformed`.
#pragma once

#include "messages/binding/binding.hpp"
#include "messages/command/command.hpp"

#include <command.capnp.h>

template <>
inline constexpr bool troupe::binding::is_inline<troupe::command::sent_events> = true;

namespace troupe::command {

body body_from(wire::command::Command::Reader r);

void fill_delayed(wire::command::AttributeDelayed::Builder w, const attribute_delayed& c);
attribute_delayed delayed_from(wire::command::AttributeDelayed::Reader r);

} // namespace troupe::command
