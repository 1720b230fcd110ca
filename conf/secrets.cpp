#include "conf/secrets.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace troupe::conf {

namespace secrets_detail {

constexpr std::size_t least_anywhere = 4; // a shorter value is a word of many texts
constexpr std::size_t least_variable = 6; // so are "true", "debug" and "UTC"

// The word in which text[begin, end) lies. A name may contain dots, but a sentence may end with one.
std::string_view word_around(std::string_view text, std::size_t begin, std::size_t end) {
  auto in_name = [&](std::size_t at) { return is_word_character(text[at]) || text[at] == '.'; };
  const auto least_end = end, first = begin - std::min(begin, config::max_name);
  while (begin > first && in_name(begin - 1)) --begin;
  while (end < std::min(text.size(), least_end + config::max_name) && in_name(end)) ++end;
  while (end > least_end && text[end - 1] == '.') --end;
  return text.substr(begin, end - begin);
}

// Where the value behind a name ends: a quoted one at its quote, any other with its line.
std::size_t end_of_value(const std::string& text, std::size_t at) {
  auto quote = text[at];
  if (quote != '"' && quote != '\'') return std::min(text.find('\n', at), text.size());
  for (++at; at < text.size() && text[at] != quote && text[at] != '\n'; ++at)
    if (text[at] == '\\') ++at;
  return std::min(at + 1, text.size());
}

// `password = "x"`, `"password": "x"`, `params.password: x -> y`
std::string without_named(const std::string& text, const std::set<std::string, std::less<>>& public_names) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    if (!is_word_character(text[at])) {
      out += text[at++];
      continue;
    }
    auto end = at;
    while (end < text.size() && is_word_character(text[end])) ++end;
    auto name = std::string_view(text).substr(at, end - at);
    out += name;
    at = end;
    auto value = text.find_first_not_of("\"' \t", at);
    if (value == std::string::npos || (text[value] != '=' && text[value] != ':')) continue;
    if (!is_secret_name(name) || (text[at] == ':' && public_names.contains(name))) continue;
    value = text.find_first_not_of(" \t", value + 1);
    if (value == std::string::npos || text[value] == '\n') continue;
    out.append(text, at, value - at).append(mask);
    at = end_of_value(text, value);
  }
  return out;
}

} // namespace secrets_detail

void secrets::learn_value(const std::string& value, const std::string& shown) {
  values_.add(value, shown);
}

// https://user:password@host/: where user and password stand.
static std::string_view login_in(std::string_view url) {
  auto user = url.find("://"), host = url.find('@');
  if (host != std::string_view::npos) host = url.rfind('@', url.find('/', host)); // the password may contain '@'
  if (host == std::string_view::npos || user == std::string_view::npos || user + 3 >= host) return {};
  return url.substr(user + 3, host - user - 3);
}

// https://chat.example/T0/B0/Xy: most web hooks have no password but what stands behind their host.
static std::string_view token_in(std::string_view url) {
  auto scheme = url.find("://");
  auto behind = scheme == std::string_view::npos ? scheme : url.find_first_of("/?", scheme + 3);
  return behind == std::string_view::npos ? "" : url.substr(behind + 1);
}

// A short token may be a common word, as "alerts": it is one only behind its host.
void secrets::add_address(const std::string& url) {
  constexpr std::size_t least_alone = 12;
  learn_value(std::string(login_in(url)));
  auto token = token_in(url);
  if (token.empty()) return;
  if (token.size() >= least_alone) return learn_value(std::string(token));
  auto before = url.substr(0, url.size() - token.size());
  auto host = before.substr(before.find_last_of("/@", before.size() - 2) + 1);
  learn_value(host + std::string(token), host + std::string(mask));
}

static void hide_address(std::string& url) {
  for (auto part_of : {login_in, token_in})
    if (auto part = part_of(url); !part.empty())
      url.replace(static_cast<std::size_t>(part.data() - url.data()), part.size(), mask);
}

// Calls visit(section, key, name, value) for each text that may hold a password. `key` is unique in its section.
template <class Cluster, class Visit>
static void for_each_sensitive(Cluster& c, Visit visit) {
  auto visit_table = [&](std::string_view section, const std::string& owner, auto& params) {
    for (auto& [name, value] : params) visit(section, owner + "/" + name, name, value);
  };
  auto visit_list = [&](std::string_view section, const std::string& owner, auto& items) {
    std::string option; // the name of an argument is the option before it
    for (std::size_t i = 0; i < items.size(); ++i) {
      auto is_option = items[i].starts_with('-') && items[i].find('=') == std::string::npos;
      auto name = std::exchange(option, is_option ? masked_value("", items[i]) : "");
      visit(section, owner + " " + std::to_string(i), name, items[i]);
    }
  };
  visit_table("cluster", "", c.attributes);
  for (auto& n : c.nodes) visit_table("node", n.name.text, n.attributes);
  for (auto& d : c.devices) visit_table("fence", d.name.text, d.params);
  for (auto& r : c.resources) {
    visit_table("resource", r.name.text, r.params);
    for (std::size_t i = 0; i < r.tracks.size(); ++i) {
      const auto owner = r.name.text + " track " + std::to_string(i);
      visit("resource", owner + " http", "", r.tracks[i].http);
      visit_list("resource", owner, r.tracks[i].command);
    }
    for (std::size_t i = 0; i < r.hooks.size(); ++i)
      visit_list("resource", r.name.text + " hook " + std::to_string(i), r.hooks[i].command);
    if (r.drill) visit_list("resource", r.name.text + " drill", r.drill->command);
    if (!r.check) continue;
    visit("resource", r.name.text + " http", "", r.check->http);
    visit_list("resource", r.name.text, r.check->command);
  }
  for (auto& a : c.alerts) {
    visit_table("alert", a.name.text, a.params);
    visit_list("alert", a.name.text, a.recipients);
    visit("alert", a.name.text + " url", "", a.url);
    visit("alert", a.name.text + " proxy", "", a.proxy);
  }
}

static std::string shown_value(std::string_view section, const std::string& name, std::string value) {
  if (section == "alert") hide_address(value);
  return masked_value(name, value);
}

config::cluster without_secrets(config::cluster c) {
  for_each_sensitive(c, [](std::string_view section, const std::string&, const std::string& name, std::string& value) {
    value = shown_value(section, name, value);
  });
  return c;
}

config::cluster with_active_secrets(config::cluster proposed, const config::cluster& active) {
  std::map<std::tuple<std::string_view, std::string, std::string, std::string>, std::string> real;
  for_each_sensitive(
      active, [&](std::string_view section, const std::string& key, const std::string& name, const std::string& value) {
        real[{section, key, name, shown_value(section, name, value)}] = value;
      });
  for_each_sensitive(
      proposed, [&](std::string_view section, const std::string& key, const std::string& name, std::string& value) {
        value = shown_value(section, name, value);
        if (auto same = real.find({section, key, name, value}); same != real.end()) value = same->second;
      });
  return proposed;
}

void secrets::learn(const std::string& name, const std::string& value) {
  if (is_secret_name(name)) return learn_value(value);
  if (auto shown = masked_value(name, value); shown != value && value.size() >= secrets_detail::least_anywhere)
    learn_value(value, shown);
  add_embedded(value);
}

// The login of a URL also appears in base64, as the header of HTTP's basic authentication.
void secrets::add_embedded(std::string_view value) {
  const auto passwords = embedded_passwords(value);
  for (const auto& password : passwords) learn_value(password);
  if (const auto login = login_in(value); !passwords.empty() && login.find(':') != std::string_view::npos)
    learn_value(std::string(login));
}

void secrets::learn_variable(const std::string& name, const std::string& value) {
  using namespace secrets_detail;
  if (is_secret_name(name) && value.size() >= least_anywhere) return learn_value(value);
  add_embedded(value.find("://") == std::string::npos ? "://" + value : value); // a proxy needs no scheme
  if (value.size() >= least_variable) values_.add(value, "(value of " + name + ")", true);
}

void secrets::learn(const config::cluster& c) {
  for_each_sensitive(c, [this](std::string_view, const std::string&, const std::string& name,
                               const std::string& value) { learn(name, value); });
  for (const auto& a : c.alerts) learn(a);
  for (const auto& n : c.nodes) names_.insert(n.name.text);
  for (const auto& r : c.resources) names_.insert(r.name.text);
  for (const auto& g : c.groups) names_.insert(g.name.text);
  for (const auto& d : c.devices) names_.insert(d.name.text);
}

void secrets::learn(const config::alert& a) {
  for (const auto& [name, value] : a.params) {
    learn(name, value);
    add_address(value);
  }
  add_address(a.url);
  add_address(a.proxy);
  for (const auto& recipient : a.recipients) add_address(recipient);
}

std::string secrets::masked_values_in(const std::string& text) const {
  std::vector<masked_values::occurrence> found;
  for (const auto* known = this; known != nullptr; known = known->base_.get()) known->values_.find(text, found);
  std::erase_if(found, [&](const masked_values::occurrence& each) {
    return names_.contains(secrets_detail::word_around(text, each.begin, each.end));
  });
  return replace_occurrences(text, std::move(found));
}

std::string secrets::masked(const std::string& text) const {
  return secrets_detail::without_named(masked_values_in(text), names_);
}

} // namespace troupe::conf
