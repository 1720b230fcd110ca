// What the action keys mean: a command of `troupe`, to be read, changed and confirmed.
#include "tools/client/screens/screen.hpp"

#include <algorithm>

namespace troupe::screens {

namespace action_detail {

using command::directive_kind;

const console::directive_line* directive_on(const known& k, directive_kind kind, const std::string& subject) {
  if (!k.status || !k.status->cluster) return nullptr;
  const auto& all = k.status->cluster->directives;
  auto found = std::ranges::find_if(all, [&](const auto& d) { return d.kind == kind && d.subject == subject; });
  return found == all.end() ? nullptr : &*found;
}

// The directive, or the command that lifts the one that stands.
std::string toggled(const known& k, directive_kind kind, const std::string& subject, const std::string& otherwise) {
  return directive_on(k, kind, subject) != nullptr ? console::lifting(kind, subject) : otherwise;
}

std::string for_service(const std::string& key, const known& k, const std::string& name) {
  if (key == "s") return toggled(k, directive_kind::target_role, name, "troupe stop " + name);
  if (key == "m") return toggled(k, directive_kind::move, name, "troupe move " + name + " ");
  if (key == "c") return "troupe cleanup " + name;
  if (key == "t") return toggled(k, directive_kind::maintenance, name, "troupe maintenance on " + name);
  return {};
}

std::string for_node(const std::string& key, const known& k, const std::string& name) {
  if (key == "b") return toggled(k, directive_kind::standby, name, "troupe standby " + name);
  if (key == "t") return toggled(k, directive_kind::maintenance, name, "troupe maintenance on " + name);
  if (key == "F") return toggled(k, directive_kind::fence, name, "troupe fence " + name);
  return {};
}

// The console runs only commands of troupe.
std::string way_out(const known& k, const std::string& key) {
  if (!k.status) return {};
  for (const auto& p : cli::view_of(*k.status).problems)
    if (key_of(p) == key && p.cause.next_command.starts_with("troupe ")) return p.cause.next_command;
  return {};
}

} // namespace action_detail

std::string command_for(const std::string& key, const screen& s, const known& k) {
  using namespace action_detail;
  const auto& p = s.here();
  auto kind = kind_of(p.chosen), subject = subject_of(p.chosen);
  if (p.at == page::service && kind != "service") return for_service(key, k, p.subject);
  if (p.at == page::node && (kind != "service" || key == "b" || key == "F")) return for_node(key, k, p.subject);
  if (kind == "service") return for_service(key, k, subject);
  if (kind == "node") return for_node(key, k, subject);
  if (kind == "finding" && key == "w") return way_out(k, subject);
  return {};
}

result<std::vector<std::string>> words_of(const std::string& text) {
  std::vector<std::string> out;
  std::string word;
  char quote = 0;
  bool any = false; // '' is a word, too
  for (char c : text) {
    if (quote != 0 ? c == quote : c == '\'' || c == '"') {
      quote = quote != 0 ? '\0' : c;
      any = true;
    } else if (c == ' ' && quote == 0) {
      if (any) out.push_back(std::move(word));
      word.clear();
      any = false;
    } else {
      word += c;
      any = true;
    }
  }
  if (quote != 0) return failure(std::string("Missing closing quote: ") + quote);
  if (any) out.push_back(std::move(word));
  return out;
}

} // namespace troupe::screens
