// What alerts have yet to tell stays in the state until each of them has noted that it has. So it is in every snapshot,
// and whoever leads next can tell it, also after a restart, or when he has caught up without the commands.
//
// Commands are kept, and not their texts: words may change with a release, and the state may not. No rule reads them.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

inline constexpr std::size_t max_kept_news = 4096;                       // commands; beyond, the oldest is dropped
inline constexpr std::size_t max_kept_news_bytes = std::size_t{8} << 20; // of all of them, roughly

// Of a command that the rules have accepted: the first one before its effect, the others after it.
void keep_news(transaction& t, const command::command& c);
void note_rest(transaction& t, const command::command& c);
void keep_expiry_news(transaction& t, const command::command& c);
void forget_told_news(transaction& t, const command::command& c);
void keep_notices(transaction& t, const command::command& c, std::vector<outages::notice> notices);
// Of findings that no command has changed just now.
void keep_findings_news(transaction& t, const command::command& c, command::findings_changed news);

[[nodiscard]] bool alerts_want(const state& s, config::alert_event kind);
[[nodiscard]] config::alert_event alert_kind_of(command::finding_source source);
[[nodiscard]] outages::news effects_of(const kept_news& kept);

} // namespace troupe::cluster
