// The part of the fencing actor that deals with plugs: it finds wrong ones, and retries a power-on.
#pragma once

#include "actors/fencing/fencing.hpp"

namespace troupe::fencing {

void listen_after_off(fencing_actor* self, const orders::listen& asked);
void on_plug_reading(fencing_actor* self, const device_read& read);
void on_silence_alarm(fencing_actor* self);
void on_call_error(fencing_actor* self, const device_error& error);

void follow_plug(fencing_actor* self, const cluster::plug_key& plug, const cluster::plug_record* record);
void on_power_on_result(fencing_actor* self, const device_said& said);
void on_power_on_alarm(fencing_actor* self);

} // namespace troupe::fencing
