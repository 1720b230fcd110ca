#include "agents/ocf/cluster_commands.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <sys/stat.h>
#include <unistd.h>

namespace troupe::cluster_commands_test {

using namespace agents::ocf;
namespace fs = std::filesystem;

struct folder {
  fs::path path = fs::temp_directory_path() / ("troupe-commands-" + std::to_string(::getpid()));
  folder() { fs::create_directories(path); }
  ~folder() { fs::remove_all(path); }
  std::string file(const char* name, const std::string& text) const {
    std::ofstream(path / name) << text;
    return path / name;
  }
};

TEST_CASE("which command an agent calls, its file says") {
  folder f;
  auto of = [&](const std::string& text) { return command_called_by({f.path / "none", f.file("agent", text)}); };
  CHECK(of("#!/bin/sh\nexit 0\n") == "");
  CHECK(of("#!/bin/sh\n  ${HA_SBIN_DIR}/crm_master -v 5\n") == "crm_master");
  CHECK(of("#!/bin/sh\nocf_promotion_score -v 100\n") == "ocf_promotion_score");
  CHECK(of("#!/bin/sh\n # as crm_master does\ntrue") == "");
  CHECK(of("#!/bin/sh\ncrm_resource -Q -z -g cpu\n") == ""); // it only notes what is used
  CHECK(command_called_by({f.path / "none"}) == "");
  // The first that exists is the agent.
  CHECK(command_called_by({f.file("one", "true\n"), f.file("two", "crm_node -n\n")}) == "");
}

TEST_CASE("a pipe, a device or a huge file with an agent's name is not read to its end") {
  folder f;
  REQUIRE(::mkfifo((f.path / "pipe").c_str(), 0600) == 0);
  CHECK(command_called_by({f.file("long", std::string(max_agent_file, ' ') + "crm_node -n\n")}) == "");
  CHECK(command_called_by({f.path / "pipe", "/dev/zero", f.file("agent", "crm_node -n\n")}) == "crm_node");
}

TEST_CASE("what an agent asks for in vain is told, once") {
  folder f;
  auto of = [&](const std::string& text) {
    std::string all;
    for (auto& u : unmet_calls_of({f.file("agent", text)})) all += std::string(u.call) + ";";
    return all;
  };
  CHECK(of("crm_attribute -N n1 -n cpu -G\n") == "");
  CHECK(of("crm_attribute -z -n cpu -G\n crm_attribute -z -n ram -G\n# crm_resource -z -g x\n") == "crm_attribute -z;");
  CHECK(of("attrd_updater -n \"#health-disk\" -U red\n") == "");
}

TEST_CASE("a call by absolute path is supported once the commands are linked") {
  folder f;
  std::string agent = f.file("agent", "ATTRDUP=/usr/sbin/attrd_updater\n");
  auto sbin = std::filesystem::path(agent).parent_path();
  CHECK(unmet_calls_of({agent}, sbin).size() == 1);
  std::filesystem::create_symlink("/usr/libexec/troupe/pacemaker-command", sbin / "attrd_updater");
  CHECK(unmet_calls_of({agent}, sbin).empty());
}

TEST_CASE("an agent that tells of its node's health is known by its text") {
  folder f;
  CHECK(reports_health({f.file("agent", "attrd_updater -n \"#health-disk\" -U red\n")}));
  CHECK_FALSE(reports_health({f.file("agent", "#health is looked at elsewhere\nattrd_updater -n pingd -U 1\n")}));
}

TEST_CASE("a link whose program was not built is no command") {
  folder f;
  CHECK_FALSE(has_commands(""));
  CHECK_FALSE(has_commands(f.path));
  fs::create_symlink("../troupe-agent-commands", f.path / "crm_attribute");
  CHECK_FALSE(has_commands(f.path));
  fs::remove(f.path / "crm_attribute");
  f.file("crm_attribute", "");
  CHECK(has_commands(f.path));
}

} // namespace troupe::cluster_commands_test
