#include "tools/troupe/takeover/resource_requests.hpp"

#include "tools/pacemaker/cib/values.hpp"

namespace troupe::cli::takeover {

namespace requests_detail {

using command::directive_kind;

// Troupe's name for a clone is that of the resource or group in it. Empty for a fence device or a bundle.
std::string subject_of(pugi::xml_node resource) {
  const auto* path = "(self::primitive | self::group | self::clone/primitive | self::clone/group | "
                     "self::master/primitive | self::master/group)[not(@class='stonith')]/@id";
  return resource.select_node(path).attribute().value();
}

bool read_lifetime(pugi::xml_node rule, node_name& node, command::directive& d) {
  node.text = rule.select_node("expression[@attribute='#uname'][@operation='eq']/@value").attribute().value();
  d.expires = pacemaker::cib::to_date(rule.select_node("date_expression[@operation='lt']/@end").attribute().value());
  return d.expires && rule.select_nodes("../rule/*").size() == 2 &&
         !rule.select_node("self::*[@boolean-op='or' or @role]");
}

std::optional<command::directive> directive_of(pugi::xml_node location, pugi::xml_node resources) {
  const std::string_view id = location.attribute("rsc").value(), role = location.attribute("role").value();
  const bool ban = std::string_view(location.attribute("id").value()).starts_with("cli-ban-");
  command::directive d{.kind = ban ? directive_kind::ban : directive_kind::move, .note = "set in Pacemaker"};
  d.subject = subject_of(resources.find_node([&](pugi::xml_node e) { return id == e.attribute("id").value(); }));
  auto& node = ban ? d.node : d.to;
  node.text = location.attribute("node").value();
  const auto rule = location.child("rule");
  if (rule && !read_lifetime(rule, node, d)) return std::nullopt;
  const std::string_view score = (rule ? rule : location).attribute("score").value();
  const bool promoted = role == "Promoted" || role == "Master";
  if (ban && promoted) d.role = config::role::promoted;
  if (score != (ban ? "-INFINITY" : "INFINITY") || !(promoted || role.empty() || role == "Started"))
    return std::nullopt;
  return d.subject.empty() || node.empty() ? std::nullopt : std::optional(d);
}

} // namespace requests_detail

std::vector<resource_request> resource_requests_in(const pugi::xml_document& cib) {
  using namespace requests_detail;
  const auto resources = cib.first_element_by_path("cib/configuration/resources");
  std::vector<resource_request> out;
  for (const auto& each : cib.select_nodes("/cib/configuration/constraints/rsc_location[not(@resource-discovery)]"
                                           "[starts-with(@id, 'cli-prefer-') or starts-with(@id, 'cli-ban-')]"))
    if (auto d = directive_of(each.node(), resources)) out.push_back({std::move(*d), each.node()});
  // A set or pair that another resource refers to must stay.
  for (const auto& each : resources.select_nodes(".//meta_attributes[not(rule)]/nvpair[@name='maintenance']"
                                                 "[not(@id = //@id-ref or ../@id = //@id-ref)]")) {
    const auto subject = subject_of(each.parent().parent());
    if (!subject.empty() && pacemaker::cib::is_true(each.node().attribute("value").value()))
      out.push_back(
          {{.kind = directive_kind::maintenance, .subject = subject, .note = "set in Pacemaker"}, each.node()});
  }
  return out;
}

} // namespace troupe::cli::takeover
