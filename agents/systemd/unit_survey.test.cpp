#include "agents/systemd/unit_survey.hpp"

#include "agents/systemd/resource_units.hpp"

#include <doctest/doctest.h>

namespace troupe::unit_survey_test {

using namespace agents::systemd;
using machine = std::map<std::string, std::string>; // the properties of each unit, and the target of each link
using lines = std::vector<std::string>;

const std::string enabled = "UnitFileState=enabled\nWantedBy=multi-user.target\n";
const std::string from_fstab = "UnitFileState=generated\nSourcePath=/etc/fstab\nFragmentPath=/run/systemd/x\n";

lines survey(const std::string& unit, const machine& m, std::set<std::string> covered = {}) {
  unit_survey run({{unit}, {unit}, std::move(covered)});
  while (const auto call = run.next()) {
    std::string shown;
    for (auto name = std::ranges::find(call->arguments, "--") + 1; name != call->arguments.end(); ++name)
      if (name->starts_with('/'))
        shown = (m.contains(*name) ? m.at(*name) : *name) + "\n";
      else
        shown += (shown.empty() ? "Id=" : "\nId=") + *name +
                 "\nLoadState=" + (m.contains(*name) ? "loaded\n" + m.at(*name) : "not-found\n");
    run.ended(agents::exited{0, false, shown, {}});
  }
  lines out;
  for (const auto& o : run.obstacles()) out.push_back(text_of(o));
  return out;
}

TEST_CASE("each way to start at boot has its own fix") {
  CHECK(survey("a.service", {{"a.service", enabled}}) ==
        lines{"a.service starts at boot. Run `systemctl disable a.service`"});
  CHECK(survey("a.service", {{"a.service", enabled + "FragmentPath=/etc/systemd/system/a.service\n"},
                             {"/etc/systemd/system/a.service", "/opt/a.service"}}) ==
        lines{"a.service starts at boot. Run `systemctl disable a.service && systemctl link /opt/a.service`"});
  CHECK(survey("a.mount", {{"a.mount", from_fstab + "RequiredBy=local-fs.target\n"}}) ==
        lines{"a.mount starts at boot. Add the option noauto to its line in /etc/fstab, and run `systemctl "
              "daemon-reload`"});
  CHECK(survey("a.service", {{"a.service", "UnitFileState=generated\nWantedBy=graphical.target\n"
                                           "SourcePath=/etc/containers/systemd/a.container\n"}})
            .at(0)
            .ends_with("Remove the section [Install] from /etc/containers/systemd/a.container, and run `systemctl "
                       "daemon-reload`"));
  CHECK(survey("a.mount", {{"a.mount", from_fstab}}).empty());
  CHECK(survey("absent.service", {}).empty());
}

TEST_CASE("a database of Debian's PostgreSQL starts at boot only with postgresql.service") {
  machine m{{"pg.service", "UnitFileState=disabled\nConsistsOf=pg@main.service\nWants=pg@main.service\n"},
            {"pg@main.service", "UnitFileState=enabled-runtime\nPartOf=pg.service\nWantedBy=pg.service\n"}};
  CHECK(survey("pg.service", m).empty());
  CHECK(survey("pg@main.service", m).empty());
  m["pg.service"] += enabled;
  CHECK(survey("pg.service", m).size() == 1);
  CHECK(survey("pg@main.service", m).at(0).ends_with("run `systemctl disable pg.service`"));
}

TEST_CASE("a mount that a start pulls in must be a resource, or belong to the machine") {
  machine m{{"a.service", "Requires=b.service sysinit.target\n"},
            {"b.service", "Requires=srv.mount\n"},
            {"srv.mount", from_fstab + "RequiredBy=b.service\n"}};
  CHECK(survey("a.service", m).at(0).starts_with("a.service mounts srv.mount, which is not a resource"));
  CHECK(survey("a.service", m, {"srv.mount"}).empty());
  for (const auto* harmless : {"RequiredBy=local-fs.target\n", "Type=nfsd\n", "FragmentPath=\n"}) {
    auto other = m;
    other["srv.mount"] += harmless;
    CHECK(survey("a.service", other).empty());
  }
}

TEST_CASE("a survey that systemd does not answer finds nothing") {
  unit_survey run({{"a.service"}});
  run.ended(agents::exited{1, false, {}, "Failed to connect to bus"});
  CHECK((run.failed() && !run.next() && run.obstacles().empty()));
}

TEST_CASE("the mount unit of a directory") {
  CHECK(mount_unit_name("/srv//shop-data/") == R"(srv-shop\x2ddata.mount)");
  CHECK(mount_unit_name("/.a/b.c") == R"(\x2ea-b.c.mount)");
  CHECK(mount_unit_name("/") == "-.mount");
}

} // namespace troupe::unit_survey_test
