#include "actors/supervisor/actions/replacements.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>

namespace troupe::supervisor {

namespace replacement_detail {

using cluster::definition_key;
using handover = replacements::handover;

bool has_parameter(const config::resource* r, const config::parameters::value_type& parameter) {
  if (r == nullptr) return false;
  auto found = r->params.find(parameter.first);
  return found != r->params.end() && found->second == parameter.second;
}

// Compares one earlier configuration with the current one.
class comparison {
public:
  explicit comparison(const cluster::state& s)
    : s_(s) {}

  void add_earlier(const config::resource& r) {
    earlier_.emplace(r.name, &r);
    for (const auto& [name, value] : r.params) ++users_[{r.agent.type, name, value}];
  }

  [[nodiscard]] bool contained(const config::resource& r) const {
    const auto* before = earlier(r.name);
    return before != nullptr && config::is_same_service(*before, r);
  }

  void add_retired(const definition_key& key) {
    const auto& old = s_.find(key)->value;
    const auto* now = cluster::configured_definition(s_, key.resource);
    std::set<std::string> own, shared;
    for (const auto& parameter : old.params) {
      const auto& [name, value] = parameter;
      if (!value.empty() && !has_parameter(now, parameter))
        (users_[{old.agent.type, name, value}] > 1 ? shared : own).insert(config::comparable_value(value));
    }
    for (const auto& value : own.empty() ? shared : own) by_value_[value].from.push_back(key);
    if (own.empty() && now == nullptr) by_type_[old.agent.type].from.push_back(key);
    by_definition_[{old.agent.type, old.params}].from.push_back(key);
  }

  std::vector<handover> finish() {
    std::vector<handover> out;
    if (by_definition_.empty()) return out;
    for (const auto& r : s_.config().value.resources)
      // A resource that was stopped may be a prepared copy of the retired one.
      if (!contained(r) || earlier(r.name)->target == config::role::stopped) match(r);
    auto collect = [&](auto& table) {
      for (auto& [key, one] : table)
        if (!one.to.empty()) out.push_back(std::move(one));
    };
    collect(by_value_);
    collect(by_type_);
    collect(by_definition_);
    return out;
  }

private:
  using type_and_parameters = std::pair<std::string_view, config::parameters>;

  [[nodiscard]] const config::resource* earlier(const resource_name& r) const {
    auto found = earlier_.find(r);
    return found == earlier_.end() ? nullptr : found->second;
  }

  void match(const config::resource& r) {
    auto join = [&](auto& table, const auto& key) {
      if (auto found = table.find(key); found != table.end()) found->second.to.push_back(r.name);
    };
    const auto* before = earlier(r.name);
    if (before != nullptr && before->agent.type != r.agent.type) before = nullptr;
    for (const auto& parameter : r.params)
      if (!has_parameter(before, parameter)) join(by_value_, config::comparable_value(parameter.second));
    if (before == nullptr) join(by_type_, r.agent.type);
    join(by_definition_, type_and_parameters{r.agent.type, r.params});
  }

  const cluster::state& s_;
  std::map<resource_name, const config::resource*> earlier_;
  std::map<std::tuple<std::string_view, std::string_view, std::string_view>, std::size_t> users_; // type, name, value
  std::map<std::string, handover> by_value_, by_type_;
  std::map<type_and_parameters, handover> by_definition_;
};

std::vector<definition_key> retired_definitions(const cluster::state& s) {
  std::vector<definition_key> out;
  if (s.all<definition_key>().size() == s.config().resources.size()) return out;
  for (const auto& [key, old] : s.all<definition_key>()) {
    const auto* now = cluster::configured_definition(s, key.resource);
    if (now == nullptr || (now != &old.value && !config::is_same_service(*now, old.value))) out.push_back(key);
  }
  return out;
}

} // namespace replacement_detail

replacements::replacements(const cluster::state& s) {
  auto retired = replacement_detail::retired_definitions(s);
  const auto& versions = s.all<cluster::kept_version_key>();
  for (auto version = versions.rbegin(); version != versions.rend() && !retired.empty(); ++version) {
    const auto& kept = version->second.value.what;
    if (!kept) continue;
    replacement_detail::comparison compared(s);
    for (const auto& r : kept->resources) compared.add_earlier(r);
    std::erase_if(retired, [&](const auto& key) {
      if (!compared.contained(s.find(key)->value)) return false;
      compared.add_retired(key);
      return true;
    });
    add(compared.finish());
  }
  if (retired.empty()) return;
  // The configuration is no longer kept. It had at least the current definitions that are as old as the retired ones.
  auto oldest = std::ranges::min(retired, {}, &cluster::definition_key::defined_at).defined_at;
  replacement_detail::comparison compared(s);
  for (const auto& r : s.config().value.resources)
    if (cluster::standing_of(s, r.name)->defined_at <= oldest) compared.add_earlier(r);
  for (const auto& key : retired) compared.add_retired(key);
  add(compared.finish());
}

void replacements::add(std::vector<handover> found) {
  for (auto& one : found) {
    TROUPE_ASSERT(!one.from.empty() && !one.to.empty(), "a handover has two sides");
    for (const auto& key : one.from) from_[key.resource].push_back(handovers_.size());
    for (const auto& r : one.to) to_[r].push_back(handovers_.size());
    handovers_.push_back(std::move(one));
  }
}

const std::vector<std::size_t>& replacements::find(const by_resource& in, const resource_name& r) {
  static const std::vector<std::size_t> none;
  auto found = in.find(r);
  return found == in.end() ? none : found->second;
}

} // namespace troupe::supervisor
