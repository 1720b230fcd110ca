// troupe schema: the keys of cluster.toml, for editors and manuals.
#include "conf/reference/reference.hpp"
#include "tools/troupe/commands.hpp"

#include <cstdio>

namespace troupe::cli {

static int print_schema(const std::string& format) {
  auto text = format == "json"  ? conf::json_schema()
              : format == "man" ? conf::man_page(TROUPE_VERSION)
                                : conf::markdown_tables();
  std::fputs(text.c_str(), stdout);
  return good;
}

void add_schema(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "schema", "Print the JSON Schema or the manual of cluster.toml",
                      "  troupe schema > cluster.schema.json\n"
                      "  troupe schema --format man | man -l -\n"
                      "Editors use the JSON Schema to complete and check keys. `troupe check` finds more errors.\n"
                      "The package installs both, as /usr/share/troupe/cluster.schema.json and cluster.toml(5).");
  auto format = std::make_shared<std::string>("json");
  sub.add_option("--format", *format, "Output format (default: json)")
      ->check(CLI::IsMember({"json", "man", "markdown"}));
  sub.callback([format, &chosen] { chosen = [format] { return print_schema(*format); }; });
}

} // namespace troupe::cli
