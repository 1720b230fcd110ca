#include "tools/web/request.hpp"

#include <doctest/doctest.h>

namespace troupe::web_request_test {

using screens::page;

int status(std::string_view method, std::string_view host, std::string_view site = "") {
  return web::judge({method, host, site}, {"n1.example.org"}).status;
}

TEST_CASE("it answers to its addresses and names, and to no other: a foreign name may lead here") {
  CHECK(status("GET", "127.0.0.1:7631") == 200);
  CHECK(status("HEAD", "localhost:7631") == 200);
  CHECK(status("GET", "LocalHost") == 200);
  CHECK(status("GET", "[::1]:7631") == 200);
  CHECK(status("GET", "10.0.0.1") == 200);
  CHECK(status("GET", "N1.example.org:80") == 200);
  for (const auto* foreign : {"", "evil.example", "evil.example:7631", "127.0.0.1.evil.example", "[evil]:1", "1"})
    CHECK_MESSAGE(status("GET", foreign) == 421, foreign);
}

TEST_CASE("it only looks, and not for other sites' pages") {
  CHECK(status("POST", "localhost") == 405);
  CHECK(status("DELETE", "evil.example") == 405);
  CHECK(status("GET", "localhost", "same-origin") == 200);
  CHECK(status("GET", "localhost", "none") == 200);
  CHECK(status("GET", "localhost", "cross-site") == 403);
  CHECK(web::judge({"POST", "localhost", ""}, {}).why == "This page is read-only. Use GET or HEAD.");
}

TEST_CASE("a page's address names what is shown") {
  CHECK(web::place_of("")->at == page::overview);
  auto actor = web::place_of("page=actor&subject=n1&detail=node%2Fledger");
  REQUIRE(actor);
  CHECK(actor->at == page::actor);
  CHECK(actor->subject == "n1");
  CHECK(actor->detail == "node/ledger");
  CHECK(web::place_of("page=timeline&subject=&detail=")->at == page::timeline);
  auto fault = [](const std::string& query) {
    auto read = web::place_of(query);
    return read ? std::string() : read.error().text;
  };
  CHECK(fault("page=shell") == "there is no such page");
  CHECK(fault("page=service") == "this page needs a `subject`");
  CHECK(fault("page=links&subject=n1") == "this page has no `subject`");
  CHECK(fault("pages=links") == "unknown parameter; use `page`, `subject`, `detail` or `tab`");
  CHECK(web::place_of("tab=0.5x.12")->in.name == "0.5x");
  CHECK(web::place_of("tab=0.5x.12")->in.turn == 12);
  for (const auto* wrong : {"tab=a", "tab=a.", "tab=a.1x"})
    CHECK_MESSAGE(fault(wrong) == "`tab` must have the form NAME.NUMBER", wrong);
  for (const auto* wrong : {"subject=%", "subject=%4", "subject=%zz", "subject=%+1"})
    CHECK_MESSAGE(fault(wrong) == "a parameter is malformed or too long", wrong);
  CHECK(fault("page=service&subject=" + std::string(console::max_subject + 1, 'a')) ==
        "a parameter is malformed or too long");
}

} // namespace troupe::web_request_test
