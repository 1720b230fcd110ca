#include "actors/resource/act_text.hpp"

#include "actors/history/describe.hpp"

#include <fmt/format.h>

namespace troupe::resource {

told_act text_of(const command::act_done& d, std::optional<config::action> action, const node_name& node,
                 duration took) {
  using console::event_result;
  auto data = history::data_of(d, node);
  if (action) data.action = history::action_of(*action);
  auto text = console::text_of(data);
  if (d.end != command::act_end::not_run)
    text += fmt::format(" (took {:.2f}s)", std::chrono::duration<double>(took).count());
  bool failed = data.result != event_result::ok && data.result != event_result::cancelled;
  return {failed ? env::log_level::error : env::log_level::info, std::move(text)};
}

} // namespace troupe::resource
