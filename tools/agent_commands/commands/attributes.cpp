// crm_attribute, crm_master, attrd_updater, crm_standby and crm_failcount. Agents call these often, so an ordinary
// attribute costs one request.
#include "tools/agent_commands/views/attributes.hpp"

#include "conf/pacemaker_words.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"

#include <fmt/format.h>

#include <memory>
#include <regex.h>

namespace troupe::agent_commands {

static std::optional<std::string> stored_value(session& s, const command::attribute_item& item) {
  return s.ask<console::attribute_value>(console::ask_attribute{item.node, item.lasts, item.name}).value;
}

static std::optional<std::string> derived_value(session& s, command::attribute_item item) {
  if (item.name == "standby" || item.name == "maintenance")
    item.lasts = command::lifetime::forever; // however it was set
  auto all = derived_attributes(s, item.node, item.lasts);
  if (all.contains(item.name)) return all[item.name];
  // The caller's default would describe Pacemaker's behaviour, not Troupe's.
  if (item.node.empty() && item.name != "maintenance-mode")
    throw command_error(no_such, fmt::format("{} has no value in Troupe: {}", item.name,
                                             conf::find_pacemaker_word(item.name)->instead));
  return {};
}

static attribute_map matching_attributes(session& s, const attribute_order& o) {
  regex_t pattern;
  if (::regcomp(&pattern, o.pattern->c_str(), REG_EXTENDED | REG_NOSUB) != 0)
    throw command_error(usage, "'" + *o.pattern + "' is not a valid regular expression");
  std::unique_ptr<regex_t, void (*)(regex_t*)> cleanup(&pattern, ::regfree);
  auto all = all_attributes(s, o.item.node, o.item.lasts);
  std::erase_if(all, [&](auto& a) { return ::regexec(&pattern, a.first.c_str(), 0, nullptr, 0) != 0; });
  return all;
}

static std::vector<command::attribute_item> query_attributes(session& s, const attribute_order& o) {
  std::vector<command::attribute_item> found;
  const auto& item = o.item;
  if (o.pattern) {
    for (const auto& [name, value] : matching_attributes(s, o)) found.push_back({item.node, item.lasts, name, value});
    return found;
  }
  bool derived = is_derived_attribute(item.node, item.name);
  if (o.of_all && derived) {
    for (const auto& m : s.nodes().members)
      if (auto value = derived_value(s, {m.node, item.lasts, item.name}))
        found.push_back({m.node, item.lasts, item.name, value});
  } else if (o.of_all) {
    for (const auto& a : s.attributes())
      if (a.name == item.name && a.lasts == item.lasts) found.push_back(a);
  } else if (auto value = derived ? derived_value(s, item) : stored_value(s, item)) {
    found.push_back({item.node, item.lasts, item.name, value});
  } else if (o.otherwise) {
    found.push_back({item.node.empty() ? item.node : s.node_named(item.node.text), item.lasts, item.name, o.otherwise});
  }
  return found;
}

static void print_attributes(session& s, attribute_order o, pugi::xml_node xml) {
  auto found = query_attributes(s, o);
  // Agents ask for unset attributes all the time, and their error output is logged.
  if (found.empty() && s.called_by_agent() && !xml) return void(s.exit_status = no_such);
  if (found.empty()) throw command_error(no_such, "Error performing operation: No such device or address");
  for (const auto& item : found) {
    o.item = item;
    if (s.from.terminal) o.item.name = printable(item.name);
    s.out += text_of(o, s.from.terminal ? printable(*item.value) : *item.value);
    bool by_host = o.how == attribute_order::show::attrd;
    add_element(xml, "attribute",
                {{"name", item.name},
                 {"value", *item.value},
                 {by_host ? "host" : "scope", by_host ? item.node.text : scope_of(item)}});
  }
}

static void print_deleted(session& s, const attribute_order& o) {
  if (o.how != attribute_order::show::sentence) return;
  auto place = o.item.node.empty() ? "crm_config option: id=cib-bootstrap-options"
                                   : "nodes attribute: id=nodes-" + o.item.node.text;
  s.print(fmt::format("Deleted {0}-{1} name={1}", place, o.item.name));
}

static void change_derived(session& s, attribute_order o) {
  if (!o.instead)
    throw command_error(unimplemented,
                        o.item.name + " is read-only. To clear fail counts, run `crm_resource --cleanup`.");
  if (auto* fence = std::get_if<console::fence>(&*o.instead)) {
    fence->target = o.item.node;
    return s.submit(*fence);
  }
  auto& d = std::get<command::directive>(std::get<console::order>(*o.instead).what);
  d.subject = o.item.node.text;
  if (!d.lifted && o.item.lasts == command::lifetime::reboot)
    s.warn("Warning: in Troupe, " + o.item.name + " does not end with a reboot. Turn it off afterwards.");
  bool existed = s.node_directive(d.kind, d.subject) != nullptr;
  s.submit(*o.instead);
  if (existed && !o.item.value && o.item.lasts == command::lifetime::forever) print_deleted(s, o);
}

// Confirms the deletion, which costs two more requests.
static void delete_permanent(session& s, const attribute_order& o) {
  const auto& item = o.item;
  bool existed = stored_value(s, item).has_value();
  s.ask<console::noted>(console::note_attribute{item});
  if (!item.node.empty() && stored_value(s, item))
    throw command_error(
        error, fmt::format("{} is still set. Remove it from [node.{}] with `troupe edit`.", item.name, item.node.text));
  if (existed) print_deleted(s, o);
}

static void run_attribute_order(session& s, attribute_order o, pugi::xml_node xml) {
  if (o.wanted == attribute_order::what::nothing) return;
  auto& item = o.item;
  bool derived = is_derived_attribute(item.node, item.name);
  // Some agents name their node by `uname -n`. The daemon resolves the other names of ordinary attributes itself.
  if (!item.node.empty() && (derived || o.pattern || lower_case(item.node.text) == lower_case(s.from.host)))
    item.node = s.node_named(item.node.text);
  if (o.wanted == attribute_order::what::query) return print_attributes(s, std::move(o), xml);
  if (derived) return change_derived(s, std::move(o));
  if (o.adds) item.value = increased(stored_value(s, item), *o.adds);
  if (!item.value && item.lasts == command::lifetime::forever && !s.called_by_agent()) return delete_permanent(s, o);
  s.ask<console::noted>(console::note_attribute{item, o.delay});
}

call attribute_call(const result<attribute_order>& order) {
  if (!order) throw command_error(usage, order.error().text);
  return {[o = *order](session& s, pugi::xml_node xml) { run_attribute_order(s, o, xml); }, order->as_xml};
}

call crm_standby(const word_list& words, const surroundings& from) {
  options in({{'G', "query"},
              {0, "get-value"},
              {'v', "update", takes::value},
              {0, "attr-value", takes::value},
              {'D', "delete"},
              {0, "delete-attr"},
              {'N', "node", takes::value},
              {'U', "uname", takes::value},
              {'l', "lifetime", takes::value},
              {'q', "quiet"},
              {'Q', "quiet"}},
             words);
  bool has_lifetime = in.flag("lifetime");
  in.accept({"query", "get-value", "update", "attr-value", "delete", "delete-attr", "node", "uname", "quiet"});
  in.refuse_unread();
  word_list all{"--name", "standby", "--node", from.node};
  all.insert(all.end(), words.begin(), words.end());
  auto order = read_crm_attribute(all, from);
  if (!order || order->wanted != attribute_order::what::query || has_lifetime) return attribute_call(order);
  return {[o = *order](session& s, pugi::xml_node) mutable {
    bool on = s.node_directive(command::directive_kind::standby, s.node_named(o.item.node.text).text) != nullptr;
    o.item.lasts = on ? command::lifetime::forever : command::lifetime::reboot;
    s.out += text_of(o, on ? "on" : "off");
  }};
}

call crm_failcount(const word_list& words, const surroundings& from) {
  options in({{'G', "query"},
              {0, "get-value"},
              {'D', "delete"},
              {'r', "resource", takes::value},
              {'N', "node", takes::value},
              {'U', "node", takes::value},
              {'q', "quiet"},
              {'Q', "quiet"}},
             words);
  auto chosen = in.command({"query", "get-value", "delete"}).name;
  auto id = in.required("resource"), node = in.value("node").value_or(from.node);
  bool quiet = in.flag("quiet");
  in.refuse_unread();
  if (chosen.empty()) throw command_error(usage, "--query or --delete is required");
  if (chosen == "delete")
    return crm_resource({"--cleanup", "--resource", id, "--node", node, quiet ? "--quiet" : ""}, from);
  return {[=](session& s, pugi::xml_node) {
    s.focus_on(id);
    auto target = target_named(s, id);
    auto on = s.node_named(node);
    std::uint64_t count = 0;
    for (const auto& f : s.cluster().failures)
      if (f.node == on && std::ranges::count(target.members, f.resource, &config::resource::name) > 0) count += f.count;
    s.print(quiet ? std::to_string(count) : fmt::format("scope=status  name=fail-count-{} value={}", id, count));
  }};
}

} // namespace troupe::agent_commands
