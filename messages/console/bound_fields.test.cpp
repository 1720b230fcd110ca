#include "messages/causes/kinds.hpp"
#include "messages/console/console_codec.hpp"

#include <doctest/doctest.h>

namespace troupe::console::bound_fields_test {

const node_name n1{"n1"};
const resource_name db{"db"};

TEST_CASE("console: goals, sites, terms and causes arrive as they were sent") {
  const settle_question goal{settle_scope::idle,
                             {"db"},
                             {{command::last_directive, "db", true, config::role::promoted, n1, n1}},
                             {db},
                             true,
                             {{db, earlier_state::blocked, true}},
                             {{db, n1, 3}},
                             {n1},
                             true};
  const failure_tally tally{{{db, n1, true, stamp{std::chrono::seconds{8}}, 2}}, {{n1, 6}}};
  const site_confirmation site{{{n1, log_index{4}, session_id{5}}}, true, 6};
  for (const auto& asked :
       std::vector<request>{ask_status{.settling = goal, .tally = tally}, fence{.target = n1, .site = site},
                            ask_plan{.terms = change_terms{}}, order{command::cleanup{}, change_terms{}}})
    CHECK(decode_request(encode(asked)).value().what == asked);

  const settle_answer judged{{settle_result::blocked, "why", usual_patience}, {goal.before, goal.known_failures}};
  for (const auto& given :
       std::vector<answer>{failed{"no", because(refusal_kind::unknown_node, {{"node", "nx"}})},
                           ordered{{log_index{7}, refusal::stale_config}, {"node.n1"}, log_index{2}},
                           node_status{.settling = judged, .tally = tally}})
    CHECK(decode_answer(encode(given)).value() == given);
}

} // namespace troupe::console::bound_fields_test
