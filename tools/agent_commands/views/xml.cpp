#include "tools/agent_commands/views/xml.hpp"

#include "agents/ocf/node_number.hpp"
#include "messages/types/printable.hpp"

#include <fmt/chrono.h>

#include <sstream>

namespace troupe::agent_commands {

void set_attributes(pugi::xml_node element, const xml_attributes& attributes) {
  for (const auto& [name, value] : attributes) {
    auto existing = element.attribute(name);
    (existing ? existing : element.append_attribute(name)).set_value(value.c_str());
  }
}

pugi::xml_node add_element(pugi::xml_node parent, const char* name, const xml_attributes& attributes) {
  auto element = parent.append_child(name);
  set_attributes(element, attributes);
  return element;
}

pugi::xml_node ensure_child(pugi::xml_node parent, const char* name) {
  auto child = parent.child(name);
  return child ? child : parent.append_child(name);
}

static void make_printable(pugi::xml_node node) {
  if (node.type() == pugi::node_pcdata) node.set_value(printable(node.value()).c_str());
  for (auto attribute : node.attributes()) attribute.set_value(printable(attribute.value()).c_str());
  for (auto child : node.children()) make_printable(child);
}

std::string xml_text(pugi::xml_node element) {
  make_printable(element);
  std::stringstream lines;
  element.print(lines, "  ");
  std::string out;
  for (std::string line; std::getline(lines, line); out += line + "\n")
    if (line.ends_with(" />")) line.erase(line.size() - 3, 1); // Pacemaker writes no space there
  return out;
}

pugi::xml_node begin_result(pugi::xml_document& doc, const std::string& request) {
  doc.reset();
  return add_element(doc, "pacemaker-result", {{"api-version", "2.25"}, {"request", request}});
}

std::string end_result(pugi::xml_node root, int code, const std::string& problem) {
  auto status =
      add_element(root, "status", {{"code", std::to_string(code)}, {"message", code == 0 ? "OK" : "Error occurred"}});
  if (code != 0) status.append_child("errors").append_child("error").text() = problem.c_str();
  return xml_text(root);
}

std::string score_text(score value) {
  return value.must() ? "INFINITY" : value.must_not() ? "-INFINITY" : std::to_string(value.value());
}

std::string node_id(const node_name& node) {
  return std::to_string(agents::ocf::node_number(node.text));
}

static std::time_t epoch_of(stamp at) {
  return std::chrono::floor<std::chrono::seconds>(at).time_since_epoch().count();
}

std::string epoch_text(stamp at) {
  return std::to_string(epoch_of(at));
}

std::string date_text(stamp at) {
  return fmt::format("{:%a %b %e %H:%M:%S %Y}", fmt::localtime(epoch_of(at)));
}

std::string iso_date_text(stamp at) {
  return fmt::format("{:%Y-%m-%d %H:%M:%S}Z", fmt::gmtime(epoch_of(at)));
}

} // namespace troupe::agent_commands
