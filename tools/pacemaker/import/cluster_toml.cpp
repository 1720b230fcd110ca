#include "tools/pacemaker/import/cluster_toml.hpp"

#include "conf/toml/toml_text.hpp"
#include "messages/types/utf8.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <tuple>

namespace troupe::pacemaker::import_cib {

namespace {

std::string head(const draft& d, const std::string& source) {
  auto out = conf::toml_comment(fmt::format("Made by `troupe import-cib` from {}.", source));
  out += d.addresses_known ? "# Before `troupe init`: give each node its key (`troupe keygen`, there); those here are "
                             "stand-ins.\n"
                           : "# Before `troupe init`: give each node its key (`troupe keygen`, there) and its "
                             "addresses; both are stand-ins.\n";
  if (d.notes.empty()) return out;
  out += "# What has no counterpart here (\"differs\": the same state may be handled otherwise than before):\n";
  for (bool differs : {true, false})
    for (auto& n : d.notes)
      if (n.differs == differs)
        out += conf::toml_comment(fmt::format("{}: {}: {}", differs ? "differs" : "note", n.feature, n.text));
  return out;
}

} // namespace

std::vector<note> merged(const std::vector<note>& notes) {
  struct shared {
    note is; // without the names
    std::vector<std::string> names;
  };
  std::vector<shared> all;
  std::map<std::tuple<bool, std::string, std::string>, std::size_t> places;
  for (auto& n : notes) {
    auto colon = n.text.find(": ");
    auto name = n.text.substr(0, colon), said = colon == std::string::npos ? "" : n.text.substr(colon);
    auto [at, fresh] = places.emplace(std::tuple{n.differs, n.feature, said}, all.size());
    if (fresh) all.push_back({{n.differs, n.feature, said}, {}});
    auto& names = all[at->second].names;
    if (std::ranges::find(names, name) == names.end()) names.push_back(name);
  }
  std::vector<note> out;
  for (auto& [is, names] : all)
    out.push_back({is.differs, is.feature, fmt::format("{}{}", fmt::join(names, ", "), is.text)});
  return out;
}

std::string cluster_toml(const draft& d, const std::string& source) {
  auto text = head(d, source) + "\n" + conf::toml_text(conf::sections_of(d.cluster, d.sections));
  if (valid_utf8(text)) return text;
  for (char& c : text) // TOML is UTF-8; nobody knows what these bytes were meant to be
    if (static_cast<unsigned char>(c) >= 0x80) c = '?';
  return "# differs: encoding: the CIB is not UTF-8; all that is not ASCII stands as '?'\n" + text;
}

} // namespace troupe::pacemaker::import_cib
