#include "tools/web/request.hpp"

#include "messages/types/text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>

namespace troupe::web {

namespace request_detail {

using screens::page;

bool is_address(const std::string& host) {
  std::array<unsigned char, 16> raw{};
  return ::inet_pton(AF_INET, host.c_str(), raw.data()) == 1 || ::inet_pton(AF_INET6, host.c_str(), raw.data()) == 1;
}

// "%2F" -> "/"; nullopt: it is none of these.
std::optional<std::string> decoded(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      out += text[i] == '+' ? ' ' : text[i];
      continue;
    }
    auto digits = text.substr(i + 1, 2);
    const auto value = parse_integer<unsigned>(digits, 16);
    if (!value || digits.size() != 2) return std::nullopt;
    out += static_cast<char>(*value);
    i += 2;
  }
  return out;
}

std::optional<tab> tab_in(std::string_view text) {
  auto dot = text.rfind('.');
  if (dot == std::string_view::npos) return std::nullopt;
  const auto turn = parse_integer<decltype(tab::turn)>(text.substr(dot + 1));
  if (!turn) return std::nullopt;
  return tab{std::string(text.substr(0, dot)), *turn};
}

struct known_page {
  std::string_view word;
  page is;
  bool has_subject;
};
constexpr std::array<known_page, 10> pages{{{"overview", page::overview, false},
                                            {"outages", page::overview, false},
                                            {"timeline", page::timeline, false},
                                            {"event", page::event, true},
                                            {"fencing", page::fencing, false},
                                            {"links", page::links, false},
                                            {"actors", page::actors, true},
                                            {"actor", page::actor, true},
                                            {"service", page::service, true},
                                            {"node", page::node, true}}};

} // namespace request_detail

std::string host_of(std::string_view header) {
  if (header.starts_with("[")) return std::string(header.substr(1, header.find(']') - 1));
  return std::string(header.substr(0, header.find(':')));
}

verdict judge(const request& r, const std::vector<std::string>& names) {
  if (r.method != "GET" && r.method != "HEAD") return {405, "This page is read-only. Use GET or HEAD."};
  return judge_origin(r, names);
}

verdict judge_origin(const request& r, const std::vector<std::string>& names) {
  using namespace request_detail;
  auto host = lower_case(host_of(r.host));
  bool ours = is_address(host) || host == "localhost" ||
              std::ranges::any_of(names, [&](const std::string& name) { return lower_case(name) == host; });
  if (!ours) return {421, "Unknown host name. Use the IP address, or start troupe-web with --name HOSTNAME."};
  bool foreign = r.site == "cross-site" || r.site == "same-site";
  if (foreign) return {403, "Cross-site request rejected. Enter the address in the browser."};
  return {};
}

std::string bearer_token_of(std::string_view authorization) {
  constexpr std::string_view scheme = "bearer ";
  if (lower_case(std::string(authorization.substr(0, scheme.size()))) != scheme) return {};
  authorization.remove_prefix(std::min(authorization.find_first_not_of(' ', scheme.size()), authorization.size()));
  return std::string(authorization.substr(0, authorization.find_last_not_of(" \t") + 1));
}

result<std::vector<std::pair<std::string, std::string>>> parameters_of(std::string_view query) {
  using namespace request_detail;
  std::vector<std::pair<std::string, std::string>> out;
  for (auto part : split_fields(query, "&")) {
    auto equals = part.find('=');
    auto key = part.substr(0, equals);
    auto value = decoded(equals == std::string_view::npos ? std::string_view() : part.substr(equals + 1));
    if (!value || value->size() > console::max_subject) return failure("a parameter is malformed or too long");
    out.emplace_back(key, std::move(*value));
  }
  return out;
}

result<wanted_page> place_of(std::string_view query) {
  using namespace request_detail;
  const auto parameters = parameters_of(query);
  if (!parameters) return std::unexpected(parameters.error());
  wanted_page out;
  const known_page* found = &pages.front();
  for (const auto& [key, value] : *parameters) {
    if (key == "page") {
      found = std::ranges::find(pages, std::string_view(value), &known_page::word);
      if (found == pages.end()) return failure("there is no such page");
    } else if (key == "subject") {
      out.subject = value;
    } else if (key == "detail") {
      out.detail = value;
    } else if (key == "tab") {
      auto read = tab_in(value);
      if (!read) return failure("`tab` must have the form NAME.NUMBER");
      out.in = *read;
    } else {
      return failure("unknown parameter; use `page`, `subject`, `detail` or `tab`");
    }
  }
  out.at = found->is;
  out.has_availability = found->word == "outages";
  if (found->has_subject == out.subject.empty())
    return failure(found->has_subject ? "this page needs a `subject`" : "this page has no `subject`");
  const auto& number = out.at == page::event ? out.subject : out.detail;
  if ((out.at == page::event || out.at == page::timeline) && !number.empty() && !parse_integer<std::int64_t>(number))
    return failure("an event is named by its number");
  return out;
}

std::optional<console::ask_history> history_question(const wanted_page& p) {
  using request_detail::page;
  const auto before = [](const std::string& number, std::uint64_t margin) {
    const log_index end{parse_integer<std::uint64_t>(number).value_or(1) + margin};
    return console::ask_history{.last = page_of_events, .filter = {.before = end}};
  };
  if (p.has_availability) return console::ask_history{.of_outages = true, .of_availability = true};
  if (p.at == page::fencing) return console::ask_history{.last = page_of_events, .only_fencing = true};
  if (p.at == page::event) return before(p.subject, page_of_events / 2); // with its causes and effects
  if (p.at == page::timeline && !p.detail.empty()) return before(p.detail, 0);
  return std::nullopt;
}

} // namespace troupe::web
