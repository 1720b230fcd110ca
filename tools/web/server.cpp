#include "tools/web/server.hpp"

#include "actors/env/posix_basics.hpp"
#include "messages/types/text.hpp"
#include "tools/web/assets.hpp"
#include "tools/web/request.hpp"
#include "transport/control_socket.hpp"

#include <fmt/chrono.h>

#include <algorithm>
#include <array>
#include <civetweb.h>
#include <functional>

namespace troupe::web {

namespace server_detail {

// Nothing runs in the page but its own files, it speaks to nobody else, and nobody puts it into a frame.
constexpr const char* headers = "Content-Security-Policy: default-src 'none'; script-src 'self'; style-src 'self'; "
                                "img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; "
                                "frame-ancestors 'none'\r\n"
                                "X-Content-Type-Options: nosniff\r\n"
                                "Referrer-Policy: no-referrer\r\n"
                                "Cross-Origin-Resource-Policy: same-origin\r\n"
                                "Cache-Control: no-cache\r\n"
                                "Connection: close\r\n";
constexpr std::chrono::seconds heartbeat{3};            // the page knows by it that it still hears us
constexpr std::size_t max_waiting_connections = 256;    // each occupies a thread until it has sent its request
constexpr std::chrono::seconds token_check_interval{2}; // of an open stream
static_assert(max_token_checks + 2 * (max_queued_checks + max_children) + 3 * max_queued_commands +
                      4 * max_result_waits + 32 <
                  max_waiting_connections,
              "the API leaves threads for the role URLs");
static_assert(1 + max_feeds + max_token_checks + 2 * max_children + max_pending_commands < transport::max_guests,
              "the daemon has connections left for the role URLs and for other users");

const char* or_empty(const char* text) {
  return text == nullptr ? "" : text;
}

bool write_all(mg_connection* to, std::string_view bytes) {
  while (!bytes.empty()) {
    auto sent = ::mg_write(to, bytes.data(), bytes.size());
    if (sent <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

bool is_head(const mg_connection* c) {
  return std::string_view(or_empty(::mg_get_request_info(c)->request_method)) == "HEAD";
}

bool write_head(mg_connection* to, int status, std::string_view type, const std::string& more_headers) {
  const auto now = std::chrono::floor<std::chrono::seconds>(env::posix_calendar{}.now());
  return write_all(to, fmt::format("HTTP/1.1 {} {}\r\nDate: {:%a, %d %b %Y %T} GMT\r\nContent-Type: {}\r\n{}{}\r\n",
                                   status, ::mg_get_response_code_text(to, status),
                                   fmt::gmtime(now.time_since_epoch().count()), type, headers, more_headers));
}

int respond(mg_connection* to, int status, std::string_view type, std::string_view body,
            const std::string& more_headers = "") {
  write_head(to, status, type, fmt::format("{}Content-Length: {}\r\n", more_headers, body.size()));
  if (!is_head(to)) write_all(to, body);
  return status;
}

// The authority of an absolute target replaces the Host header (RFC 9112, 3.2.2).
std::string_view host_in(const mg_connection* c) {
  std::string_view target = or_empty(::mg_get_request_info(c)->request_uri);
  const auto scheme = target.find("://");
  if (target.starts_with('/') || scheme == std::string_view::npos) return or_empty(::mg_get_header(c, "Host"));
  target.remove_prefix(scheme + 3);
  return target.substr(0, target.find('/'));
}

int refuse(mg_connection* to, int status, const std::string& why) {
  return respond(to, status, "text/plain; charset=utf-8", "troupe-web: " + why + "\n");
}

// `is_allowed` is asked before each event.
int stream(mg_connection* to, hub& pages, std::string_view query, const std::function<bool()>& is_allowed) {
  auto where = place_of(query);
  if (!where) return refuse(to, 400, where.error().text);
  auto self = pages.open(*where);
  if (!self) return refuse(to, 503, "Too many pages are open. Close one, or try again later.");
  // Without X-Accel-Buffering, nginx holds the events back until its buffer is full.
  bool good = write_head(to, 200, "text/event-stream", "X-Accel-Buffering: no\r\n") && !is_head(to);
  while (good) {
    auto next = self->take(heartbeat);
    if (next.ended || !is_allowed()) break;
    good = write_all(to, next.event ? std::string_view(*next.event) : "event: alive\ndata: {}\n\n");
  }
  pages.close(self);
  return 200;
}

// The body says no more than the status, because anyone may ask.
int respond_bare(mg_connection* to, int status) {
  const auto body = std::string(::mg_get_response_code_text(to, status)) + "\n";
  return respond(to, status, "text/plain; charset=utf-8", body);
}

int respond_json(mg_connection* to, const api_response& r) {
  return respond(to, r.status, "application/json", r.body, r.headers + "Cache-Control: no-store\r\n");
}

// All pages share their connections to the daemon, so each stream has its own token checked from time to time.
int stream_with_token(mg_connection* to, hub& pages, api& commands, const std::string& token) {
  auto checked = env::posix_now();
  return stream(to, pages, or_empty(::mg_get_request_info(to)->query_string), [&] {
    const auto now = env::posix_now();
    if (now < checked + token_check_interval) return true;
    checked = now;
    return !commands.check(token);
  });
}

std::expected<std::string, api_response> read_body(mg_connection* from) {
  const auto too_large = std::unexpected(
      api_refusal(413, cause_kind::too_large, "the body may have at most " + std::to_string(max_body) + " bytes"));
  const auto announced = ::mg_get_request_info(from)->content_length; // negative: chunked, or none
  if (announced > static_cast<long long>(max_body)) return too_large;
  if (lower_case(or_empty(::mg_get_header(from, "Expect"))) == "100-continue")
    write_all(from, "HTTP/1.1 100 Continue\r\n\r\n");
  // One call reads until the body or the buffer ends, or the request's time is over.
  std::string body(max_body + 1, '\0');
  const auto got = ::mg_read(from, body.data(), body.size());
  if (got > static_cast<int>(max_body)) return too_large;
  if (got < 0 || got < announced) return std::unexpected(api_refusal(400, cause_kind::usage, "the body is incomplete"));
  body.resize(static_cast<std::size_t>(got));
  return body;
}

api_response wrong_method(std::string_view allowed) {
  auto out = api_refusal(405, cause_kind::usage, "this route takes only " + std::string(allowed));
  out.headers += "Allow: " + std::string(allowed == "GET" ? "GET, HEAD" : allowed) + "\r\n";
  return out;
}

api_response call_route(mg_connection* from, api& commands, const std::string& token) {
  const auto* info = ::mg_get_request_info(from);
  const std::string_view path = or_empty(info->local_uri),
                         method = is_head(from) ? "GET" : or_empty(info->request_method);
  if (path == openapi_path) return method == "GET" ? api_response{200, commands.document()} : wrong_method("GET");
  const auto* found = find_route(path);
  if (found == nullptr) return api_refusal(404, cause_kind::usage, "there is no such route. See /v1/openapi.json.");
  if (method != found->method()) return wrong_method(found->method());
  const auto body = found->changes() ? read_body(from) : std::string();
  return body ? commands.run(*found, {path, or_empty(info->query_string), *body}, token) : body.error();
}

} // namespace server_detail

using namespace server_detail;

struct server_calls {
  static server& self(const mg_connection* c) { return *static_cast<server*>(::mg_get_user_data(::mg_get_context(c))); }

  static int answer_with_token(mg_connection* c, const request& asked, std::string_view path) {
    auto& me = self(c);
    if (auto no = judge_origin(asked, me.names_); !no.why.empty())
      return respond_json(c, api_refusal(no.status, cause_kind::permission_denied, no.why));
    const auto token = bearer_token_of(or_empty(::mg_get_header(c, "Authorization")));
    if (const auto refused = me.api_->check(token, asked.method == "POST")) return respond_json(c, *refused);
    if (path != "/live") return respond_json(c, call_route(c, *me.api_, token));
    if (asked.method != "GET" && !is_head(c)) return respond_json(c, wrong_method("GET"));
    return stream_with_token(c, *me.pages_, *me.api_, token);
  }

  static int answer(mg_connection* c) {
    const auto* r = ::mg_get_request_info(c);
    auto& me = self(c);
    request asked{or_empty(r->request_method), host_in(c), or_empty(::mg_get_header(c, "Sec-Fetch-Site"))};
    std::string_view path = or_empty(r->local_uri);
    // A login service redirects the browser here from its own site, which cannot read the window.
    if (path == "/" && std::string_view(or_empty(::mg_get_header(c, "Sec-Fetch-Dest"))) == "document") asked.site = {};
    // Load balancers send no Host header, or that of the service, so role URLs come before its check.
    if (auto wanted = role_question_in(path))
      return respond_bare(c, is_role_method(asked.method) ? me.roles_.http_status(*wanted) : 405);
    if (me.pages_ == nullptr) return respond_bare(c, 404);
    auto found = std::ranges::find(assets(), path, &asset::path);
    if (me.api_ != nullptr && found == assets().end()) return answer_with_token(c, asked, path);
    if (auto no = judge(asked, me.names_); !no.why.empty()) return refuse(c, no.status, no.why);
    if (path == "/live") return stream(c, *me.pages_, or_empty(r->query_string), [] { return true; });
    if (found == assets().end()) return refuse(c, 404, "Page not found. The overview is at /.");
    return respond(c, 200, found->type, found->bytes);
  }
};

server::server(const server_options& o, hub* pages, role_watch& roles, api* commands)
  : pages_(pages)
  , roles_(roles)
  , api_(commands)
  , names_(o.names) {
  // A page keeps one as long as it is open.
  auto threads = std::to_string((pages != nullptr ? max_viewers : 0) + max_waiting_connections);
  const std::array<const char*, 13> options{
      "listening_ports",
      o.listen.c_str(),
      "num_threads",
      threads.c_str(),
      "request_timeout_ms",
      "3000",
      "enable_keep_alive",
      "no",
      "enable_auth_domain_check", // judge_origin() checks the host of an absolute target
      "no",
      "tcp_nodelay",
      "1",
      nullptr};
  mg_callbacks calls{};
  calls.begin_request = server_calls::answer;
  ::mg_init_library(0);
  context_ = ::mg_start(&calls, this, const_cast<const char**>(options.data()));
  if (context_ == nullptr) trouble_ = "the port is in use, or this machine does not have that address";
}

server::~server() {
  if (context_ != nullptr) ::mg_stop(context_);
  ::mg_exit_library();
}

} // namespace troupe::web
