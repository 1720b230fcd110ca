// [access]: who may change what, besides root. Whether a machine knows a user or group, only that machine can say.
#include "conf/cluster/cluster_file.hpp"

#include <algorithm>

namespace troupe::conf {

// What a name cannot have (passwd(5)), and what a file of them would end at. Directories have names with blanks.
static converter<std::string> as_user() {
  return [](const slot& s) -> std::optional<std::string> {
    auto name = as_text(config::max_user_name + 1)(s);
    if (!name) return std::nullopt;
    auto control = [](char c) { return static_cast<unsigned char>(c) < ' '; };
    if (name->empty() || *name == "%" || name->find(':') != std::string::npos || std::ranges::any_of(*name, control))
      return s.wrong("no name of a user or group", "write \"alice\", or \"%ops\" for all of the group ops");
    return name;
  };
}

config::access_rights read_access(const slot& s) {
  table_reader in(s);
  config::access_rights out;
  for (std::uint8_t i = 0; i <= static_cast<std::uint8_t>(config::last_right); ++i) {
    auto what = config::right{i};
    std::vector<std::string> names;
    in.read(name_of(what), names, as_list(as_user(), 0, config::max_granted));
    std::ranges::sort(names);
    names.erase(std::unique(names.begin(), names.end()), names.end());
    if (!names.empty()) out.emplace(what, std::move(names));
  }
  in.finish();
  return out;
}

} // namespace troupe::conf
