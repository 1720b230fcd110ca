#include "agents/plain_command/container_client.hpp"

#include <doctest/doctest.h>

namespace troupe::container_client_test {

using agents::plain_command::container_client_in;

TEST_CASE("a command that leaves its container to a daemon is recognized") {
  CHECK(container_client_in("docker run --rm shop") == "docker run");
  CHECK(container_client_in("/usr/bin/docker -H unix:///run/d.sock --debug container start -a shop") ==
        "docker container start");
  CHECK(container_client_in("sudo -u app nice -n 5 docker exec shop serve") == "docker exec");
  CHECK(container_client_in("sh -c 'cd /srv && exec docker compose -f run -p shop up'") == "docker compose up");
  CHECK(container_client_in("bash -ec \"docker pull shop; A=1 docker \\\n run shop\"") == "docker run");
  CHECK(container_client_in("docker-compose --file=shop.yml up") == "docker-compose up");
  CHECK(container_client_in("podman --remote run shop") == "podman run");
}

TEST_CASE("other commands that mention an engine are left alone") {
  for (const std::string line :
       {"", "docker", "docker -H", "podman run --rm shop", "docker events", "docker logs -f run",
        "docker compose logs -f up", "runner --executor docker run", "dockerd --debug", "sh -c 'docker pull shop; run'",
        "sudo -u docker worker start", "\\"}) {
    CAPTURE(line);
    CHECK(container_client_in(line).empty());
  }
}

} // namespace troupe::container_client_test
