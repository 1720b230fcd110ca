#include "actors/console/service/rights.hpp"

#include "actors/cluster/attributes/level_attributes.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/history/describe.hpp"
#include "messages/config/token_access.hpp"
#include "messages/operations/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

namespace {

need need_of_attribute(const command::attribute_item& item) {
  if (cluster::find_reserved_attribute(item.name) != nullptr) return root_only{};
  if (item.name == cluster::level_raise_attribute || item.name == cluster::hold_level_attribute) return root_only{};
  return config::right::attributes;
}

need need_of_directive(command::directive_kind kind) {
  using enum command::directive_kind;
  switch (kind) {
  case rolling:
  case standby: return config::right::standby;
  case maintenance: return config::right::maintenance;
  case restart:
  case target_role: return config::right::start;
  case ban:
  case move: return config::right::move;
  case fence: return config::right::fence;
  case shutdown: return root_only{};
  }
  return root_only{};
}

template <class Kind>
need need_of_kind() {
  return Kind::needed_right ? need{*Kind::needed_right} : root_only{};
}

template <class... Kinds>
need need_of_operation(std::string_view kind, std::type_identity<std::variant<Kinds...>>) {
  need found = root_only{};
  ((found = kind == Kinds::kind ? need_of_kind<Kinds>() : found), ...);
  return found;
}

need need_of_operation(std::string_view kind) {
  return need_of_operation(kind, std::type_identity<operations::request>{});
}

// The table. Each kind of question has its line: one that is forgotten does not compile.
struct table {
  need operator()(const ask_status&) const { return may_look{}; }
  need operator()(const ask_actors&) const { return may_look{}; }
  need operator()(const ask_history&) const { return may_look{}; }
  need operator()(const ask_why&) const { return may_look{}; }
  need operator()(const ask_plan& r) const {
    if (r.tried.empty()) return may_look{};
    const need first = std::visit(*this, r.tried.front());
    const auto needs_the_same = [&](const change_request& each) { return std::visit(*this, each) == first; };
    return std::ranges::all_of(r.tried, needs_the_same) ? first : need{root_only{}};
  }
  need operator()(const ask_attribute&) const { return may_look{}; }
  need operator()(const ask_attributes&) const { return may_look{}; }
  need operator()(const ask_config&) const { return may_look{}; }
  need operator()(const ask_evacuations&) const { return may_look{}; }
  need operator()(const ask_tokens&) const { return may_look{}; }
  need operator()(const ask_operations&) const { return may_look{}; }
  need operator()(const ask_preview& r) const { return need_of_operation(kind_of(r.what)); } // it may run agents
  need operator()(const ask_versions&) const { return may_look{}; }
  need operator()(const ask_node& r) const { return r.what == about::check ? need{root_only{}} : may_look{}; }
  need operator()(const watch& r) const { return r.node ? (*this)(*r.node) : may_look{}; }
  need operator()(const debug_start&) const { return root_only{}; }
  need operator()(const override_stand_in&) const { return root_only{}; }
  need operator()(const ask_backup&) const { return root_only{}; }
  need operator()(const reseal&) const { return root_only{}; }
  need operator()(const init&) const { return root_only{}; }
  need operator()(const leave&) const { return root_only{}; }
  need operator()(const fence&) const { return config::right::fence; }
  need operator()(const note_attribute& r) const { return need_of_attribute(r.what); }
  need operator()(const order& r) const {
    if (const auto* d = std::get_if<command::directive>(&r.what)) return need_of_directive(d->kind);
    if (const auto* o = std::get_if<command::operation_requested>(&r.what)) return need_of_operation(kind_of(o->what));
    if (const auto* o = std::get_if<command::operation_cancelled>(&r.what)) return need_of_operation(o->kind);
    if (std::holds_alternative<command::operation_reported>(r.what)) return need_of_kind<operations::rolling_update>();
    if (std::holds_alternative<command::cleanup>(r.what)) return config::right::cleanup;
    if (const auto* a = std::get_if<command::attributes>(&r.what); a && a->items.size() == 1)
      return need_of_attribute(a->items.front());
    return root_only{}; // the configuration, the level, and whatever may be ordered one day
  }
};

struct teller {
  std::string operator()(const order& r) const { return history::describe(r.what); }
  std::string operator()(const fence& r) const {
    return r.vouched ? "confirmation that " + r.target.text + " is off" : "fencing of " + r.target.text;
  }
  std::string operator()(const note_attribute& r) const {
    return fmt::format("attribute {} of {}", r.what.name, r.what.node.empty() ? "the cluster" : r.what.node.text);
  }
  std::string operator()(const ask_plan& r) const {
    return r.tried.empty() ? "a query" : "dry run of " + std::visit(*this, r.tried.front());
  }
  std::string operator()(const ask_backup&) const { return "backup or restore"; }
  std::string operator()(const reseal& r) const { return "export of secret " + r.name; }
  std::string operator()(const debug_start& r) const { return "debug start of " + r.resource.text; }
  std::string operator()(const override_stand_in& r) const { return "stand-in override of " + r.resource.text; }
  std::string operator()(const ask_preview& r) const { return operations::describe(r.what).title; }
  std::string operator()(const init&) const { return "cluster creation"; }
  std::string operator()(const leave&) const { return "shutdown of this node"; }
  template <class Question>
  std::string operator()(const Question&) const {
    return "a query";
  }
};

} // namespace

need need_of(const request& r) {
  return std::visit(table{}, r);
}

std::string told(const request& r) {
  return cut(std::visit(teller{}, r), max_shown);
}

std::string refusal_of(const std::string& user, const need& missing) {
  const auto* right = std::get_if<config::right>(&missing);
  if (right == nullptr) return user + ": permission denied. Run this command as root or as the daemon's user.";
  auto name = user.substr(0, user.rfind(" ("));
  return fmt::format("{}: permission denied. Ask root to add \"{}\" to the list `{}` in [access] of cluster.toml.",
                     user, name, name_of(*right));
}

static bool is_open_to_tokens(const need& needed) {
  const auto* right = std::get_if<config::right>(&needed);
  return right != nullptr && config::is_open_to_tokens(*right);
}

std::string user_of_token(const token_line& token) {
  return fmt::format("{}{} (token {})", config::api_token_mark, token.grant.api, token.id.text);
}

bool token_has_right(const std::string& name, const need& needed, const std::vector<std::string>& granted) {
  return is_open_to_tokens(needed) && std::ranges::count(granted, config::api_token_mark + name) > 0;
}

std::string token_refusal_of(const std::string& user, const need& missing) {
  if (is_open_to_tokens(missing)) return refusal_of(user, missing);
  return user + ": permission denied. An API token cannot do this. Run the command on a node, without a token.";
}

} // namespace troupe::console
