// troupe import-keepalived FILE...: Keepalived's configuration as sections of cluster.toml. Talks to no daemon.
#include "conf/file.hpp"
#include "messages/types/printable.hpp"
#include "tools/keepalived/report.hpp"
#include "tools/troupe/commands.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <glob.h>
#include <memory>
#include <sys/stat.h>

namespace troupe::cli {

namespace keepalived_import {

struct options {
  std::vector<std::string> files, config_ids;
  std::string output;
};

int stop(const std::string& why, exit_status status = bad) {
  fmt::print(stderr, "troupe import-keepalived: {}\n", printable(why, "\n"));
  return status;
}

result<std::string> read_text(const std::string& path) {
  return conf::read_file(path, keepalived::max_bytes).transform([](conf::file_content f) { return std::move(f.text); });
}

std::vector<std::string> matching_files(const std::string& pattern) {
  glob_t found{};
  std::vector<std::string> out;
  std::error_code ignored;
  if (::glob(pattern.c_str(), GLOB_BRACE, nullptr, &found) == 0)
    for (std::size_t i = 0; i < found.gl_pathc; ++i)
      if (std::filesystem::is_regular_file(found.gl_pathv[i], ignored)) out.emplace_back(found.gl_pathv[i]);
  ::globfree(&found);
  return out;
}

int run(const options& o) {
  const auto nodes = keepalived::node_files(o.files, o.config_ids);
  if (!nodes) return stop(nodes.error().text, usage);
  const auto converted = keepalived::convert(*nodes, {read_text, matching_files});
  for (const auto& line : keepalived::error_lines(converted)) stop(line);
  if (converted.found.failed()) return bad;
  const auto text = keepalived::result_text(converted);
  const bool to_file = !o.output.empty() && o.output != "-";
  if (to_file) {
    ::umask(077); // the arguments of a script may contain passwords
    std::ofstream out{o.output, std::ios::binary};
    if (!(out << text).flush()) return stop("cannot write " + o.output);
  } else {
    std::fwrite(text.data(), 1, text.size(), stdout);
  }
  fmt::print(stderr, "{}\nWhen Keepalived no longer runs on any node, run `troupe apply --add {}`.\n",
             printable(keepalived::summary(converted), "\n"), to_file ? o.output : "FILE");
  return good;
}

} // namespace keepalived_import

void add_import_keepalived(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "import-keepalived", "Convert keepalived.conf files to virtual IPs",
                      "  troupe import-keepalived n1.conf n2.conf n3.conf -o addresses.toml\n"
                      "  troupe import-keepalived n1/keepalived.conf n2/keepalived.conf\n"
                      "  troupe import-keepalived n1=/etc/keepalived/keepalived.conf n2=backup.conf\n\n"
                      "Give one file for each node. Without NODE=, the node is the name of the file\n"
                      "without .conf, or the directory of a keepalived.conf. Comments at the top of\n"
                      "the result list the settings that were not converted. Add the result to a\n"
                      "cluster with `troupe apply --add`.\n\n"
                      "Notify scripts become hooks. The addresses of two nodes get `pair-failover`:\n"
                      "if the nodes cannot reach each other at all, both serve them, as with\n"
                      "Keepalived.");
  auto o = std::make_shared<keepalived_import::options>();
  sub.add_option("FILE", o->files, "The keepalived.conf of a node, as [NODE=]FILE")->required();
  sub.add_option("--config-id", o->config_ids, "The node's id in @ID lines (default: its name)")
      ->type_name("NODE=ID")
      ->allow_extra_args(false);
  sub.add_option("--output,-o", o->output, "Write to this file instead of standard output")->type_name("FILE");
  sub.callback([o, &chosen] { chosen = [o] { return keepalived_import::run(*o); }; });
}

} // namespace troupe::cli
