#include "actors/resource/act_text.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::act_text_test {

using namespace std::chrono_literals;
using command::act_end;
using env::log_level;

TEST_CASE("an act in the log: its node, what became of it, and how long it took") {
  struct row {
    act_end end;
    int exit_code;
    const char* note;
    log_level level;
    const char* text;
  };
  for (auto& r :
       {row{act_end::ok, 0, "", log_level::info, "db started on n1 (took 1.50s)"},
        row{act_end::failed, 1, "no disk", log_level::error,
            "db failed to start on n1 (exit code 1): no disk (took 1.50s)"},
        row{act_end::stuck, 1, "", log_level::error, "start of db on n1 timed out and cannot be killed (took 1.50s)"},
        row{act_end::not_run, 0, "", log_level::info, "start of db on n1 was cancelled"},
        row{act_end::not_run, 5, "pgsql is not installed on this node", log_level::error,
            "db failed to start on n1 (exit code 5): pgsql is not installed on this node"}}) {
    command::act_done d{resource_name{"db"}, 0, log_index{12}, r.end, r.exit_code, r.note};
    auto told = text_of(d, config::action::start, node_name{"n1"}, 1500ms);
    CHECK(told.level == r.level);
    CHECK(told.text == r.text);
  }
  command::act_done d{resource_name{"db"}, 0, log_index{12}, act_end::ok, 0, ""};
  CHECK(text_of(d, std::nullopt, node_name{"n1"}, 20ms).text == "action 12 of db on n1 completed (took 0.02s)");
}

} // namespace troupe::resource::act_text_test
