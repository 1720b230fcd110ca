#include "tools/troupe/container_check.hpp"

#include <doctest/doctest.h>

namespace troupe::container_check_test {

static config::cluster with_command(const std::string& name, const std::string& command) {
  config::cluster c;
  c.resources.resize(1);
  c.resources[0].name.text = name;
  c.resources[0].agent = {"ocf", "troupe", "command"};
  c.resources[0].params = {{"command", command}};
  return c;
}

TEST_CASE("`docker run` is refused, but a resource that has it already can still be changed") {
  const auto next = with_command("shop", "docker run shop:4");
  const auto level_after = [&](const config::cluster& active) {
    return cli::check_containers(next, &active).at(0).level;
  };
  CHECK(cli::check_containers(next, nullptr).at(0).level == conf::severity::error);
  CHECK(level_after(with_command("shop", "/usr/bin/shop")) == conf::severity::error);
  CHECK(level_after(with_command("other", "docker run shop:4")) == conf::severity::error);
  CHECK(level_after(with_command("shop", "docker run shop:3")) == conf::severity::warning);
  CHECK(cli::check_containers(with_command("shop", "podman run shop:4"), nullptr).empty());
}

} // namespace troupe::container_check_test
