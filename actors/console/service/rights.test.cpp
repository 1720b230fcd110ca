#include "actors/console/service/rights.hpp"

#include <doctest/doctest.h>

namespace troupe::rights_test {

using namespace console;
using config::right;

order directed(command::directive_kind kind) {
  command::directive d;
  d.kind = kind;
  d.subject = "n1";
  return {d};
}

note_attribute noting(const char* name) {
  return {{node_name{"n1"}, {}, name, "1"}};
}

// One of every kind of question, in the order of the variant.
std::vector<std::pair<request, need>> one_of_each() {
  return {{ask_status{}, may_look{}},
          {ask_actors{}, may_look{}},
          {ask_history{}, may_look{}},
          {init{}, root_only{}},
          {order{command::cleanup{}}, right::cleanup},
          {fence{}, right::fence},
          {ask_why{}, may_look{}},
          {ask_plan{}, may_look{}},
          {ask_attribute{}, may_look{}},
          {noting("master-db"), right::attributes},
          {ask_attributes{}, may_look{}},
          {ask_config{}, may_look{}},
          {leave{}, root_only{}},
          {ask_versions{}, may_look{}},
          {ask_node{}, may_look{}},
          {watch{}, may_look{}},
          {ask_evacuations{}, may_look{}},
          {ask_tokens{}, may_look{}},
          {ask_backup{}, root_only{}},
          {reseal{}, root_only{}},
          {debug_start{}, root_only{}},
          {ask_operations{}, may_look{}},
          {ask_preview{operations::switchover{}}, right::move},
          {override_stand_in{}, root_only{}}};
}

TEST_CASE("a dry run needs the right of its requests") {
  const order standby{command::directive{.subject = "n1"}};
  CHECK(need_of(ask_plan{.tried = {standby, standby}}) == need{right::standby});
  CHECK(need_of(ask_plan{.tried = {standby, fence{}}}) == need{root_only{}});
}

TEST_CASE("an operation is requested and cancelled with the right of its kind") {
  CHECK(need_of(order{command::operation_requested{operations::restart{}}}) == need{right::start});
  CHECK(need_of(order{command::operation_requested{operations::remove_node{}}}) == need{root_only{}});
  CHECK(need_of(order{command::operation_cancelled{{}, "restart"}}) == need{right::start});
  CHECK(need_of(order{command::operation_cancelled{{}, "no such kind"}}) == need{root_only{}});
}

TEST_CASE("only root can make nodes run checks") {
  ask_node check{.what = about::check};
  CHECK(std::holds_alternative<root_only>(need_of(check)));
  CHECK(std::holds_alternative<root_only>(need_of(watch{check})));
}

TEST_CASE("each kind of question needs what the table says, and none is missing") {
  auto all = one_of_each();
  REQUIRE(all.size() == std::variant_size_v<any_request>);
  for (std::size_t i = 0; i < all.size(); ++i) {
    CAPTURE(i);
    CHECK(all[i].first.index() == i);
    CHECK(need_of(all[i].first) == all[i].second);
  }
}

TEST_CASE("each kind of order: those that no right covers are root's") {
  using enum command::directive_kind;
  const std::pair<command::directive_kind, need> directives[] = {
      {standby, right::standby},   {maintenance, right::maintenance},
      {target_role, right::start}, {move, right::move},
      {fence, right::fence},       {shutdown, root_only{}},
      {ban, right::move},          {restart, right::start},
      {rolling, right::standby}};
  REQUIRE(std::size(directives) == static_cast<std::size_t>(command::last_directive) + 1);
  for (const auto& [kind, needed] : directives) CHECK(need_of(directed(kind)) == needed);
  CHECK(need_of(order{command::config_set{}}) == need{root_only{}});
  CHECK(need_of(order{command::level_set{}}) == need{root_only{}});
  CHECK(need_of(order{command::attributes{{noting("site").what}}}) == need{right::attributes});
  CHECK(need_of(order{command::attributes{{noting("site").what, noting("alerts/mail").what}}}) == need{root_only{}});
  for (const char* name : {"slowest-off", "fencing/storage", "troupe-cleaned-up"})
    CHECK(need_of(noting(name)) == need{root_only{}});
  CHECK(need_of(noting("secret/ipmi")) == need{root_only{}});
  CHECK(need_of(noting("alerts/mail")) == need{root_only{}});   // by which the cluster remembers who was told
  CHECK(need_of(noting("sbd/disk")) == need{root_only{}});      // on which a proof of death rests
  CHECK(need_of(noting("ticket:berlin")) == need{root_only{}}); // another cluster may have it
}

TEST_CASE("a refusal says what was refused, what is missing, and who gives it") {
  CHECK(told(directed(command::directive_kind::standby)) == "standby requested for n1");
  CHECK(told(fence{node_name{"n2"}, {}, {}}) == "fencing of n2");
  CHECK(
      refusal_of("alice (1000)", right::standby) ==
      "alice (1000): permission denied. Ask root to add \"alice\" to the list `standby` in [access] of cluster.toml.");
  CHECK(refusal_of("alice (1000)", root_only{}) ==
        "alice (1000): permission denied. Run this command as root or as the daemon's user.");
}

TEST_CASE("an API token has only the rights that name it, and never fence or attributes") {
  CHECK(token_has_right("ci", right::standby, {"alice", "@ci"}));
  CHECK_FALSE(token_has_right("ci", right::standby, {"ci", "%ci", "@ci2"}));
  for (const need& closed : {need{right::fence}, need{right::attributes}, need{root_only{}}})
    CHECK_FALSE(token_has_right("ci", closed, {"@ci"}));
}

} // namespace troupe::rights_test
