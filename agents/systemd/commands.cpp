#include "agents/systemd/commands.hpp"

namespace troupe::agents::systemd {

command program(std::vector<std::string> arguments, std::string input) {
  // In UTC, journalctl can read every date that systemctl prints.
  return {std::move(arguments),
          {{"LC_ALL", "C"}, {"TZ", "UTC"}, {"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}},
          std::move(input),
          {},
          {}};
}

command show(const std::vector<std::string>& units, const char* more_properties) {
  std::vector<std::string> all{systemctl, "show", asked_properties};
  if (more_properties != nullptr) all.emplace_back(more_properties);
  all.insert(all.end(), units.begin(), units.end());
  return program(std::move(all));
}

command show(const std::string& unit) {
  return show(std::vector{unit});
}

command install_file(const std::string& path, std::string text) {
  return program({"/usr/bin/install", "-D", "-m", "644", "/dev/stdin", path}, std::move(text));
}

command reload_systemd() {
  return program({systemctl, "daemon-reload"});
}

} // namespace troupe::agents::systemd
