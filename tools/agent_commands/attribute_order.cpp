#include "tools/agent_commands/attribute_order.hpp"

#include "agents/metadata.hpp"
#include "conf/pacemaker_words.hpp"
#include "messages/promotion.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_commands/options.hpp"

#include <algorithm>
#include <charconv>

namespace troupe::agent_commands {

namespace {

using what = attribute_order::what;
using show = attribute_order::show;

// Without the number of its instance: scores are of a node.
std::string base_of(const std::string& resource) {
  return resource.substr(0, resource.find(':'));
}

constexpr char output_as = 1; // the option has no letter

// An option that picks an attribute which is not kept here is refused, not passed over.
const std::vector<option> crm_attribute_options{{'n', "name", takes::value},
                                                {'v', "update", takes::value},
                                                {'D', "delete"},
                                                {'G', "query"},
                                                {'N', "node", takes::value},
                                                {'U', "uname", takes::value},
                                                {'l', "lifetime", takes::value},
                                                {'t', "type", takes::value},
                                                {'s', "set-name", takes::value},
                                                {'i', "id", takes::value},
                                                {'d', "default", takes::value},
                                                {'q', "quiet"},
                                                {'Q', "quiet"},
                                                {'p', "promotion", takes::maybe},
                                                {'z', "utilization"},
                                                {'P', "pattern", takes::value},
                                                {'G', "get-value"},
                                                {'D', "delete-attr"},
                                                {'n', "attr-name", takes::value},
                                                {'v', "attr-value", takes::value},
                                                {'N', "node-uname", takes::value},
                                                {output_as, "output-as", takes::value},
                                                {'V', "verbose"},
                                                {'r', "resource", takes::value}};

const std::vector<option> crm_master_options{{'v', "update", takes::value},
                                             {'D', "delete"},
                                             {'G', "query"},
                                             {'G', "get-value"},
                                             {'N', "node", takes::value},
                                             {'U', "uname", takes::value},
                                             {'l', "lifetime", takes::value},
                                             {'q', "quiet"},
                                             {'Q', "quiet"},
                                             {'r', "resource", takes::value},
                                             {'i', "id", takes::value},
                                             {'V', "verbose"}};

const std::vector<option> attrd_updater_options{{'n', "name", takes::value},
                                                {'U', "update", takes::value},
                                                {'v', "update", takes::value},
                                                {'B', "update-both", takes::value},
                                                {'Y', "update-delay"},
                                                {'l', "lifetime", takes::value},
                                                {'Q', "query"},
                                                {'A', "all"},
                                                {'R', "refresh"},
                                                {output_as, "output-as", takes::value},
                                                {'D', "delete"},
                                                {'N', "node", takes::value},
                                                {'d', "delay", takes::value},
                                                {'S', "section", takes::value},
                                                {'s', "set", takes::value},
                                                {'p', "private"},
                                                {'q', "quiet"},
                                                {'V', "verbose"},
                                                {'W', "wait", takes::value}};

result<command::lifetime> lifetime_of(const std::string& word) {
  if (word == "reboot" || word == "status") return command::lifetime::reboot;
  if (word == "forever" || word == "nodes") return command::lifetime::forever;
  return failure("'" + word + "' is not a valid lifetime: use reboot or forever");
}

// The last of them counts, as each of them says what is wanted; a name alone is a question.
attribute_order::what wanted_by(const std::vector<given>& all, std::string_view updates, char removes, char queries) {
  auto wanted = has(all, 'Y') || has(all, 'R') ? what::nothing : what::query;
  for (auto& g : all) {
    if (g.letter == 0) continue;
    if (updates.find(g.letter) != std::string_view::npos)
      wanted = what::update;
    else if (g.letter == removes)
      wanted = what::remove;
    else if (g.letter == queries)
      wanted = what::query;
  }
  return wanted;
}

std::optional<std::string> first_of(const std::vector<given>& all, std::string_view letters) {
  for (auto letter : letters)
    if (auto value = last_of(all, letter)) return value;
  return {};
}

// Whose score: named, or that of the agent which calls.
result<std::string> promoted(const std::string& named, const surroundings& from) {
  auto resource = named.empty() ? from.resource : named;
  if (resource.empty()) return failure("a promotion score needs a resource: name one, or call this command from an agent");
  return promotion_attribute(resource_name{base_of(resource)});
}

// What an operator orders of a node with `troupe`, some agents order so. To take it away again is an order as well.
std::optional<console::request> ordered_of_node(const attribute_order& o, const surroundings& from) {
  using command::directive_kind;
  auto on = o.wanted == what::remove ? std::optional(false) : flag_of(o.item.value.value_or(""));
  auto name = o.item.name;
  if (!on || o.item.node.empty() != (name == "maintenance-mode")) return {};
  if (name == "terminate" && *on) return console::fence{.target = o.item.node};
  auto kind = name == "standby"       ? directive_kind::standby
              : name == "terminate"   ? directive_kind::fence
                                      : directive_kind::maintenance;
  auto note = from.resource.empty() ? std::string{} : "requested by the agent of " + base_of(from.resource);
  return console::order{command::directive{
      .kind = kind, .subject = o.item.node.text, .lifted = !*on, .note = *on ? std::move(note) : std::string{}}};
}

// What Pacemaker does something for would only be kept here, and whoever set it would believe it done. Asking is free.
// Empty: any other attribute, or one that is carried out.
std::string other_way(attribute_order& o, const surroundings& from) {
  using kind = conf::pacemaker_word::kind;
  bool sets = o.wanted == what::update || o.wanted == what::remove;
  auto* word = sets ? conf::find_pacemaker_word(o.item.name) : nullptr;
  if (!word || word->is == kind::key) return {};
  if (word->is == kind::node_attribute || o.item.name == "maintenance-mode") o.instead = ordered_of_node(o, from);
  if (o.instead) return {};
  std::string way(word->instead);
  constexpr std::string_view any = "NODE";
  if (!o.item.node.empty())
    for (auto at = way.find(any); at != std::string::npos; at = way.find(any, at + o.item.node.text.size()))
      way.replace(at, any.size(), o.item.node.text);
  return o.item.name +
         (word->carried_out ? " has no effect as an attribute in Troupe: " : " is not supported: ") + way;
}

std::int32_t number_in(std::string_view text) {
  std::int32_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

std::optional<std::int32_t> increase_in(std::string_view value) {
  constexpr std::string_view by = "value+=";
  if (value == "value++") return 1;
  return value.starts_with(by) ? std::optional(number_in(value.substr(by.size()))) : std::nullopt;
}

result<attribute_order> finished(attribute_order out, const std::vector<given>& all, std::string_view updates,
                                 const surroundings& from) {
  if (last_of(all, 'N') == "") return failure("--node needs a node name");
  auto format = last_of(all, output_as).value_or("text");
  if (format != "text" && format != "xml") return failure("unknown output format '" + format + "': use text or xml");
  out.as_xml = format == "xml";
  if (out.pattern && (out.wanted != what::query || !out.item.name.empty()))
    return failure("--pattern is supported only in a query without --name");
  if (out.item.name.empty() && !out.pattern && !has(all, 'R')) return failure("--name is required");
  if (out.item.name.size() > command::max_attribute_name) return failure("the name is too long");
  if (out.wanted == what::update) out.item.value = first_of(all, updates).value_or("");
  out.adds = increase_in(out.item.value.value_or(""));
  if (out.item.value && out.item.value->size() > command::max_attribute_value) return failure("the value is too long");
  if (auto way = other_way(out, from); !way.empty()) return failure(way);
  return out;
}

// The scores and the attributes of nodes; `usually`: how long they last where it is not said.
result<attribute_order> of_node(const std::vector<given>& all, std::string name, command::lifetime usually,
                                const surroundings& from) {
  attribute_order out;
  out.item.name = std::move(name);
  out.item.node = node_name{first_of(all, "NU").value_or(from.node)};
  out.item.lasts = usually;
  if (first_of(all, "NU") == "") return failure("--node needs a node name");
  if (auto said = last_of(all, 'l')) {
    auto read = lifetime_of(*said);
    if (!read) return std::unexpected(read.error());
    out.item.lasts = *read;
  }
  return out;
}

} // namespace

result<attribute_order> read_crm_attribute(const std::vector<std::string>& words, const surroundings& from) {
  auto all = read_arguments(crm_attribute_options, words);
  if (!all) return std::unexpected(all.error());
  if (has(*all, 'z')) return failure("agents cannot set utilization: set capacity in [node.NAME]");
  auto name = last_of(*all, 'n').value_or("");
  bool score = has(*all, 'p');
  if (score) {
    auto named = promoted(*last_of(*all, 'p'), from);
    if (!named) return std::unexpected(named.error());
    name = *named;
  }
  for (auto& g : *all) // in Pacemaker, --lifetime and --type are the same option
    if (g.letter == 'l' && !lifetime_of(g.value) && g.value != "crm_config")
      return std::unexpected(lifetime_of(g.value).error());
    else if (g.letter == 'l')
      g.letter = 't';
  auto type = last_of(*all, 't').value_or("");
  bool of_cluster = type == "crm_config" || (type.empty() && !score && !first_of(*all, "NU"));
  if (!type.empty() && !of_cluster && !lifetime_of(type))
    return failure("attributes of type '" + type + "' are not supported");
  auto usually = lifetime_of(type).value_or(score ? command::lifetime::reboot : command::lifetime::forever);
  auto out = of_node(*all, name, usually, from);
  if (!out) return out;
  if (of_cluster) out->item.node = {}, out->item.lasts = command::lifetime::forever;
  out->wanted = wanted_by(*all, "v", 'D', 'G');
  out->pattern = last_of(*all, 'P');
  if (!out->pattern && !score && !has(*all, 'n') && has(*all, 'G') && out->wanted == what::query) out->pattern = "";
  if (out->pattern && first_of(*all, "si")) return failure("--set-name and --id need --name: Troupe stores neither");
  out->otherwise = last_of(*all, 'd');
  out->how = has(*all, 'q') || has(*all, 'Q') ? show::value : show::sentence;
  return finished(std::move(*out), *all, "v", from);
}

result<attribute_order> read_crm_master(const std::vector<std::string>& words, const surroundings& from) {
  auto all = read_arguments(crm_master_options, words);
  if (!all) return std::unexpected(all.error());
  auto name = promoted(last_of(*all, 'r').value_or(""), from);
  if (!name) return std::unexpected(name.error());
  auto out = of_node(*all, *name, command::lifetime::forever, from);
  if (!out) return out;
  out->wanted = wanted_by(*all, "v", 'D', 'G');
  out->how = has(*all, 'q') || has(*all, 'Q') ? show::value : show::sentence;
  return finished(std::move(*out), *all, "v", from);
}

result<attribute_order> read_attrd_updater(const std::vector<std::string>& words, const surroundings& from) {
  auto all = read_arguments(attrd_updater_options, words);
  if (!all) return std::unexpected(all.error());
  attribute_order out;
  out.item = {node_name{last_of(*all, 'N').value_or(from.node)},
              command::lifetime::reboot,
              last_of(*all, 'n').value_or(""),
              {}};
  out.wanted = wanted_by(*all, "UvB", 'D', 'Q');
  out.how = show::attrd;
  out.of_all = has(*all, 'A');
  // As in Pacemaker, an invalid delay is ignored, and a private attribute is never delayed.
  if (auto delay = last_of(*all, 'd'); delay && !has(*all, 'p'))
    out.delay = agents::parse_time(lower_case(*delay)).value_or(duration{});
  return finished(std::move(out), *all, "UvB", from);
}

std::string increased(const std::optional<std::string>& value, std::int32_t by) {
  return std::to_string((score{number_in(value.value_or(""))} + score{by}).value());
}

std::string scope_of(const command::attribute_item& item) {
  return item.node.empty() ? "crm_config" : item.lasts == command::lifetime::reboot ? "status" : "nodes";
}

std::string text_of(const attribute_order& asked, const std::string& value) {
  auto& item = asked.item;
  switch (asked.how) {
  case show::value: return value + "\n";
  case show::attrd: return "name=\"" + item.name + "\" host=\"" + item.node.text + "\" value=\"" + value + "\"\n";
  case show::sentence: break;
  }
  return "scope=" + scope_of(item) + "  name=" + item.name + " value=" + value + "\n";
}

} // namespace troupe::agent_commands
