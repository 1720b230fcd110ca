#include "actors/console/service/doorkeeper.hpp"

#include "messages/config/token_access.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

caller_known judge(const name_lists& lists, const who_is_it& asked) {
  auto name = lists.user(asked.who.user);
  auto in_group = [&](const std::string& group) {
    auto number = lists.group(group);
    return number && std::ranges::find(asked.who.groups, *number) != asked.who.groups.end();
  };
  bool granted = std::ranges::any_of(asked.granted, [&](const std::string& one) {
    if (one.starts_with(config::api_token_mark)) return false;
    return one.starts_with('%') ? in_group(one.substr(1)) : name == one;
  });
  return {fmt::format("{} ({})", name.value_or("unknown user"), asked.who.user), granted};
}

caf::behavior doorkeeper(doorkeeper_actor* self, const watching::directory_ptr& directory, name_lists lists) {
  self->publish(directory, "node/console/doorkeeper", "doorkeeper");
  return {[lists = std::move(lists)](const who_is_it& asked) { return judge(lists, asked); }};
}

} // namespace troupe::console
