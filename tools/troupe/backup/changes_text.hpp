// Shows what a restore changes besides the configuration.
#pragma once

#include "tools/troupe/backup/merge.hpp"

namespace troupe::backup {

std::string changes_text(const changes& c, const std::vector<std::string>& secrets);
nlohmann::ordered_json changes_json(const changes& c, const std::vector<std::string>& secrets);

} // namespace troupe::backup
