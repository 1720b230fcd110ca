#include "tools/client/views/failovers.hpp"

#include "conf/timers.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <set>

namespace troupe::cli {

namespace failovers_detail {

using console::event;
using how = failover_step::how;

// What stands between two words; empty: they are not there.
std::string between(const std::string& text, std::string_view before, std::string_view after) {
  auto from = text.find(before);
  if (from == std::string::npos) return {};
  from += before.size();
  auto to = text.find(after, from);
  return to == std::string::npos ? std::string() : text.substr(from, to - from);
}

std::string lost_node(const event& e) {
  auto end = e.what.find(" is lost");
  auto name = end == std::string::npos ? std::string() : e.what.substr(0, end);
  return name.find(' ') == std::string::npos ? name : std::string();
}

// "n3 is lost: no answer for 2.05s; ..."
stamp::duration silence_before(const event& lost) {
  auto text = between(lost.what + ";", "no answer for ", ";");
  double count = 0;
  auto [unit, fault] = std::from_chars(text.data(), text.data() + text.size(), count);
  if (fault != std::errc{} || count < 0) return {};
  auto name = std::string_view(unit, static_cast<std::size_t>(text.data() + text.size() - unit));
  auto longest = std::chrono::duration<double>(std::chrono::hours{1});
  auto seconds = std::min(std::chrono::duration<double>(name == "s"    ? count
                                                        : name == "ms" ? count / 1000
                                                                       : 0),
                          longest);
  return std::chrono::duration_cast<stamp::duration>(seconds);
}

bool proves_dead(const event& e, const std::string& node) {
  return e.what.starts_with("boot ") && e.what.find(" of " + node + " is dead (") != std::string::npos;
}

// "start mail on n1" -> "mail starts on n1"; empty: it is no act that brings a service back.
std::string brought_back(const event& e) {
  for (auto [order, word] : {std::pair{"start ", " starts on "}, std::pair{"promote ", " is promoted on "}})
    if (auto service = between(e.what, order, " on "); e.what.starts_with(order) && !service.empty())
      return service + word + e.what.substr(e.what.find(" on ") + 4);
  return {};
}

// A report names its first results, and then only counts them.
bool went_wrong(const event& report, log_index act) {
  auto name = "act " + std::to_string(act.value) + " ";
  auto at = report.what.find(name);
  return at != std::string::npos && report.what.compare(at + name.size(), 4, "done") != 0;
}

class follower { // of one loss through the events after it
public:
  explicit follower(const event& lost, std::string node) {
    out_.node = std::move(node);
    out_.lost = lost.index;
    caused_.insert(lost.index);
    out_.from = lost.at - silence_before(lost);
    add(out_.node + " is silent", out_.from, lost.at, how::done);
    proof_ = add("it is proved dead", lost.at, lost.at, how::under_way);
  }

  [[nodiscard]] const std::string& node() const { return out_.node; }

  // False: what follows is another story.
  bool hear(const event& e) {
    if (e.refused != refusal::none) return true;
    if (e.what == out_.node + " joins" || lost_node(e) == out_.node) return false;
    newest_ = std::max(newest_, e.at);
    if (proves_dead(e, out_.node)) {
      if (e.what.find("(assumed)") != std::string::npos) out_.steps[proof_].what = "it is taken for dead";
      out_.by_device = out_.by_device || e.what.find("(power)") != std::string::npos ||
                       e.what.find("(storage)") != std::string::npos;
      end(proof_, e.at, how::done);
    }
    for (auto cause : e.causes) {
      if (auto act = acts_.find(cause); act != acts_.end() && e.what.find(" reports") != std::string::npos)
        end(act->second, e.at, went_wrong(e, cause) ? how::failed : how::done);
      if (caused_.contains(cause)) caused_.insert(e.index);
    }
    if (!caused_.contains(e.index)) return true;
    if (auto what = brought_back(e); !what.empty() && out_.steps.size() < max_steps)
      acts_[e.index] = add(std::move(what), e.at, e.at, how::under_way);
    return true;
  }

  failover told() && {
    out_.over = true;
    for (auto& s : out_.steps) {
      if (s.end == how::under_way) s.to = std::max(s.from, newest_), out_.over = false;
      out_.to = std::max(out_.to, s.to);
    }
    return std::move(out_);
  }

private:
  std::size_t add(std::string what, stamp from, stamp to, how end) {
    out_.steps.push_back({std::move(what), from, to, end});
    return out_.steps.size() - 1;
  }
  void end(std::size_t step, stamp at, how end) {
    auto& s = out_.steps[step];
    if (s.end != how::under_way) return;
    s.to = std::max(s.from, at);
    s.end = end;
  }

  failover out_;
  std::size_t proof_ = 0;
  std::set<log_index> caused_;            // by the loss, over however many commands
  std::map<log_index, std::size_t> acts_; // that bring something back -> its step
  stamp newest_{};
};

} // namespace failovers_detail

std::string text_of(const failover& f) {
  auto readable = [](stamp::duration d) {
    return std::chrono::floor<std::chrono::duration<std::int64_t, std::centi>>(d);
  };
  constexpr std::size_t before_starts = 2; // its silence, and the proof
  auto failed = [](const failover_step& s) { return s.end == failover_step::how::failed; };
  std::string how = !f.over                                ? "this is not made up for yet"
                    : std::ranges::any_of(f.steps, failed) ? "not all that it ran could start elsewhere at once"
                    : f.steps.size() == before_starts
                        ? "nothing had to start elsewhere"
                        : "what it ran was back after " + conf::to_text(readable(span(f.from, f.to)));
  return f.node + " was lost: " + how;
}

std::vector<failover> failovers_of(const std::deque<console::event>& events) {
  using namespace failovers_detail;
  std::vector<failover> out;
  std::vector<follower> open;
  for (const auto& e : events) {
    for (auto each = open.begin(); each != open.end();) {
      if (each->hear(e)) {
        ++each;
        continue;
      }
      out.push_back(std::move(*each).told());
      each = open.erase(each);
    }
    if (auto node = lost_node(e); !node.empty() && e.refused == refusal::none) open.emplace_back(e, node);
  }
  for (auto& each : open) out.push_back(std::move(each).told());
  std::ranges::sort(out, std::ranges::greater{}, &failover::lost);
  if (out.size() > max_failovers) out.resize(max_failovers);
  return out;
}

} // namespace troupe::cli
