#include "actors/cluster/rules/request_effect.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace request_effect_detail {

using directive_values = std::map<directive_key, directive>;

// The kernel writes a repeated directive again to give it a new version, so only the values show a change.
directive_values directives_at_stake(const state& s, const command::body& what) {
  directive_values out;
  const auto* d = std::get_if<command::directive>(&what);
  if (d == nullptr) return out;
  const bool may_name_site = d->kind == command::directive_kind::standby;
  const auto& all = s.all<directive_key>();
  for (auto at = all.lower_bound({d->kind, may_name_site ? std::string() : d->subject});
       at != all.end() && at->first.kind == d->kind && (may_name_site || at->first.subject == d->subject); ++at)
    out.emplace(at->first, at->second.value);
  return out;
}

// These records only note that a request was made. Most requests change nothing but `last_change` in the charter.
bool is_bookkeeping(const record_key& key, const command::body& what) {
  if (std::holds_alternative<charter_key>(key))
    return !std::holds_alternative<command::level_set>(what) && !std::holds_alternative<command::cleanup>(what);
  return std::holds_alternative<client_key>(key) || std::holds_alternative<cleanup_key>(key) ||
         std::visit([]<class Key>(const Key&) { return is_account_key<Key>; }, key);
}

bool is_same_directive(const record_key& key, const directive_values& before, const state& after) {
  const auto* written = std::get_if<directive_key>(&key);
  if (written == nullptr || !before.contains(*written)) return false;
  const auto* now = after.find(*written);
  return now != nullptr && now->value == before.at(*written);
}

} // namespace request_effect_detail

request_effect apply_request(state& s, const command::command& c) {
  if (!c.from.by.user) return {apply(s, s.index().next(), c)};
  const auto before = request_effect_detail::directives_at_stake(s, c.what);
  request_effect out{apply(s, s.index().next(), c)};
  const auto is_no_change = [&](const record_key& key) {
    return request_effect_detail::is_bookkeeping(key, c.what) ||
           request_effect_detail::is_same_directive(key, before, s);
  };
  out.unchanged = out.done.answer.refused == refusal::none && !out.done.repeated &&
                  std::ranges::all_of(out.done.touched, is_no_change);
  return out;
}

} // namespace troupe::cluster
