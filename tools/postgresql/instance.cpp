#include "tools/postgresql/instance.hpp"

#include "tools/agent_call/clock.hpp"
#include "tools/postgresql/files.hpp"

#include <nlohmann/json.hpp>

#include <fstream>

namespace troupe::postgresql {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(replica_progress, flushed, counts_until)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(memory, has_server, source, promotion, named, waits, is_void,
                                                needs_checkpoint, checkpoint_from, mark, last_position, replicas,
                                                role_password, streamed_at, activity, obstacle, percent, worker,
                                                retry_at, retry_pause, copy_size)

static constexpr const char* memory_file = "state.json";

bool instance::load() {
  const auto found = nlohmann::json::parse(read_text(set.runtime / memory_file), nullptr, false);
  known = found.is_object() ? found.get<memory>() : memory{};
  return found.is_object();
}

void instance::save() const {
  const auto text = nlohmann::json(known).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  replace_text(set.runtime / memory_file, text, durability::until_boot);
}

void instance::forget() const {
  if (!fs::exists(set.runtime)) return;
  for (const auto& each : fs::directory_iterator(set.runtime)) fs::remove(each);
}

void instance::log(const std::string& text) const {
  std::ofstream(set.log, std::ios::app) << "troupe: " << text << '\n';
}

std::int64_t milliseconds_from_now(duration time) {
  return (agent_call::monotonic_now() + time).time_since_epoch() / 1ms;
}

} // namespace troupe::postgresql
