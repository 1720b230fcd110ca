// The file in the runtime directory that tells a restarted daemon which hooks have run. Pure.
//
// The first line names the format and the boot, because the directory need not be emptied at boot. Each further line is
// `ADDRESS STATE complete|open`, and after a failure also `POSITION CAUSE`.
#pragma once

#include "actors/address/hook_queue.hpp"

#include <map>

namespace troupe::address {

inline constexpr const char* hook_record_file = "states";

using hook_records = std::map<resource_name, hook_record>;

[[nodiscard]] std::string_view name_of(hook_state state);

[[nodiscard]] std::string write_hook_records(const hook_records& records, const boot_id& boot);
// Leaves out what is unreadable or of another boot. Those hooks run again.
[[nodiscard]] hook_records read_hook_records(const std::string& text, const boot_id& boot);

} // namespace troupe::address
