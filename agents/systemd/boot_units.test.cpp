#include "agents/systemd/boot_units.hpp"

#include <doctest/doctest.h>

namespace troupe::boot_units_test {

using namespace agents::systemd;

namespace {

config::resource resource(const char* standard, const char* type, config::parameters params = {}) {
  config::resource r;
  r.name = resource_name{"web"};
  r.agent = {standard, standard == std::string_view("ocf") ? "heartbeat" : "", type};
  r.params = std::move(params);
  return r;
}

std::string names(const std::vector<unit_guess>& all) {
  std::string out;
  for (const auto& g : all) out += (out.empty() ? "" : " ") + g.unit;
  return out;
}

} // namespace

TEST_CASE("which units run the same as an agent: by its type, its program, its pid file, its configuration") {
  CHECK(names(units_like(resource("systemd", "haproxy"))) == "haproxy.service");
  CHECK(names(units_like(resource("ocf", "nginx"))) == "nginx.service");
  CHECK(names(units_like(resource("ocf", "mysql"))) == "mariadb.service mysql.service mysqld.service");
  CHECK(names(units_like(resource("ocf", "IPaddr2", {{"ip", "10.0.0.1"}}))).empty());
  CHECK(names(units_like(resource("ocf", "docker", {{"name", "web"}}))).empty()); // its own daemon must run
  CHECK(names(units_like(
            resource("ocf", "anything", {{"binfile", "/usr/sbin/exim4"}, {"pidfile", "/run/exim4/exim.pid"}}))) ==
        "exim4.service exim.service");
  CHECK(
      names(units_like(resource("ocf", "own", {{"config", "/etc/memcached/x.conf"}, {"configfile", "/srv/x.conf"}}))) ==
      "memcached.service");
  CHECK(names(units_like(resource("ocf", "nginx", {{"httpd", "/usr/sbin/nginx"}, {"pid", "--now"}}))) ==
        "nginx.service");
}

TEST_CASE("of all resources together no more are asked for than an answer has room for") {
  config::cluster c;
  c.resources.assign(2 * max_asked_units, resource("ocf", "nginx"));
  CHECK(units_like(c).size() == max_asked_units);
}

TEST_CASE("what systemd starts at boot, by its real name") {
  auto guesses = units_like(resource("ocf", "mysql"));
  auto call = ask_boot(guesses);
  CHECK(call.arguments.at(2).starts_with("--property=Id,UnitFileState,WantedBy,"));
  CHECK(std::vector(call.arguments.begin() + 4, call.arguments.end()) ==
        std::vector<std::string>{"--", "mariadb.service", "mysql.service", "mysqld.service"});
  // As systemd 252 prints it: mysql is an alias, and of mysqld there is no file.
  auto shown = [](const char* state, const char* wanted) {
    auto one = "Id=mariadb.service\nWantedBy=" + std::string(wanted) + "\nUnitFileState=" + state + "\n";
    return one + "\n" + one + "\nId=mysqld.service\nWantedBy=\nUnitFileState=\n";
  };
  CHECK(names(started_at_boot(guesses, shown("enabled", "multi-user.target"))) == "mariadb.service");
  CHECK(names(started_at_boot(guesses, shown("enabled-runtime", ""))) == "mariadb.service");
  CHECK(names(started_at_boot(guesses, shown("disabled", ""))).empty());
  CHECK(names(started_at_boot(guesses, shown("generated", "multi-user.target graphical.target"))) == "mariadb.service");
  CHECK(names(started_at_boot(guesses, shown("generated", ""))).empty());
  CHECK(started_at_boot(guesses, "").empty()); // no systemd is here
}

TEST_CASE("how to end it, without ending the service") {
  unit_guess nginx{"nginx.service", resource_name{"web"}};
  CHECK(way_to_end(nginx, false) == "systemctl disable --now nginx");
  CHECK(way_to_end(nginx, true) == "systemctl disable nginx");
  nginx.own = true;
  CHECK(way_to_end(nginx, false) == "systemctl disable nginx");
  CHECK(boot_text(nginx) ==
        "nginx.service is enabled: systemd starts it at boot, although the cluster manages it as resource web");
}

} // namespace troupe::boot_units_test
