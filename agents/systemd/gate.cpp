#include "agents/systemd/gate.hpp"

#include "agents/systemd/commands.hpp"

namespace troupe::agents::systemd {

command set_gates(const gate_files& files, const gate_list& units) {
  std::string lines;
  for (const auto& [unit, is_gated] : units) lines += (is_gated ? "gated " : "open ") + unit + "\n";
  return program({files.program, "set", files.list}, std::move(lines));
}

std::string marker_path(const std::string& id) {
  return "/run/troupe/held/" + id;
}

command write_marker(const std::string& id) {
  return install_file(marker_path(id), "This node may start the unit.\n");
}

command remove_marker(const std::string& id) {
  return program({"/usr/bin/rm", "-f", marker_path(id)});
}

} // namespace troupe::agents::systemd
