// I5 as well: what a node reports is heard. A report may be overtaken, and is refused then; who says the same again and
// again, and is refused for the same reason, has not noticed how things stand, and nobody hears the rest of it.
#include "tools/sim/judges/judges.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace {

constexpr unsigned refused_at_most = 2; // in a row

class sound_words_observer final : public observer {
public:
  void applied(instant at, machine_index, const node::applied_command& what) override {
    if (what.index <= newest_) return;
    newest_ = what.index;
    auto* r = what.what ? std::get_if<command::report>(&what.what->what) : nullptr;
    if (!r) return;
    auto& row = in_a_row_[r->node];
    if (row.why != what.refused) row = {what.refused, 0};
    if (what.refused != refusal::none) count_case();
    if (what.refused == refusal::none || ++row.times <= refused_at_most) return;
    report(at, "I5",
           fmt::format("{} reports, and is refused for the {}rd time in a row: {}", r->node.text, row.times,
                       name_of(what.refused)));
  }

private:
  struct refusals {
    refusal why = refusal::none;
    unsigned times = 0;
  };
  log_index newest_;
  std::map<node_name, refusals> in_a_row_;
};

} // namespace

std::unique_ptr<observer> sound_words() {
  return std::make_unique<sound_words_observer>();
}

} // namespace troupe::sim
