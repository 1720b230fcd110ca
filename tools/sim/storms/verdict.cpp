#include "tools/sim/storms/verdict.hpp"

#include "tools/sim/storms/blows.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <tuple>

namespace troupe::storms {

namespace verdict_detail {

constexpr std::size_t most_rows = 10; // of services in the text; the JSON has them all

struct service_sum {
  resource_name name;
  bool ran = false;
  std::size_t twice = 0, not_back = 0; // in so many storms
  std::vector<duration> away{};        // of each storm in which it was, the shortest first
  [[nodiscard]] duration usual() const { return away.empty() ? duration{} : away[(away.size() - 1) / 2]; }
  [[nodiscard]] duration longest() const { return away.empty() ? duration{} : away.back(); }
};

// The worst first.
std::vector<service_sum> sums_of(const std::vector<storm_outcome>& all) {
  std::map<resource_name, service_sum> by_name;
  for (const auto& storm : all)
    for (const auto& [name, s] : storm.services) {
      auto& sum = by_name.try_emplace(name, service_sum{name}).first->second;
      sum.ran |= s.ran;
      sum.twice += s.twice ? 1 : 0;
      sum.not_back += s.back ? 0 : 1;
      if (s.away > duration{}) sum.away.push_back(s.away);
    }
  std::vector<service_sum> out;
  for (auto& [name, sum] : by_name) {
    std::ranges::sort(sum.away);
    out.push_back(std::move(sum));
  }
  std::ranges::stable_sort(out, std::greater{},
                           [](const service_sum& s) { return std::tuple(s.twice, s.not_back, s.longest()); });
  return out;
}

using harm = std::tuple<bool, bool, duration>;

harm harm_of(const service_outcome& s) {
  return {s.twice, !s.back, s.away};
}

struct worst_case {
  const storm_outcome* storm = nullptr; // none: no storm did any harm
  resource_name service{};
  service_outcome was{};
};

worst_case worst_of(const std::vector<storm_outcome>& all) {
  worst_case out;
  for (const auto& storm : all)
    for (const auto& [name, s] : storm.services)
      if (harm_of(s) > harm_of(out.was)) out = {&storm, name, s};
  return out;
}

std::string seconds_text(duration d) {
  return fmt::format("{:.1f}s", std::chrono::duration<double>(d).count());
}

std::string first_line(const std::vector<storm_outcome>& all) {
  auto storms_where = [&](auto so) {
    return std::ranges::count_if(all, [&](const storm_outcome& storm) {
      return std::ranges::any_of(storm.services, [&](const auto& each) { return so(each.second); });
    });
  };
  auto twice = storms_where([](const service_outcome& s) { return s.twice; });
  auto gone = storms_where([](const service_outcome& s) { return !s.back; });
  return fmt::format("{} simulated {}: {}, and {}\n", all.size(), all.size() == 1 ? "storm" : "storms",
                     twice == 0 ? "no resource ran twice" : fmt::format("in {} a resource RAN TWICE", twice),
                     gone == 0 ? "all recovered" : fmt::format("after {} a resource did not recover", gone));
}

std::string row_of(const service_sum& s) {
  std::vector<std::string> parts;
  if (s.twice > 0) parts.push_back(fmt::format("ran twice in {}", s.twice));
  if (s.not_back > 0) parts.push_back(fmt::format("not recovered after {}", s.not_back));
  parts.push_back(s.away.empty() ? "never down"
                                 : fmt::format("down in {}, typically for {}, at most for {}", s.away.size(),
                                               seconds_text(s.usual()), seconds_text(s.longest())));
  return fmt::format("{}", fmt::join(parts, "; "));
}

std::string services_text(const std::vector<service_sum>& sums) {
  std::vector<const service_sum*> ran;
  std::vector<std::string> never;
  for (const auto& s : sums) s.ran ? ran.push_back(&s) : never.push_back(s.name.text);
  auto left_out = ran.size() - std::min(ran.size(), most_rows);
  ran.resize(ran.size() - left_out);
  std::size_t width = 0;
  for (const auto* s : ran) width = std::max(width, s->name.text.size());
  std::string out;
  for (const auto* s : ran) out += fmt::format("  {:<{}}  {}\n", s->name.text, width, row_of(*s));
  if (left_out > 0) out += fmt::format("  and {} more with equal or better results\n", left_out);
  if (!never.empty())
    out +=
        fmt::format("  not tested, because they never started (tickets and agent attributes are not simulated): {}\n",
                    fmt::join(never, ", "));
  return out;
}

std::string story_of(const worst_case& worst) {
  if (worst.storm == nullptr) return {};
  auto what = worst.was.twice  ? "ran twice"
              : worst.was.back ? "was down for " + seconds_text(worst.was.away)
                               : "did not recover";
  auto out = fmt::format("\nWorst case, storm {}: {} {}\n", worst.storm->seed, worst.service.text, what);
  for (const auto& blow : worst.storm->blows)
    out += fmt::format("  {:>3}s  {}\n", std::chrono::floor<std::chrono::seconds>(blow.at).count(), told(blow));
  return out;
}

} // namespace verdict_detail

bool weathered(const std::vector<storm_outcome>& all) {
  auto worst = verdict_detail::worst_of(all).was;
  return !worst.twice && worst.back;
}

std::string verdict_text(const std::vector<storm_outcome>& all) {
  using namespace verdict_detail;
  return first_line(all) + services_text(sums_of(all)) + story_of(worst_of(all));
}

std::string verdict_json(const std::vector<storm_outcome>& all) {
  using namespace verdict_detail;
  using nlohmann::ordered_json;
  auto milliseconds = [](duration d) { return std::chrono::ceil<std::chrono::milliseconds>(d).count(); };
  auto services = ordered_json::array();
  for (const auto& s : sums_of(all))
    services.push_back({{"resource", s.name.text},
                        {"ran", s.ran},
                        {"twice_in", s.twice},
                        {"not_back_after", s.not_back},
                        {"away_in", s.away.size()},
                        {"usual_away_ms", milliseconds(s.usual())},
                        {"longest_away_ms", milliseconds(s.longest())}});
  ordered_json story;
  if (auto worst = worst_of(all); worst.storm != nullptr) {
    story = {{"seed", worst.storm->seed}, {"resource", worst.service.text}, {"blows", ordered_json::array()}};
    for (const auto& blow : worst.storm->blows)
      story["blows"].push_back({{"at_ms", milliseconds(blow.at)}, {"what", told(blow)}});
  }
  ordered_json out{{"storms", all.size()}, {"weathered", weathered(all)}, {"services", services}, {"worst", story}};
  return out.dump(2) + "\n";
}

} // namespace troupe::storms
