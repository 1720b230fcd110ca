#include "conf/cluster/cluster_file.hpp"

#include "conf/file_kind.hpp"
#include "conf/table/key_table.hpp"
#include "messages/config/ticket.hpp"

#include <algorithm>

namespace troupe::conf {

static void read_sections(table_reader& in, const section_spec& spec, config::cluster& c) {
  auto read = [&](const std::string& name, const slot& s) {
    spec.add(c, name, s, [&](void* object) { read_keys(spec.keys, object, s, c); });
  };
  if (spec.is == section_spec::form::named)
    in.named(spec.name, spec.most, read);
  else if (spec.is == section_spec::form::listed)
    in.listed(spec.name, spec.most, [&](const slot& s) { read({}, s); });
  else if (auto s = in.take(spec.name))
    read({}, *s);
  else if (spec.required)
    in.missing(spec.name, "add a " + spec.heading() + " section");
}

template <class T>
static void sort_by_name(std::vector<T>& items) {
  std::sort(items.begin(), items.end(), [](const T& a, const T& b) { return a.name < b.name; });
}

// A finding about what was not understood in the first place would only repeat the reader's error in other words.
static void place(const std::vector<finding>& found, const value& root, diagnostics& out) {
  const diagnostics read = out;
  for (const auto& f : found)
    if (!read.mentions(f.key)) out.add(out.full(f.level) ? position{} : place_of(root, f.key), f);
}

config::cluster read_cluster_tree(const value& root, const abilities& can, diagnostics& out) {
  config::cluster c;
  if (auto keys = taken_for_cluster(root)) {
    out.error(root.at, {}, "this looks like a node.toml (it has " + *keys + "), but a cluster.toml is expected",
              "use the file that has the [cluster] section; see cluster.toml(5)");
    return c;
  }
  table_reader in(root, {}, out);
  for (const auto& spec : key_table()) read_sections(in, spec, c);
  in.finish();

  if (c.fencing != config::fencing_policy::off && !c.devices.empty()) c.fencing = config::fencing_policy::devices;
  sort_by_name(c.nodes);
  sort_by_name(c.resources);
  sort_by_name(c.groups);
  sort_by_name(c.devices);
  sort_by_name(c.alerts);
  place(validate(c, can), root, out);
  config::convert_ticket_locations(c);
  return c;
}

std::optional<config::cluster> parse_cluster_file(std::string_view text, diagnostics& out, const abilities& can) {
  auto root = parse(text, out);
  if (!root) return std::nullopt;
  auto c = read_cluster_tree(*root, can, out);
  return out.good() ? std::optional(std::move(c)) : std::nullopt;
}

} // namespace troupe::conf
