#include "tools/client/views/agent_output.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::cli {

std::string agent_output_text(const console::output_line& output) {
  auto out = fmt::format("Output of the failed {} of {} on {}\n", output.call, output.resource.text, output.node.text);
  std::istringstream lines(output.text);
  for (std::string line; std::getline(lines, line);) out += "  " + line + "\n";
  return out;
}

nlohmann::ordered_json agent_outputs_json(const std::vector<console::output_line>& outputs) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& o : outputs)
    out.push_back({{"resource", o.resource.text},
                   {"node", o.node.text},
                   {"action", o.call},
                   {"exit_code", o.exit_code},
                   {"text", o.text}});
  return out;
}

} // namespace troupe::cli
