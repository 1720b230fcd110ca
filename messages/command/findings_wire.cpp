#include "messages/command/findings_wire.hpp"

namespace troupe::findings_wire {

using finding_list = capnp::List<wire::command::Finding>;

template <class Name>
static void write_subjects(capnp::List<capnp::Text>::Builder w, const std::vector<Name>& names) {
  for (unsigned i = 0; i < w.size(); ++i) w.set(i, names[i].text);
}

template <class Name>
static std::vector<Name> read_subjects(capnp::List<capnp::Text>::Reader r) {
  bounded(r.size(), command::max_published_subjects, "subjects");
  std::vector<Name> names;
  for (auto each : r) names.push_back(name_from<Name>(each, "subject"));
  return names;
}

static void write_findings(finding_list::Builder list, const std::vector<command::published_finding>& findings) {
  for (unsigned i = 0; i < list.size(); ++i) {
    auto w = list[i];
    const auto& f = findings[i];
    w.setKind(f.kind);
    w.setNode(f.node.text);
    w.setResource(f.resource.text);
    w.setDevice(f.device.text);
    w.setName(f.name);
    w.setLevel(to_wire(f.level));
    write_subjects(w.initNodes(list_size(f.nodes)), f.nodes);
    write_subjects(w.initResources(list_size(f.resources)), f.resources);
    w.setMoreResources(f.more_resources);
    w.setCount(f.count);
    w.setVotesNeeded(f.votes_needed);
    w.setVotesTotal(f.votes_total);
    w.setAction(f.action);
    w.setResult(f.result);
    w.setCause(f.cause);
  }
}

static std::vector<command::published_finding> read_findings(finding_list::Reader list) {
  bounded(list.size(), command::max_published_findings, "findings");
  std::vector<command::published_finding> findings;
  for (auto r : list)
    findings.push_back({.kind = text_from(r.getKind(), config::max_name, "kind"),
                        .node = name_from<node_name>(r.getNode(), "node"),
                        .resource = name_from<resource_name>(r.getResource(), "resource"),
                        .device = name_from<device_name>(r.getDevice(), "device"),
                        .name = text_from(r.getName(), command::max_note, "name"),
                        .level = enum_from(r.getLevel(), command::finding_level::critical, "level"),
                        .nodes = read_subjects<node_name>(r.getNodes()),
                        .resources = read_subjects<resource_name>(r.getResources()),
                        .more_resources = r.getMoreResources(),
                        .count = r.getCount(),
                        .votes_needed = r.getVotesNeeded(),
                        .votes_total = r.getVotesTotal(),
                        .action = text_from(r.getAction(), config::max_name, "action"),
                        .result = text_from(r.getResult(), command::max_note, "result"),
                        .cause = text_from(r.getCause(), command::max_note, "cause")});
  return findings;
}

void write(wire::command::FindingsChanged::Builder w, const command::findings_changed& c) {
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setSource(to_wire(c.source));
  write_findings(w.initRaised(list_size(c.raised)), c.raised);
  write_findings(w.initCleared(list_size(c.cleared)), c.cleared);
}

command::findings_changed read(wire::command::FindingsChanged::Reader r) {
  return {name_from<node_name>(r.getNode(), "node"), session_id{r.getSession()},
          enum_from(r.getSource(), command::finding_source::cluster, "source"), read_findings(r.getRaised()),
          read_findings(r.getCleared())};
}

void write(wire::command::AttributeDelayed::Builder w, const command::attribute_delayed& c) {
  w.setNode(c.node.text);
  w.setName(c.name);
  if (!c.change) return;
  auto change = w.initChange();
  change.setDelay(static_cast<std::uint32_t>(c.change->delay.count()));
  change.setDeletes(!c.change->value);
  change.setValue(c.change->value.value_or(""));
}

command::attribute_delayed read(wire::command::AttributeDelayed::Reader r) {
  command::attribute_delayed c{name_from<node_name>(r.getNode(), "node"),
                               text_from(r.getName(), command::max_attribute_name, "attribute")};
  if (!r.hasChange()) return c;
  const auto change = r.getChange();
  c.change = {std::nullopt, std::chrono::milliseconds{change.getDelay()}};
  if (!change.getDeletes()) c.change->value = text_from(change.getValue(), command::max_attribute_value, "value");
  return c;
}

} // namespace troupe::findings_wire
