// What a browser asks of troupe-web, and whether it gets it. Pure.
//
// Without --api there is no password: who reaches the port may look. What must not happen is that a page of somebody
// else looks through the browser of who may. A foreign page cannot read our answers, unless its name leads to our
// address (DNS rebinding): so only an address, localhost and the names that were given at the start are answered to.
// Rejected: to ask for a password ourselves; a proxy does that better, and knows the people.
#pragma once

#include "messages/types/result.hpp"
#include "tools/client/screens/page.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace troupe::web {

struct request {
  std::string_view method;
  std::string_view host; // of the header; with its port
  std::string_view site; // of Sec-Fetch-Site; empty: an old browser, or none
};

struct verdict {
  int status = 200;
  std::string why{}; // one line for who asked; empty: he gets it
};
verdict judge(const request& r, const std::vector<std::string>& names);
verdict judge_origin(const request& r, const std::vector<std::string>& names); // the same for any method

// "Bearer TOKEN" -> "TOKEN"; empty for another scheme.
std::string bearer_token_of(std::string_view authorization);

// The keys and decoded values of a URL's query.
result<std::vector<std::pair<std::string, std::string>>> parameters_of(std::string_view query);

// "[::1]:7631" -> "::1"; "web.example:80" -> "web.example"
std::string host_of(std::string_view header);

// A browser's tab shows one page at a time. That it has left one, a server learns only seconds later, when it writes
// there; so the tab says who it is, and its new page takes the place of the old one.
struct tab {
  std::string name;       // empty: it does not say
  std::uint64_t turn = 0; // counts its pages: their requests may overtake each other
};
struct wanted_page : screens::place {
  tab in{};
  bool has_availability = false;
};
// The page that a browser shows, by the query of its address: "page=service&subject=db&tab=NAME.TURN".
result<wanted_page> place_of(std::string_view query);

inline constexpr std::uint32_t page_of_events = 500; // as many as a watch of the cluster gets at once
// For the report or the events that a page needs besides the recent ones.
// The `detail` of the timeline is the index that ends it.
std::optional<console::ask_history> history_question(const wanted_page& p);

} // namespace troupe::web
