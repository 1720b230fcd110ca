#include "actors/resource/call_details.hpp"

#include "actors/resource/verdict.hpp"
#include "agents/output_tail.hpp"

namespace troupe::resource {

static_assert(agents::max_tail_bytes <= command::max_agent_output);

command::call_details details_of(const agents::outcome& how, duration elapsed, bool failed) {
  using command::call_end;
  command::call_details out;
  out.elapsed = std::chrono::floor<std::chrono::milliseconds>(elapsed);
  if (const auto* ended = std::get_if<agents::exited>(&how)) {
    out.end = ended->timed_out ? call_end::timed_out : call_end::exited;
    if (failed) out.output = agents::output_tail(*ended);
  } else if (std::holds_alternative<agents::stuck>(how)) {
    out.end = call_end::timed_out;
  } else {
    out.end = missing(how) ? call_end::not_installed : call_end::error;
  }
  return out;
}

} // namespace troupe::resource
