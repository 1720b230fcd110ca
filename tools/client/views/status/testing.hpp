// Sample answers for the tests of `status`.
#pragma once

#include "actors/console/findings/testing.hpp"
#include "messages/findings/testing.hpp"
#include "messages/level.hpp"
#include "tools/client/views/status/status_text.hpp"

namespace troupe::status_test {

using namespace troupe::console;
using namespace std::chrono_literals;
using command::directive_kind, config::action, config::role;
using console::test::blame, console::test::judged;

inline const node_name n1{"n1"}, n2{"n2"}, n3{"n3"}, n4{"n4"};
inline const resource_name db{"db"}, vip{"vip"}, haproxy{"haproxy"};

// These two are objects, so that argument-dependent lookup does not find the originals.
inline constexpr auto status_text = [](const node_status& s, const cli::text_options& o = {}) {
  return cli::status_text(judged(s), o);
};
inline constexpr auto status_json = [](const node_status& s, const cli::selection& of = {}) {
  return cli::status_json(judged(s), of);
};
inline std::vector<problem> problems(const node_status& s) {
  return cli::problems(judged(s));
}
inline std::vector<finding> findings(const node_status& s) {
  return cli::findings(judged(s));
}
inline bool is_healthy(const node_status& s) {
  return cli::is_healthy(judged(s));
}

inline service_line service(const char* name, std::vector<const char*> nodes, service_state now,
                            const char* group = "") {
  service_line s;
  s.resource = resource_name{name};
  s.group = group;
  s.wanted = role::started;
  s.assigned = log_index{7};
  for (auto n : nodes) s.places.push_back({node_name{n}, 0, role::started});
  s.now = now;
  return s;
}
inline holder_line held(const char* r, const char* n, phase now = phase::running, std::optional<action> open = {}) {
  return {resource_name{r}, 0, node_name{n}, now, role::started, 0, open};
}
inline member_line member(const char* name, presence here) {
  member_line m;
  m.node = node_name{name};
  m.here = here;
  m.session = session_id{4};
  m.boot = log_index{4};
  if (here == presence::lost) m.since = stamp{20s}, m.evidence = "no answer for 2.1s";
  return m;
}

inline node_status healthy() {
  cluster_status c;
  c.name = "shop";
  c.index = log_index{40};
  c.configuration = log_index{12};
  c.fencing = config::fencing_policy::devices;
  c.members = {member("n1", presence::joined), member("n2", presence::joined), member("n3", presence::joined)};
  for (auto n : {"n1", "n2", "n3"}) c.voters.push_back({node_name{n}, standing::votes});
  c.services = {service("db", {"n2"}, service_state::good), service("vip", {"n1"}, service_state::good, "front"),
                service("haproxy", {"n1"}, service_state::good, "front"),
                service("redis", {"n1", "n2"}, service_state::good)};
  c.services[3].cloned = true;
  c.holders = {held("db", "n2"), held("haproxy", "n1"), held("redis", "n1"), held("redis", "n2"), held("vip", "n1")};
  c.holders[3].role = role::promoted;
  node_status s;
  s.node = node_name{"n1"};
  s.session = session_id{4};
  s.cluster = c;
  s.replica = {part::leader, node_name{"n1"}, slot_number{30}, slot_number{30}, {}};
  return s;
}

// n2 is lost with db and one instance of redis. The group waits for db. The sixth fence attempt is running.
inline node_status failing_fencing() {
  auto s = healthy();
  auto& c = *s.cluster;
  c.members[1] = member("n2", presence::lost);
  for (auto& line : c.services) {
    line.now = service_state::waits;
    blame(line, diagnosis::blocker_kind::node_unclean, n2);
  }
  c.holders = {held("db", "n2"), held("redis", "n1"), held("redis", "n2")};
  c.waits = {{db, 0, n3, wait_reason::unclean, "db waits", n2},
             {vip, 0, n1, wait_reason::predecessor, "vip waits", {}, db},
             {haproxy, 0, n1, wait_reason::predecessor, "haproxy waits", {}, vip}};
  c.proofs = {{.node = n2, .attempt = true, .devices = {device_name{"kvm"}}, .held = {db}}};
  c.attempts = {{.target = n2, .executor = n1, .age = 3s, .failures = 5, .last_error = "kvm: Unable to connect"}};
  return s;
}

// All problems but the notices: "cause < consequence, consequence; cause".
inline std::string outline(const node_status& s) {
  std::string out;
  for (const auto& p : problems(s)) {
    if (p.label == urgency::notice) continue;
    out += (out.empty() ? "" : "; ") + signature_of(p.cause);
    for (const auto& f : p.consequences) out += (&f == p.consequences.data() ? " < " : ", ") + signature_of(f);
  }
  return out;
}

inline std::optional<finding> find_kind(const node_status& s, finding_kind kind) {
  for (const auto& f : findings(s))
    if (f.kind == kind) return f;
  return std::nullopt;
}

inline bool shows(const node_status& s, const std::string& text, const cli::text_options& o = {}) {
  return status_text(s, o).find(text) != std::string::npos;
}

} // namespace troupe::status_test
