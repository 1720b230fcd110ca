#include "agents/fence/status_line.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace troupe::agents::fence {

bool has_status_line(std::string_view output, std::string_view state) {
  std::string line;
  for (std::size_t at = 0; at <= output.size(); ++at) {
    auto c = at < output.size() ? static_cast<unsigned char>(output[at]) : '\n';
    if (c == '\n') {
      if (line == "status:" + std::string(state) || line == state) return true;
      line.clear();
    } else if (std::isspace(c) == 0) {
      line += static_cast<char>(std::tolower(c));
    }
  }
  return false;
}

void drop_output_options(config::parameters& params, action what, const agents::metadata* described) {
  // Without '-' and '_', which the fence-agents library treats alike.
  static constexpr std::array hiding{"logfile", "outfile", "outputfile", "quiet", "silent", "suppresserrors"};
  bool output_is_read = what != action::on && what != action::off && what != action::reboot;
  std::erase_if(params, [&](const config::parameters::value_type& each) {
    const auto* known = described == nullptr ? nullptr : described->called(each.first);
    if (known != nullptr && known->required) return false;
    auto name = each.first;
    std::erase_if(name, [](char c) { return c == '-' || c == '_'; });
    // With these flags an agent prints a text and reports success, whatever the action is.
    if (name == "help" || name == "version")
      return what == action::metadata || (known != nullptr && known->type == value_type::boolean);
    return output_is_read && std::ranges::count(hiding, name) > 0;
  });
}

} // namespace troupe::agents::fence
