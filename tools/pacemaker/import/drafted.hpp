// For tests: a CIB of two nodes with what a test puts into it, and what the import makes of that.
#pragma once

#include "conf/cluster/cluster_file.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/ticket.hpp"
#include "tools/pacemaker/import/cib_of.hpp"
#include "tools/pacemaker/import/cluster_toml.hpp"
#include "tools/pacemaker/import/conditions.hpp"

#include <doctest/doctest.h>

#include <sstream>

namespace troupe::pacemaker::import_cib::import_test {

// A CIB of two nodes with these resources, constraints and options.
inline cib::contents cib_with(const std::string& resources, const std::string& constraints = {},
                              const std::string& options = {}, const std::string& op_defaults = {},
                              const std::string& more = {}) {
  auto parsed = cib::parse(
      "<cib have-quorum=\"1\"><configuration><crm_config><cluster_property_set id=\"o\">" + options +
      "</cluster_property_set></crm_config><nodes><node id=\"1\" uname=\"n1\"/><node id=\"2\" uname=\"n2\"/></nodes>"
      "<resources>" +
      resources + "</resources><constraints>" + constraints + "</constraints><op_defaults><meta_attributes id=\"od\">" +
      op_defaults + "</meta_attributes></op_defaults>" + more + "</configuration><status/></cib>");
  REQUIRE(parsed);
  return std::move(*parsed);
}

inline draft drafted(const cib::contents& from, const conf::abilities& can = {}) {
  return draft_of(from, simulate::from_cib(from, stamp{std::chrono::seconds{1'700'000'000}}).input, can);
}

inline const std::string db = R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>)";
inline std::string dummy(const std::string& id) {
  return "<primitive id=\"" + id + "\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>";
}

inline std::string option(const std::string& name, const std::string& value) {
  return "<nvpair id=\"" + name + "\" name=\"" + name + "\" value=\"" + value + "\"/>";
}

inline std::string fence(const std::string& id, const std::string& agent,
                         const std::map<std::string, std::string>& given, const std::string& more = {}) {
  auto text =
      "<primitive id=\"" + id + "\" class=\"stonith\" type=\"" + agent + "\"><instance_attributes id=\"" + id + "-i\">";
  for (auto& [name, value] : given)
    text += "<nvpair id=\"" + id + name + "\" name=\"" + name + "\" value=\"" + value + "\"/>";
  return text + "</instance_attributes>" + more + "</primitive>";
}

// The notes, one a line, without the nodes' part of the text.
inline std::string notes(const draft& d) {
  std::string text;
  for (auto& n : d.notes) text += (n.differs ? "differs: " : "note: ") + n.feature + ": " + n.text + "\n";
  return text;
}

inline std::string without_nodes(const std::string& toml) {
  auto at = toml.find("\n[node.");
  auto rest = toml.find("\n\n[", toml.find("[node.n2]"));
  return toml.substr(toml.find("[cluster]"), at - toml.find("[cluster]")) +
         (rest == std::string::npos ? "" : toml.substr(rest + 1));
}

} // namespace troupe::pacemaker::import_cib::import_test
