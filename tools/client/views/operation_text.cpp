#include "tools/client/views/operation_text.hpp"

#include "messages/operations/text.hpp"
#include "messages/types/for_people.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"

namespace troupe::cli {

namespace operation_text_detail {

using json = nlohmann::ordered_json;

std::int64_t in_milliseconds(duration d) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(d).count();
}

} // namespace operation_text_detail

std::string_view state_name(const operations::summary& line) {
  if (line.ended) return operations::name_of(*line.ended);
  return line.cancelling ? "cancelling" : "running";
}

std::string progress_line(const operations::summary& line) {
  return line.why ? line.step_text + ": " + line.why->text : line.step_text;
}

std::string operations_text(const std::vector<operations::summary>& lines) {
  if (lines.empty()) return "No operations are recorded\n";
  std::vector<table_row> rows{{"ID", "OPERATION", "STATE", "BY", "BEGAN", "TIME", "DETAILS"}};
  for (const auto& line : lines) {
    const auto details = !line.ended ? progress_line(line) : line.why ? line.why->text : line.note;
    rows.push_back({std::to_string(line.id.value), line.title, std::string(state_name(line)), user_text(line.owner),
                    date_text(line.began), console::rough_duration(line.elapsed), details});
  }
  return table_of(rows);
}

nlohmann::ordered_json subjects_json(const operations::cause& c) {
  auto out = nlohmann::ordered_json::object();
  if (!c.node.empty()) out["node"] = c.node.text;
  if (!c.resource.empty()) out["resource"] = c.resource.text;
  if (!c.name.empty()) out["name"] = c.name;
  for (const auto& node : c.nodes) out["nodes"].push_back(node.text);
  for (const auto& resource : c.resources) out["resources"].push_back(resource.text);
  if (c.operation != log_index{}) out["operation"] = c.operation.value;
  return out;
}

nlohmann::ordered_json operation_json(const operations::summary& line) {
  using namespace operation_text_detail;
  json cause;
  if (line.why)
    cause = {{"kind", line.why->what.kind}, {"subjects", subjects_json(line.why->what)}, {"text", line.why->text}};
  return {{"id", line.id.value},
          {"kind", line.kind},
          {"title", line.title},
          {"node", text_or_null(line.node.text)},
          {"resource", text_or_null(line.resource.text)},
          {"name", text_or_null(line.name)},
          {"state", state_name(line)},
          {"step", line.step},
          {"owner", line.owner},
          {"note", line.note},
          {"began", text_of(line.began)},
          {"elapsed_ms", in_milliseconds(line.elapsed)},
          {"time_left_ms", line.time_left ? json(in_milliseconds(*line.time_left)) : json()},
          {"needs_attention", line.needs_attention},
          {"cause", cause}};
}

} // namespace troupe::cli
