#include "agents/health/direct_checks.hpp"

#include "agents/health/check.hpp"
#include "agents/runner/test_bench.hpp"

#include <netinet/in.h>
#include <sys/socket.h>
#include <thread>

namespace troupe::runner_test {

// Gives each client the same bytes, as a script behind inetd does.
class canned_server {
public:
  enum class then : std::uint8_t { closes, hangs, refuses };

  canned_server(std::string response, then how) {
    sockaddr_in where{.sin_family = AF_INET, .sin_port = 0, .sin_addr = {htonl(INADDR_LOOPBACK)}, .sin_zero = {}};
    socklen_t size = sizeof where;
    REQUIRE(::bind(listener_.get(), reinterpret_cast<sockaddr*>(&where), size) == 0);
    ::getsockname(listener_.get(), reinterpret_cast<sockaddr*>(&where), &size);
    endpoint = "127.0.0.1:" + std::to_string(ntohs(where.sin_port));
    if (how == then::refuses) return;
    ::listen(listener_.get(), 8);
    thread_ = std::jthread([this, response, how] {
      std::vector<descriptor> kept;
      while (descriptor client{::accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC)}) {
        std::array<char, 4096> request{};
        if (::recv(client.get(), request.data(), request.size(), 0) > 0) requests.emplace_back(request.data());
        ::send(client.get(), response.data(), response.size(), MSG_NOSIGNAL);
        if (how == then::hangs) kept.push_back(std::move(client));
      }
    });
  }
  ~canned_server() { stop(); }
  void stop() {
    ::shutdown(listener_.get(), SHUT_RDWR);
    thread_ = {};
  }

  std::string endpoint;
  std::vector<std::string> requests; // read them after stop()

private:
  descriptor listener_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  std::jthread thread_;
};

static std::string verdict_of(const config::health_check& check, const outcome& how) {
  const auto failed = health::failure_in(check, how);
  return failed ? failed->cause.substr(0, failed->cause.find(" after ")) : "passed"; // "after 1 ms"
}

TEST_CASE("a check without a process has the result of the program, and sends the same request") {
  using enum canned_server::then;
  if (::access("/usr/bin/curl", X_OK) != 0) return void(std::printf("skipped: needs curl\n"));
  bench b(confinement::sessions);
  health::direct_checks direct(*b.runner);
  const std::vector<std::tuple<std::string, canned_server::then, std::string>> cases{
      {"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok", hangs, "passed"},
      {"HTTP/1.1 302 Found\r\nLocation: http://127.0.0.1:1/\r\n\r\n", closes, "passed"},
      {"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 503 Busy\r\n\r\n", closes, "error: 503"},
      {"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nok", closes, "passed"},
      {"HTTP/1.1 503 Busy\r\n", closes, "503"},
      {"HTTP/1.1 200 OK\r\n\r\n", hangs, "status 200, but the response did not end"},
      {"hello\n", closes, "curl: (1)"},
      {"", closes, "curl: (52)"},
      {"", hangs, "no response"},
      {"", refuses, "curl: (7)"}};
  for (const auto& [response, how, expected] : cases) {
    CAPTURE(response);
    canned_server server(response, how);
    const bool times_out = expected.contains("response");
    const config::health_check http{"http://" + server.endpoint + "/a[1]?b=c", "", {}, times_out ? 1s : 1min, {}};
    const config::health_check tcp{"", server.endpoint, {}, 1min, {}};
    for (const auto& check : {http, tcp}) {
      auto call = health::program_for(check, {}, {});
      auto by_program = b.start({"db", "program"}, call);
      call.arguments = {"/nonexistent"};
      const auto verdict = verdict_of(check, b.get([&](auto done) { direct.run({"db", "direct"}, call, done); }));
      CHECK(verdict == verdict_of(check, bench::wait(std::move(by_program))));
      CHECK(verdict.contains(check == http ? expected : how == refuses ? "Connection refused" : "passed"));
    }
    server.stop();
    if (how != refuses) CHECK(server.requests.at(0) == server.requests.at(1));
  }
}

TEST_CASE("a check without a process ends with its scope or slice, and holds up no other") {
  bench b(confinement::sessions);
  health::direct_checks direct(*b.runner);
  const canned_server server("", canned_server::then::hangs);
  const auto start = [&](const scope_name& scope, const config::health_check& check) {
    return b.later([&](auto done) { direct.run(scope, health::program_for(check, {}, {}), done); });
  };
  const config::health_check hanging{"http://" + server.endpoint + "/", "", {}, 1h, {}};
  auto first = start({"db", "1"}, hanging), second = start({"db", "2"}, hanging);
  CHECK(std::get<exited>(bench::wait(start({"web", "1"}, {"", server.endpoint, {}, 1min, {}}))).status == 0);
  b.get([&](auto done) { direct.end_scope({"db", "1"}, 0s, done); });
  CHECK(std::get<exited>(bench::wait(std::move(first))).status != 0);
  CHECK(second.wait_for(0s) == std::future_status::timeout);
  b.get([&](auto done) { direct.end_slice("db", 0s, done); });
  CHECK(std::get<exited>(bench::wait(std::move(second))).status != 0);
}

TEST_CASE("TLS and name lookups, which can block, are left to the program") {
  const auto url_of = [](const std::string& http, const std::string& tcp = "") {
    return health::program_for({http, tcp, {}, 1s, {}}, {"n1", "fd00::1"}, {}).url;
  };
  CHECK(url_of("http://{address}:80/{node}") == "http://[fd00::1]:80/n1");
  CHECK(url_of("http://localhost?a=1") == "http://localhost?a=1");
  CHECK(url_of("", "{address}:5432") == "tcp://[fd00::1]:5432");
  for (const auto* each : {"https://127.0.0.1/", "http://{node}/", "http://127.0.0.1.example.org/"})
    CHECK(url_of(each).empty());
  CHECK(url_of("", "db:5432").empty());
}

} // namespace troupe::runner_test
