// Fills the patterns of messages/causes/catalog.cpp with the subjects of a cause.
#include "messages/causes/catalog.hpp"
#include "messages/operations/text.hpp"
#include "messages/types/for_people.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::operations {

namespace cause_detail {

template <class Name>
std::string listed(const std::vector<Name>& names, std::string_view separator = ", ") {
  constexpr std::size_t most = 4;
  std::string out;
  for (std::size_t i = 0; i < std::min(names.size(), most); ++i) out.append(i == 0 ? "" : separator) += names[i].text;
  return names.size() > most ? out + " and others" : out;
}

} // namespace cause_detail

std::string quorum_loss_text(const cause& c) {
  return fmt::format("without {} only {} of {} votes remain, which is no quorum", c.node.text, c.count, c.total);
}

std::string blocked_text(const cause& c) {
  return c.nodes.empty() ? "" : fmt::format(" until {} is fenced or rejoins", c.nodes.front().text);
}

std::string cause_text(const cause& c) {
  using namespace cause_detail;
  const auto pattern = cause_pattern(c.kind);
  if (pattern.empty()) return c.detail.empty() ? c.kind : c.kind + ": " + c.detail;
  return fmt::format(fmt::runtime(pattern), fmt::arg("node", c.node.text), fmt::arg("resource", c.resource.text),
                     fmt::arg("name", c.name), fmt::arg("user", user_text(c.name)), fmt::arg("nodes", listed(c.nodes)),
                     fmt::arg("pair", listed(c.nodes, " and ")), fmt::arg("is", c.nodes.size() == 1 ? "is" : "are"),
                     fmt::arg("resources", c.resources.empty() ? c.resource.text : listed(c.resources)),
                     fmt::arg("operation", c.operation.value), fmt::arg("detail", c.detail),
                     fmt::arg("error", c.detail.empty() ? "" : " (" + c.detail + ")"),
                     fmt::arg("blocked", blocked_text(c)), fmt::arg("count", c.count), fmt::arg("total", c.total),
                     fmt::arg("loss", quorum_loss_text(c)));
}

} // namespace troupe::operations
