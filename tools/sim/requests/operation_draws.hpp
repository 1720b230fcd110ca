// The draws that request operations outside the unattended phase.
#pragma once

namespace troupe::sim {

class stage;

// Each kind except a removal is the first operation in one of five consecutive seeds.
void request_operations(stage& s);
void request_operations_in_faults(stage& s);
void request_rolling_updates(stage& s);
void request_debug_starts(stage& s);

} // namespace troupe::sim
