#include "tools/client/views/availability.hpp"

#include "messages/outages/text.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace troupe::cli {

namespace availability_views {

using nlohmann::ordered_json;
using outages::availability_line;
using outages::length_text;

outages::period period_of(const console::outage_list& answer, const console::event_filter& asked) {
  const auto until = std::min(asked.until.value_or(answer.as_of), answer.as_of);
  return {std::min(asked.since.value_or(until - console::usual_report_period), until), until};
}

// In thousandths. It is rounded down, so that 100 % means no downtime.
std::optional<std::int64_t> share_of(const availability_line& line) {
  if (line.counted() <= outages::span{}) return std::nullopt;
  return std::max<std::int64_t>(100'000 * (line.counted() - line.sum.unplanned - line.sum.planned) / line.counted(), 0);
}

std::string percent_text(const availability_line& line) {
  const auto share = share_of(line);
  return share ? fmt::format("{}.{:03}%", *share / 1000, *share % 1000) : "-";
}

std::string amount_text(outages::span length) {
  return length == outages::span{} ? "0" : length_text(length);
}

// How the line differs from a plain account of the whole period.
std::string note_of(const availability_line& line, outages::period asked, bool has_quorum) {
  if (line.from == line.to) return "not covered: no record for this period";
  constexpr std::chrono::seconds least{1};
  std::vector<std::string> parts;
  if (line.from >= asked.from + least) parts.push_back("not covered before " + date_text(line.from));
  if (line.to + least <= asked.to)
    parts.push_back("not covered after " + date_text(line.to) + (has_quorum ? "" : " (no quorum)"));
  if (line.from < asked.from || line.to > asked.to)
    parts.push_back("counted in whole days, from " + date_text(line.from) + " to " + date_text(line.to));
  if (line.sum.stopped >= least) parts.push_back(length_text(line.sum.stopped) + " stopped on request, not counted");
  if (line.sum.uncertain >= least)
    parts.push_back("may have served for " + length_text(line.sum.uncertain) + " of the downtime");
  return fmt::format("{}", fmt::join(parts, "; "));
}

ordered_json with_totals(ordered_json out, const outages::day_totals& t) {
  out.update({{"unplanned_ms", t.unplanned.count()},
              {"planned_ms", t.planned.count()},
              {"uncertain_ms", t.uncertain.count()},
              {"stopped_ms", t.stopped.count()},
              {"outages", t.outages},
              {"longest_ms", t.longest.count()}});
  return out;
}

ordered_json line_json(const availability_line& line, outages::period asked, bool has_quorum) {
  const auto share = share_of(line);
  const auto if_covered = [&](stamp at) { return text_or_null(line.from < line.to ? text_of(at) : ""); };
  auto out = with_totals({{"name", line.subject},
                          {"percent", share ? ordered_json(static_cast<double>(*share) / 1000) : ordered_json()},
                          {"covered_from", if_covered(line.from)},
                          {"covered_until", if_covered(line.to)}},
                         line.sum);
  out["note"] = text_or_null(note_of(line, asked, has_quorum));
  out["days"] = list_of(line.days, [](const outages::day_totals& each) {
    return with_totals({{"day", text_of(each.day).substr(0, std::string_view("YYYY-MM-DD").size())}}, each);
  });
  return out;
}

} // namespace availability_views

std::string availability_text(const console::outage_list& answer, const console::event_filter& asked) {
  using namespace availability_views;
  if (answer.report.empty()) return "No resources are configured.\n";
  const auto period = period_of(answer, asked);
  std::vector<table_row> rows{{"NAME", "AVAILABLE", "UNPLANNED", "PLANNED", "OUTAGES", "LONGEST"}};
  for (const auto& line : answer.report) {
    rows.push_back({line.subject, percent_text(line), amount_text(line.sum.unplanned), amount_text(line.sum.planned),
                    std::to_string(line.sum.outages), amount_text(line.sum.longest)});
    if (auto note = note_of(line, period, answer.has_quorum); !note.empty()) rows.back().push_back(std::move(note));
  }
  return "Availability from " + date_text(period.from) + " to " + date_text(period.to) + "\n\n" + table_of(rows);
}

nlohmann::ordered_json availability_json(const console::outage_list& answer, const console::event_filter& asked) {
  using namespace availability_views;
  const auto period = period_of(answer, asked);
  return {{"since", text_of(period.from)},
          {"until", text_of(period.to)},
          {"services", list_of(answer.report, [&](const availability_line& line) {
             return line_json(line, period, answer.has_quorum);
           })}};
}

} // namespace troupe::cli
