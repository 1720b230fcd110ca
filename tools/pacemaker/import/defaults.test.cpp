#include "tools/pacemaker/import/cluster_toml.hpp"
#include "tools/pacemaker/import/command.hpp"
#include "tools/pacemaker/import/drafted.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>

namespace troupe::pacemaker::import_cib::defaults_test {

using namespace std::chrono_literals;
using import_test::cib_with, import_test::db, import_test::fence, import_test::option;

arguments plain_arguments() {
  arguments out;
  out.clock = [] { return stamp{std::chrono::seconds{1'700'000'000}}; };
  return out;
}

draft converted(cib::contents from, const std::string& corosync_conf = {}, arguments given = plain_arguments()) {
  if (corosync_conf.empty()) return convert(std::move(from), {}, given).value();
  given.corosync = "corosync.conf";
  return convert(std::move(from), read_corosync(corosync_conf).value(), given).value();
}

bool has_difference(const draft& d, std::string_view feature) {
  return std::ranges::any_of(d.notes, [&](auto& n) { return n.differs && n.feature == feature; });
}

const std::string power = fence("pdu", "fence_apc", {{"pcmk_host_list", "n1 n2"}});

TEST_CASE("defaults: the tolerated silence is the effective token plus the consensus wait") {
  const auto silence = [](const std::string& totem, std::size_t nodes) {
    return tolerated_silence(read_corosync("totem {\n" + totem + "}\n").value(), nodes);
  };
  CHECK(silence("", 0) == 6600ms);
  CHECK(silence("", 2) == 6600ms);
  CHECK(silence("", 3) == 8030ms);
  CHECK(silence("token: 0\nconsensus: 0\n", 3) == 8030ms);
  CHECK(silence("token: 1000\ntoken_coefficient: 0\n", 16) == 2200ms);
  CHECK(silence("token: 5000\ntoken_coefficient: 1000\nconsensus: 9000\n", 5) == 17s);
  CHECK(converted(cib_with(db)).cluster.tolerate == 6600ms);
  CHECK(has_difference(converted(cib_with(db), "totem {\ntoken: 30000\n}\n"), "token"));
  CHECK_FALSE(read_corosync("totem {\ntoken: 9000000000000000000\n}\n"));
}

TEST_CASE("defaults: they are listed apart, after the differences of the file") {
  const auto text = cluster_toml(converted(cib_with(db), "totem {\ntoken: 30000\n}\n"), "cib.xml");
  const auto heading = text.find("# These defaults differ");
  REQUIRE(heading != std::string::npos);
  CHECK(text.find("# differs: token") < heading);
  CHECK(text.find("# differs: start-failure-is-fatal", heading) != std::string::npos);
}

TEST_CASE("defaults: votes that count differently are reported") {
  const auto reports = [](const std::string& quorum, const char* feature) {
    return has_difference(converted(cib_with(power), "quorum {\n" + quorum + "}\n"), feature);
  };
  CHECK(reports("", "even split"));
  CHECK_FALSE(reports("two_node: 1\n", "even split"));
  CHECK(reports("two_node: 1\n", "wait_for_all"));
  CHECK(reports("expected_votes: 3\n", "expected_votes"));
  CHECK_FALSE(reports("expected_votes: 2\n", "expected_votes"));
  CHECK(reports("allow_downscale: 1\n", "allow_downscale"));
  CHECK(reports("device {\nmodel: net\nvotes: 2\nnet {\nhost: 10.0.0.9\n}\n}\n", "quorum device"));
}

TEST_CASE("defaults: Pacemaker's are carried over or reported") {
  const auto usual = converted(cib_with(db + power));
  CHECK(usual.cluster.resources.at(0).on_twice == config::twice_policy::restart);
  for (const auto* feature : {"default timeout", "start-failure-is-fatal", "dc-deadtime", "fencing defaults"})
    CHECK_MESSAGE(has_difference(usual, feature), feature);
  const auto tuned =
      converted(cib_with(db + power, {}, option("dc-deadtime", "5min") + option("start-failure-is-fatal", "false"),
                         option("timeout", "90s")));
  CHECK(tuned.cluster.boot_grace == 5min);
  for (const auto* feature : {"default timeout", "start-failure-is-fatal", "dc-deadtime"})
    CHECK_MESSAGE(!has_difference(tuned, feature), feature);
  CHECK(has_difference(tuned, "probe timeout"));
}

TEST_CASE("import: an error of `troupe check` is a difference") {
  CHECK_FALSE(has_difference(converted(cib_with(db)), "check"));
  const auto same_address = converted(cib_with(db), "nodelist {\nnode {\nname: n1\nring0_addr: 10.0.0.1\n}\n"
                                                    "node {\nname: n2\nring0_addr: 10.0.0.1\n}\n}\n");
  CHECK(has_difference(same_address, "check"));
  auto given = plain_arguments();
  given.check_here = [](const config::cluster&) {
    return std::vector<conf::finding>{{conf::severity::error, conf::key_path{"resource"}, "wrong", "fix it"}};
  };
  CHECK(has_difference(converted(cib_with(db), {}, given), "check"));
}

TEST_CASE("import: a service is an init script if there is one, and otherwise a unit") {
  auto root = (std::filesystem::temp_directory_path() / "troupe-services-XXXXXX").string();
  REQUIRE(::mkdtemp(root.data()) != nullptr);
  const auto put = [&](const std::string& path, const char* text) {
    std::filesystem::create_directories(std::filesystem::path(root + path).parent_path());
    std::ofstream(root + path) << text;
  };
  auto given = plain_arguments();
  given.find_service = [&](const std::string& name) { return service_below(root, name); };
  const auto result_now = [&] {
    const auto d = converted(cib_with(R"(<primitive id="a" class="service" type="app"/>)"), {}, given);
    return conf::text_of(d.cluster.resources.at(0).agent) + (has_difference(d, "service") ? ", differs" : "");
  };
  CHECK(result_now() == "systemd:app, differs");
  put("/usr/lib/systemd/system/app.service", "");
  CHECK(result_now() == "systemd:app");
  put("/etc/init.d/app", "#!/bin/sh\n. /lib/lsb/init-functions\n");
  CHECK(result_now() == "lsb:app");
  put("/run/systemd/system/other.service", "");
  CHECK(result_now() == "systemd:app, differs");
  put("/etc/init.d/app", "#!/bin/sh\n# without /lib/lsb/init-functions\n");
  CHECK(result_now() == "lsb:app");
  put("/etc/init.d/app", "#!/bin/sh\n. /etc/init.d/app\n");
  CHECK(result_now() == "lsb:app");
  put("/etc/init.d/app", "#!/bin/sh\n[ -r /opt/common ] && . \"/opt/common\"\n");
  put("/opt/common", ". /lib/lsb/init-functions\n");
  CHECK(result_now() == "systemd:app, differs");
  const auto of_class_lsb = converted(cib_with(R"(<primitive id="a" class="lsb" type="app"/>)"), {}, given);
  CHECK(conf::text_of(of_class_lsb.cluster.resources.at(0).agent) == "systemd:app");
  std::filesystem::remove_all(root);
}

} // namespace troupe::pacemaker::import_cib::defaults_test
