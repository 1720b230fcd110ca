#include "tools/pacemaker/import/services.hpp"

#include "agents/lsb/script.hpp"
#include "conf/file.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>

namespace troupe::pacemaker::import_cib {

namespace services_detail {

constexpr std::size_t max_script_bytes = std::size_t{1} << 20;
constexpr int max_script_files = 32; // a script and all that it includes
constexpr const char* unit_directories[] = {"/etc/systemd/system/", "/run/systemd/system/",
                                            "/usr/local/lib/systemd/system/", "/usr/lib/systemd/system/",
                                            "/lib/systemd/system/"};
// Of Debian, Red Hat and SUSE.
constexpr const char* redirecting_libraries[] = {"/lsb/init-functions", "/init/init-d-script", "/init.d/functions",
                                                 "/etc/rc.status"};

bool is_present(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

// The absolute path in a line such as `[ -r X ] && . /opt/vendor/common.sh`. Empty: the line includes no such file.
std::string included_file(const std::string& line) {
  std::istringstream words(line);
  for (std::string word, before; words >> word; before = word) {
    std::erase_if(word, [](char c) { return c == '"' || c == '\'' || c == ';'; });
    if ((before == "." || before == "source") && word.starts_with('/')) return word;
  }
  return {};
}

bool uses_redirecting_library(const std::string& root, const std::string& script, int& files_left) {
  std::error_code ignored;
  if (--files_left < 0 || !std::filesystem::is_regular_file(root + script, ignored)) return false;
  std::istringstream lines(conf::read_file(root + script, max_script_bytes).value_or(conf::file_content{}).text);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("#!")) line.erase(std::min(line.find('#'), line.size()));
    if (std::ranges::any_of(redirecting_libraries, [&](auto* each) { return line.find(each) != std::string::npos; }))
      return true;
    if (const auto file = included_file(line); !file.empty() && uses_redirecting_library(root, file, files_left))
      return true;
  }
  return false;
}

bool has_unit(const std::string& root, std::string name) {
  if (const auto at = name.find('@'); at != std::string::npos) name.erase(at + 1); // its template
  return std::ranges::any_of(unit_directories, [&](auto* directory) {
    const auto path = root + directory + name;
    return is_present(path + ".service") || (name.find('.') != std::string::npos && is_present(path));
  });
}

} // namespace services_detail

service_kind service_below(const std::string& root, const std::string& name) {
  using namespace services_detail;
  const auto script = root + agents::lsb::path_of(name);
  if (!is_present(script)) return has_unit(root, name) ? service_kind::unit : service_kind::missing;
  int files_left = max_script_files;
  const bool redirected = !name.starts_with('/') && is_present(root + "/run/systemd/system") &&
                          uses_redirecting_library(root, agents::lsb::path_of(name), files_left);
  return redirected ? service_kind::redirected_script : service_kind::script;
}

} // namespace troupe::pacemaker::import_cib
