#include "tools/pacemaker/cib/other_formats.hpp"

#include "conf/saved_text.hpp"

#include <fmt/format.h>

#include <regex>
#include <sstream>

namespace troupe::pacemaker::cib {

namespace format_detail {

constexpr std::size_t max_examined = 16'384; // bytes
constexpr std::size_t max_line = 200;        // std::regex recurses for each character

struct known_format {
  const char* line; // matches the start of a typical line
  const char* name;
  const char* advice;
};

constexpr const char* export_it = "Run `cibadmin -Q > cib.xml` on a cluster node, and use that file";
constexpr const char* rewrite_it =
    "Only the output of Pacemaker's `cibadmin -Q` can be read. Add these resources with `troupe resource add`";

constexpr known_format known_formats[] = {
    {R"((vrrp_\w+|virtual_server|global_defs)\b)", "a keepalived configuration",
     "Convert it with `troupe import-keepalived`"},
    {R"((totem|nodelist|quorum)\s*\{)", "a corosync.conf",
     "Pass it to `troupe import-cib` with --corosync, next to the output of `cibadmin -Q`"},
    {R"(\[(cluster\]|node\.|resource\.))", "a cluster.toml", "Use the output of `cibadmin -Q`"},
    {R"((Cluster Summary|Current DC|Full List of Resources):)", "the output of `crm_mon` or `pcs status`", export_it},
    {R"((Cluster Name|Corosync Nodes|Resources?|Stonith Devices|Group|Clone):)", "the output of `pcs config`",
     export_it},
    {R"((sudo )?pcs\s)", "a list of pcs commands", export_it},
    {R"((auto_failback|deadtime|bcast|ucast)\s)", "a Heartbeat ha.cf", rewrite_it},
    {R"((crm configure|primitive|property|node|group|clone|ms|colocation|location|order)\s)",
     "crm shell syntax (`crm configure show`)", export_it},
    {R"([\w.-]+\s+(.*\w::|\d+\.\d+\.\d+\.\d+))", "a Heartbeat haresources file", rewrite_it},
};

} // namespace format_detail

std::string other_format_error(std::string_view saved) {
  using namespace format_detail;
  const auto text = conf::normalized_text(std::string(saved.substr(0, 2 * max_examined))).value_or("");
  const std::string_view content = text;
  const auto first = content.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || content[first] == '<') return {};
  const auto head = content.substr(first, max_examined);
  if (head.find("<cib") != std::string_view::npos) return {};
  for (const auto& each : known_formats) {
    const std::regex typical(std::string(R"(^\s*)") + each.line);
    std::istringstream lines{std::string(head)};
    for (std::string line; std::getline(lines, line);)
      if (std::regex_search(line.substr(0, max_line), typical))
        return fmt::format("this is {}, not CIB XML. {}", each.name, each.advice);
  }
  return {};
}

} // namespace troupe::pacemaker::cib
