#include "conf/cluster/cluster_writer.hpp"

#include "conf/table/key_table.hpp"
#include "conf/toml/toml_text.hpp"

#include <algorithm>
#include <map>

namespace troupe::conf {

namespace writer_detail {

// The position in the file of each section that the caller has ordered.
using positions = std::map<std::pair<std::string, std::string>, std::size_t>;

positions positions_of(const config::cluster& c, const std::vector<named_section>& order) {
  std::map<std::string_view, const config::group*> groups;
  for (const auto& g : c.groups) groups.emplace(g.name.text, &g);
  positions out;
  auto add = [&](const char* kind, const std::string& name) { out.emplace(std::pair{kind, name}, out.size()); };
  add("cluster", {});
  for (const auto& s : order) {
    switch (s.kind) {
    case named_kind::node: add("node", s.name); break;
    case named_kind::resource: add("resource", s.name); break;
    case named_kind::device: add("fence", s.name); break;
    case named_kind::group:
      const auto& g = *groups.at(s.name);
      add(g.numbered ? "resource" : "group", s.name);
      for (const auto& member : g.members) add("resource", member.text);
    }
  }
  return out;
}

} // namespace writer_detail

std::vector<section> sections_of(const config::cluster& c, const std::vector<named_section>& order) {
  auto positions = writer_detail::positions_of(c, order);
  std::multimap<std::size_t, section> sorted; // the ordered sections, then the others, then constraints
  for (const auto& spec : key_table())
    spec.each(c, [&](const std::string& name, const section_object& object) {
      bool listed = spec.is == section_spec::form::listed;
      auto content = write_keys(spec.keys, object.get(), c, with_defaults::no);
      if (content.empty() && spec.is == section_spec::form::single) return;
      auto found = positions.find({spec.name, name});
      sorted.emplace(found != positions.end() ? found->second : positions.size() + (listed ? 1 : 0),
                     section{spec.name, name, listed, std::move(content)});
    });
  std::vector<section> out;
  for (auto& each : sorted) out.push_back(std::move(each.second));
  return out;
}

std::vector<section> sections_of(const config::cluster& c) {
  std::vector<named_section> order;
  std::set<resource_name> in_groups;
  for (const auto& n : c.nodes) order.push_back({named_kind::node, n.name.text});
  for (const auto& g : c.groups) {
    order.push_back({named_kind::group, g.name.text});
    in_groups.insert(g.members.begin(), g.members.end());
  }
  for (const auto& r : c.resources)
    if (!in_groups.contains(r.name)) order.push_back({named_kind::resource, r.name.text});
  for (const auto& d : c.devices) order.push_back({named_kind::device, d.name.text});
  return sections_of(c, order);
}

std::string toml_text(const std::vector<section>& sections) {
  std::string out;
  for (const auto& s : sections) {
    auto head = s.name.empty() ? s.kind : s.kind + "." + toml_key(s.name);
    out += (out.empty() ? "" : "\n") + (s.listed ? "[[" + head + "]]" : "[" + head + "]") + "\n";
    for (const auto& e : s.content) out += toml_key(e.key) + " = " + toml_text(e.held) + "\n";
  }
  return out;
}

} // namespace troupe::conf
