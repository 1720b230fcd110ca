// troupe attribute: what operators say of nodes, for locations and agents to go by.
#include "actors/fencing/slowest_off.hpp"
#include "conf/toml/units.hpp"
#include "messages/types/printable.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

namespace attribute_detail {

struct options : talk_options {
  std::vector<std::string> nodes;
  std::string what, name, value;
  bool until_reboot = false;
};

// The text of a success names no history entry.
int say_quietly(const options& o, const named_order& order, const console::ordered& answer) {
  if (o.json || answer.what.refused != refusal::none) return say_outcome(o, order.request, answer, order.done);
  report_warnings(answer.warnings);
  std::puts(order.done.c_str());
  return good;
}

int note(const options& o) {
  bool sets = o.what == "set";
  const auto& first = o.nodes.front();
  if (sets && o.value.empty())
    return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}),
                "set needs a value: troupe attribute set " + first + " " + o.name + " VALUE");
  if (!sets && !o.value.empty())
    return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}), "unset takes no value");
  if (sets && o.name == fencing::slowest_off_attribute) {
    auto time = conf::parse_duration(o.value);
    if (!time || *time > fencing::max_slowest_off || o.until_reboot)
      return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}),
                  o.name + " must be a duration of at most " + conf::text_of(fencing::max_slowest_off) +
                      ", with a unit and without --until-reboot. Example: troupe attribute set " + first + " " +
                      o.name + " 45s");
  }
  const auto now = sets ? " is " + o.value : std::string(" is unset; the configured value applies, if there is one");
  // Orders, as they are in the operator's name; what agents note is in that of their node.
  std::vector<named_order> orders;
  for (const auto& node : o.nodes) {
    command::attribute_item item{
        node_name{node}, o.until_reboot ? command::lifetime::reboot : command::lifetime::forever, o.name, {}};
    if (sets) item.value = o.value;
    orders.push_back({node, {command::attributes{{std::move(item)}}}, printable(o.name + " of " + node + now)});
  }
  return give_orders(o, orders, [&](const auto& order, const auto& answer) { return say_quietly(o, order, answer); });
}

} // namespace attribute_detail

void add_attribute(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "attribute", "Set or unset a node attribute",
                      "  troupe attribute set n1 site berlin\n"
                      "  troupe attribute unset n1 site\n\n"
                      "Location constraints and agents read node attributes. A value set here overrides\n"
                      "`attributes` in [node.NAME]. Run `troupe attributes` to list all values.");
  auto o = std::make_shared<attribute_detail::options>();
  sub.add_option("SET_UNSET", o->what, "set or unset")->required()->check(CLI::IsMember({"set", "unset"}));
  add_name_list(sub, "NODE", o->nodes, "The node")->required();
  sub.add_option("NAME", o->name, "The attribute")->required();
  sub.add_option("VALUE", o->value, "The new value");
  sub.add_flag("--until-reboot", o->until_reboot, "Keep the value only until the node restarts or is lost");
  add_request_options(sub, *o);
  sub.callback(
      [o, &chosen] { chosen = [o] { return with_settle(*o, {}, [&] { return attribute_detail::note(*o); }); }; });
}

} // namespace troupe::cli
