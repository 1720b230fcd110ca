#include "actors/console/service/troubles.hpp"

#include "actors/consensus/messages.hpp"
#include "actors/console/inquiry/published_findings.hpp"
#include "actors/links/messages.hpp"
#include "actors/node/node_main.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

noted_troubles troubles_of(const node_name& self, const seen_troubles& now) {
  noted_troubles out;
  for (auto& [device, why] : now.devices.why)
    out[std::string(fence_trouble_attribute) + device.text] = shortened(why, max_noted);
  for (auto& [device, plugs] : now.devices.plugs)
    for (auto& [target, why] : plugs) out[cluster::fence_trouble_name({device, target})] = shortened(why, max_noted);
  auto publish = [&](finding_kind kind, const std::string& cause, const device_name& device = {}) {
    finding f{.kind = kind, .node = self, .device = device, .cause = shortened(cause, max_noted)};
    out[attribute_name_of(f)] = text_of(describe(f));
  };
  for (auto& [device, why] : now.devices.weaknesses) publish(finding_kind::fence_disk_failed, why, device);
  if (!now.history.empty()) publish(finding_kind::history_not_written, now.history);
  if (!now.no_commands.empty()) publish(finding_kind::agent_commands_missing, now.no_commands);
  auto cut_from = [&](std::string_view prefix, const node_name& other, const node_name& via) {
    out[std::string(prefix) + other.text] =
        text_of(describe({.kind = finding_kind::link_down, .node = self, .name = other.text, .nodes = {via}}));
  };
  if (!now.relay.empty()) cut_from(leader_link_attribute, now.leader, now.relay);
  for (auto& voter : now.unheard) cut_from(fellow_link_attribute, voter, now.leader);
  return out;
}

namespace {

constexpr duration patience_with_parts = std::chrono::seconds{2};

command::attribute_item item_of(const node_name& self, const std::string& name, std::optional<std::string> value) {
  return {self, command::lifetime::reboot, name, std::move(value)};
}

// Only what is news goes to the log; what was forgotten because this node was lost meanwhile is news again.
void note(troubles_actor* self, const caf::actor& attributes, const std::string& name,
          std::optional<std::string> value) {
  attributes::read_attribute asked{{self->state.self, command::lifetime::reboot, name}};
  self->request(attributes, patience_with_parts, asked)
      .then(
          [self, attributes, name, value](const attributes::attribute_read& now) {
            if (now.value == value) return;
            // Whether it has got into the log is seen at the next look.
            self->request(attributes, caf::infinite, attributes::note_attribute{item_of(self->state.self, name, value)})
                .then([](const attributes::attribute_noted&) {}, [](const caf::error&) {});
          },
          [](const caf::error&) {});
}

void tell(troubles_actor* self, const caf::actor& attributes, noted_troubles now) {
  for (auto& [name, warning] : self->state.warnings)
    if (warning.how != severity::remark) now[name] = text_of(warning);
  auto& noted = self->state.noted;
  for (auto& [name, why] : now) note(self, attributes, name, why);
  for (auto& name : std::exchange(noted, {}))
    if (!now.contains(name)) note(self, attributes, name, std::nullopt);
  for (auto& [name, why] : now) noted.insert(name);
}

void recall(troubles_actor* self, const attribute_list& all) {
  auto& state = self->state;
  for (auto& item : all.items)
    if (item.node == state.self && item.name.starts_with(trouble_attribute)) state.noted.insert(item.name);
  state.knows_earlier = true;
}

void look_at_fellows(troubles_actor* self, const node::node_parts& parts, seen_troubles seen,
                     std::vector<node_name> fellows) {
  self->request(parts.links, patience_with_parts, links::ask_links{})
      .then(
          [self, parts, seen = std::move(seen), fellows = std::move(fellows)](const links::links_status& s) mutable {
            for (auto& l : s.links)
              if (!l.datagrams && std::ranges::count(fellows, l.peer) > 0) seen.unheard.push_back(l.peer);
            tell(self, parts.attributes, troubles_of(self->state.self, seen));
          },
          [](const caf::error&) {});
}

void look_at_link(troubles_actor* self, const node::node_parts& parts, seen_troubles seen) {
  self->request(parts.replica, patience_with_parts, consensus::ask_status{})
      .then(
          [self, parts, seen = std::move(seen)](const consensus::replica_status& s) mutable {
            seen.leader = s.leader;
            seen.relay = s.relay;
            if (!s.fellows.empty()) return look_at_fellows(self, parts, std::move(seen), s.fellows);
            tell(self, parts.attributes, troubles_of(self->state.self, seen));
          },
          [](const caf::error&) {});
}

void look(troubles_actor* self, const node::node_parts& parts) {
  if (!parts.session || !parts.fencing || !parts.attributes) return; // nobody would take it in
  if (!self->state.knows_earlier) {
    self->request(parts.attributes, patience_with_parts, attributes::list_attributes{})
        .then([self, parts](const attribute_list& all) { recall(self, all), look(self, parts); },
              [](const caf::error&) {});
    return;
  }
  self->request(parts.fencing, patience_with_parts, fencing::ask_troubles{})
      .then(
          [self, parts](const fencing::device_troubles& devices) {
            self->state.failed_devices = devices.why;
            self->state.failed_plugs = devices.plugs;
            self->request(parts.history, patience_with_parts, history::ask_history_trouble{})
                .then(
                    [self, parts, devices](const history::history_trouble& history) {
                      look_at_link(self, parts, {devices, history.why, parts.agents.no_commands});
                    },
                    [](const caf::error&) {});
          },
          [](const caf::error&) {});
}

// Returns true if the warnings have changed.
bool update_warnings(troubles_state& state, const links::links_status& status) {
  auto current = path_warnings(state.self, status.problems);
  if (auto space = state.data_space()) current.merge(disk_warnings(state.self, *space, state.warnings));
  current.merge(pacemaker_warnings(state.self, state.pacemaker()));
  for (auto& [name, warning] : current)
    if (auto old = state.warnings.find(name); old == state.warnings.end() || old->second != warning)
      state.log->write(env::log_level::warning, "host", text_of(warning));
  for (auto& [name, warning] : state.warnings)
    if (!current.contains(name)) state.log->write(env::log_level::info, "host", "warning cleared: " + warning.what);
  return std::exchange(state.warnings, current) != current;
}

void check_devices(troubles_actor* self, const node::node_parts& parts) {
  if (!parts.session || !parts.fencing) return;
  self->request(parts.fencing, patience_with_parts, fencing::ask_troubles{})
      .then(
          [self, parts](const fencing::device_troubles& devices) {
            if (devices.why != self->state.failed_devices || devices.plugs != self->state.failed_plugs)
              look(self, parts);
          },
          [](const caf::error&) {});
}

void check_host(troubles_actor* self, const node::node_parts& parts, bool look_due) {
  self->request(parts.links, patience_with_parts, links::probe_paths{})
      .then(
          [self, parts, look_due](const links::links_status& status) {
            if (update_warnings(self->state, status) || look_due) return look(self, parts);
            check_devices(self, parts);
          },
          [](const caf::error&) {});
}

} // namespace

caf::behavior troubles(troubles_actor* self, const watching::directory_ptr& directory, node_name name, caf::actor root,
                       env::environment* env, env::disk_space_reader data_space, env::pacemaker_reader pacemaker) {
  self->publish(directory, "node/console/troubles", "troubles");
  self->state.self = std::move(name);
  self->state.root = std::move(root);
  self->state.log = &env->log;
  self->state.data_space = std::move(data_space);
  self->state.pacemaker = std::move(pacemaker);
  self->state.next_look = env::now_of(self) + look_at_troubles;
  self->state.alarm.set(self, env::now_of(self) + host_check_interval);
  return {[=](env::wake w) {
    auto& state = self->state;
    if (!state.alarm.rang(w)) return;
    auto now = env::now_of(self);
    state.alarm.set(self, now + host_check_interval);
    bool look_due = now >= state.next_look;
    if (look_due) state.next_look = now + look_at_troubles;
    self->request(state.root, patience_with_parts, node::ask_parts{})
        .then([self, look_due](const node::node_parts& parts) { check_host(self, parts, look_due); },
              [](const caf::error&) {});
  }};
}

} // namespace troupe::console
