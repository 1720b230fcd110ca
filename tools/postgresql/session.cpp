#include "tools/postgresql/session.hpp"

#include "messages/types/text.hpp"
#include "tools/agent_call/clock.hpp"

#include <dlfcn.h>
#include <poll.h>

namespace troupe::postgresql {

namespace libpq {

template <class Result, class... Arguments>
Result call(const char* function, Arguments... arguments) {
  static void* const library = ::dlopen("libpq.so.5", RTLD_LAZY);
  void* const found = library != nullptr ? ::dlsym(library, function) : nullptr;
  if (found == nullptr) throw fault("cannot load libpq.so.5. Install PostgreSQL's client library", code::installed);
  return reinterpret_cast<Result (*)(Arguments...)>(found)(arguments...);
}

// From libpq-fe.h
constexpr int connection_ok = 0, command_ok = 1, tuples_ok = 2, ping_ok = 0, ping_reject = 1;

std::vector<row> rows_of(void* result) {
  std::vector<row> out;
  for (int i = 0; i < call<int>("PQntuples", result); ++i) {
    auto& fields = out.emplace_back();
    for (int j = 0; j < call<int>("PQnfields", result); ++j)
      fields.emplace_back(call<char*>("PQgetvalue", result, i, j));
  }
  return out;
}

} // namespace libpq

void require_libpq() {
  libpq::call<int>("PQlibVersion");
}

readiness ping(const std::string& conninfo) {
  const int answer = libpq::call<int>("PQping", conninfo.c_str());
  return answer == libpq::ping_ok       ? readiness::accepts
         : answer == libpq::ping_reject ? readiness::rejects
                                        : readiness::silent;
}

session::session(const std::string& conninfo)
  : connection_(libpq::call<void*>("PQconnectdb", conninfo.c_str()),
                [](void* c) { libpq::call<void>("PQfinish", c); }) {
  if (libpq::call<int>("PQstatus", connection_.get()) != libpq::connection_ok) throw last_error();
}

fault session::last_error() const {
  const std::string text = libpq::call<char*>("PQerrorMessage", connection_.get());
  return fault(text.substr(0, text.find('\n')));
}

void session::send(const std::string& sql) {
  if (libpq::call<int>("PQsendQuery", connection_.get(), sql.c_str()) == 0) throw last_error();
}

std::vector<row> session::rows(const std::string& sql, duration limit) {
  using libpq::call;
  const auto deadline = agent_call::monotonic_now() + limit;
  send(sql);
  for (std::vector<row> out;;) {
    while (call<int>("PQisBusy", connection_.get()) != 0) {
      if (agent_call::monotonic_now() > deadline) throw fault("the server does not answer");
      pollfd socket{call<int>("PQsocket", connection_.get()), POLLIN, 0};
      ::poll(&socket, 1, 100);
      if (call<int>("PQconsumeInput", connection_.get()) == 0) throw last_error();
    }
    const std::unique_ptr<void, void (*)(void*)> result(call<void*>("PQgetResult", connection_.get()),
                                                        [](void* r) { call<void>("PQclear", r); });
    if (!result) return out;
    const int status = call<int>("PQresultStatus", result.get());
    if (status != libpq::command_ok && status != libpq::tuples_ok) throw last_error();
    out = libpq::rows_of(result.get());
  }
}

std::uint64_t session::number(const std::string& sql) {
  return parse_integer(value(sql)).value();
}

std::string session::scram_verifier(const std::string& password) {
  char* const made = libpq::call<char*>("PQencryptPasswordConn", connection_.get(), password.c_str(), replication_role,
                                        "scram-sha-256");
  if (made == nullptr) throw last_error();
  std::string out = made;
  libpq::call<void>("PQfreemem", made);
  return out;
}

} // namespace troupe::postgresql
