#include "conf/membership/node_text.hpp"

#include "conf/keys.hpp"
#include "conf/toml/toml_text.hpp"
#include "conf/toml/units.hpp"

#include <sstream>

namespace troupe::conf {

value address_list(const std::vector<config::address>& addresses) {
  list items;
  for (const auto& a : addresses) items.push_back({{}, text_of(a)});
  return {{}, std::move(items)};
}

std::string with_seeds(const std::string& text, const std::vector<seed>& seeds) {
  std::string out;
  std::istringstream lines(text);
  bool in_seed = false;
  for (std::string line; std::getline(lines, line);) {
    auto content = line.substr(std::min(line.find_first_not_of(" \t"), line.size()));
    if (content.starts_with('[')) in_seed = content.starts_with("[seed.") || content.starts_with("[seed]");
    if (!in_seed || content.starts_with('#')) out += line + "\n";
  }
  while (out.ends_with("\n\n")) out.pop_back();
  for (const auto& s : seeds)
    out += "\n[seed." + toml_key(s.name.text) + "]\naddresses = " + toml_text(address_list(s.addresses)) +
           "\nkey = \"" + text_of(s.key) + "\"\n";
  return out;
}

bool can_replace_seeds(const std::string& text) {
  diagnostics found;
  auto expected = parse(text, found);
  if (!expected) return false;
  std::erase_if(std::get<table>(expected->content), [](const entry& e) { return e.key == "seed"; });
  return parse(with_seeds(text, {}), found) == expected;
}

} // namespace troupe::conf
