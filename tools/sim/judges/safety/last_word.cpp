// I14 as well: of what an agent says of its node the last word stands. It may say one thing and take it back at once,
// while the first is still on its way to the log.
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/gateway_monitors.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace {

constexpr duration well_and_heard = std::chrono::seconds{15};
constexpr duration written_within = std::chrono::seconds{5};

class last_word_observer final : public weather_observer {
public:
  void noted(instant at, const noted_attribute& n) override {
    if (n.what.name == gateway_attribute) return; // see delayed_attributes
    auto& known = said_[{n.what.node, n.what.lasts, n.what.name}];
    if (n.asked_at < known.asked_at) return; // an answer that was overtaken
    known.in_doubt = n.asked_at == known.asked_at && n.what.value != known.value;
    known.asked_at = n.asked_at;
    known.answered_at = at;
    known.value = n.what.value;
  }

  void actors(instant at, machine_index, const std::vector<watching::actor_row>&) override {
    if (!all_well(at, well_and_heard)) return;
    std::erase_if(said_, [&](auto& s) {
      auto& [key, last] = s;
      auto written = written_.find(key);
      if (last.answered_at + written_within > at) return false;
      if (written != written_.end() && written->second.at + written_within > at)
        return false; // whose answer may still come
      bool earlier =
          written != written_.end() && written->second.at >= last.asked_at && written->second.value != last.value;
      if (!last.in_doubt && written != written_.end() && written->second.at >= last.asked_at) count_case();
      if (earlier && !last.in_doubt)
        report(at, "I14",
               fmt::format("an agent on {} has said {} = {} last, and the log has {}, which it had said before",
                           key.node.text, key.name, last.value.value_or("nothing"),
                           written->second.value.value_or("nothing")));
      return true;
    });
  }

private:
  struct word {
    std::optional<std::string> value;
    instant asked_at{}, answered_at{};
    bool in_doubt = false; // two were said in one moment: neither is the last
  };
  struct line { // of the log, by the node itself
    std::optional<std::string> value;
    instant at{};
  };

  // What waited for the log went with its daemon.
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_down)
      std::erase_if(said_, [&](auto& s) { return s.first.node == name_of(event.machine); });
  }
  void fact(instant at, const command::command& what, const cluster::state&) override {
    auto* a = std::get_if<command::attributes>(&what.what);
    if (a == nullptr || what.from.by.user) return;
    for (auto& item : a->items)
      if (item.node == what.from.by.node) written_[{item.node, item.lasts, item.name}] = {item.value, at};
  }

  std::map<cluster::attribute_key, word> said_; // that is not judged yet
  std::map<cluster::attribute_key, line> written_;
};

} // namespace

std::unique_ptr<observer> last_word() {
  return std::make_unique<last_word_observer>();
}

} // namespace troupe::sim
