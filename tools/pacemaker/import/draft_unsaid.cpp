// What no other part of the import looks at, so that nothing is lost without a word: elements, their attributes, and
// names of values.
#include "tools/pacemaker/cib/read.hpp"
#include "tools/pacemaker/import/draft.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::import_cib {

namespace {

struct known_element {
  cib::text name;
  cib::text attributes; // that somebody reads, each between blanks
};
constexpr cib::text of_sets = " id id-ref score ";
constexpr known_element known_elements[] = {
    {"crm_config", ""},
    {"nodes", ""},
    {"resources", ""},
    {"constraints", ""},
    {"tags", ""},
    {"rsc_defaults", ""},
    {"op_defaults", ""},
    {"fencing-topology", ""},
    {"node", " id uname type score "},
    {"template", " id class provider type "},
    {"primitive", " id class provider type template "},
    {"group", " id "},
    {"clone", " id "},
    {"master", " id "},
    {"operations", " id id-ref "},
    {"op", " id id-ref name interval timeout on-fail role enabled disabled start-delay interval-origin "},
    {"meta_attributes", of_sets},
    {"instance_attributes", of_sets},
    {"utilization", of_sets},
    {"rsc_location", " id rsc rsc-pattern node score role resource-discovery "},
    {"rsc_colocation", " id rsc with-rsc rsc-role with-rsc-role score node-attribute influence "},
    {"rsc_order", " id first first-action then then-action kind score symmetrical require-all "},
    {"rsc_ticket", " id ticket rsc rsc-role loss-policy "},
    {"resource_set", " id id-ref sequential require-all role action score kind "},
    {"fencing-level", " id target target-pattern target-attribute target-value index devices "},
    {"tag", " id "},
    {"bundle", " id "},
    {"docker", " image replicas replicas-per-host promoted-max masters network options run-command "},
    {"podman", " image replicas replicas-per-host promoted-max masters network options run-command "},
    {"network", " ip-range-start control-port host-interface host-netmask add-host "},
    {"port-mapping", " id port internal-port range "},
    {"storage", ""},
    {"storage-mapping", " id source-dir source-dir-root target-dir options "},
};
constexpr cib::text known_meta =
    " priority resource-stickiness resource_stickiness target-role target_role is-managed is_managed maintenance "
    "critical"
    " allow-unhealthy-nodes migration-threshold failure-timeout multiple-active multiple_active requires allow-migrate"
    " restart-type collocated ordered globally-unique globally_unique interleave notify promotable clone-max clone_max"
    " clone-node-max clone_node_max clone-min promoted-max master-max master_max promoted-node-max master-node-max"
    " master_node_max provides remote-node container container-attribute-target "; // op_defaults' are told by
                                                                                   // resources()

bool lists(cib::text words, cib::text word) {
  return words.find(fmt::format(" {} ", word)) != cib::text::npos;
}

} // namespace

// `whose`: the element around it that has a name.
void drafter::unsaid(pugi::xml_node element, const std::string& whose) {
  for (auto e : element.children()) {
    cib::text tag = e.name(), id = e.attribute("id").value();
    if (tag == "rule") unsaid_rule(element, e, whose);
    bool looked_into = tag == "cluster_property_set" || tag == "rule" || tag == "obj_ref" || tag == "lifetime" ||
                       tag == "resource_ref" || tag == "alerts" ||
                       left_out_.contains(id); // by others, or it was told as a whole
    if (e.type() != pugi::node_element || looked_into) continue;
    if (tag == "nvpair") {
      unsaid_value(element, e, whose);
      continue;
    }
    auto known = std::ranges::find(known_elements, tag, &known_element::name);
    auto name = tag == "op" ? fmt::format("{}, {}", whose, e.attribute("name").value())
                : id.empty() || known == std::end(known_elements) || known->attributes == of_sets ? whose
                                                                                                  : std::string{id};
    if (known == std::end(known_elements)) {
      remark("element", fmt::format("{}: <{}>: not supported{}", id.empty() ? cib::text{"the CIB"} : id, tag,
                                    tag == "acls" ? "; grant access in [access]" : ""));
      continue;
    }
    for (auto a : e.attributes())
      if (!lists(known->attributes, a.name()))
        remark("attribute", fmt::format("{} of {}: not supported", a.name(), name));
    unsaid(e, name);
  }
}

// A rule that asks only which agent or operation it is says the same for ever. Those of a primitive's own values are
// told with the primitive.
void drafter::unsaid_rule(pugi::xml_node set, pugi::xml_node rule, const std::string& whose) {
  cib::text kind = set.name(), of = set.parent().name();
  bool of_a_service = of == "primitive" && cib::text{set.parent().attribute("class").value()} != "stonith" &&
                      cib::text{set.parent().parent().name()} != "bundle";
  if (kind == "rsc_location" || (of_a_service && kind != "utilization")) return;
  auto varies = [](pugi::xml_node e) {
    cib::text tag = e.name();
    return tag == "date_expression" || tag == "expression" || !e.attribute("id-ref").empty();
  };
  if (varies(rule) || !rule.find_node(varies).empty())
    differs("rule",
            fmt::format("{}: rule-based settings were fixed at their current values", whose.empty() ? of : whose));
}

void drafter::unsaid_value(pugi::xml_node set, pugi::xml_node pair, const std::string& whose) {
  cib::text kind = set.name(), of = set.parent().name(), name = pair.attribute("name").value();
  if (kind == "meta_attributes" && of != "op" && of != "op_defaults" && !lists(known_meta, name))
    remark("meta attribute", fmt::format("{} of {}: not supported", name, whose));
  // How deep it looks is read by operations(); "depth" is what agents call that of themselves, and not asked to be
  // told.
  bool of_depth = name == "OCF_CHECK_LEVEL" || (name == "depth" && cib::text{pair.attribute("value").value()} == "0");
  if (kind == "instance_attributes" && of == "op" && !of_depth)
    differs("operation parameter",
            fmt::format("{}={} of {}: not supported", name, pair.attribute("value").value(), whose));
}

} // namespace troupe::pacemaker::import_cib
