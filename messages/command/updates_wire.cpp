#include "messages/command/updates_wire.hpp"

namespace troupe::updates_wire {

// A record can be set as an attribute (attribute_forms.hpp), so its texts can be as long as a value.
constexpr std::size_t max_text = command::max_attribute_value;

void write(wire::command::StorageReport::Builder w, const command::storage_report& c) {
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setStep(to_wire(c.step));
  w.setDevices(c.devices);
  w.setNote(c.note);
}
command::storage_report read(wire::command::StorageReport::Reader r) {
  return {name_from<node_name>(r.getNode(), "node"), session_id{r.getSession()},
          enum_from(r.getStep(), command::storage_step::failed, "step"), text_from(r.getDevices(), max_text, "devices"),
          text_from(r.getNote(), max_text, "note")};
}

void write(wire::command::Evacuation::Builder w, const command::evacuation& c) {
  w.setNode(c.node.text);
  w.setFenced(c.fenced.value);
  w.setState(to_wire(c.state));
  w.setProblem(c.problem);
}
command::evacuation read(wire::command::Evacuation::Reader r) {
  return {name_from<node_name>(r.getNode(), "node"), log_index{r.getFenced()},
          enum_from(r.getState(), command::evacuation_state::cleared, "evacuation state"),
          text_from(r.getProblem(), command::max_note, "problem")};
}

void write(wire::command::PlugReport::Builder w, const command::plug_report& c) {
  w.setDevice(c.device.text);
  w.setTarget(c.target.text);
  w.setEvent(to_wire(c.event));
  w.setAbout(c.about.value);
  w.setIdentity(c.identity);
  w.setNote(c.note);
}
command::plug_report read(wire::command::PlugReport::Reader r) {
  return {name_from<device_name>(r.getDevice(), "device"),
          name_from<node_name>(r.getTarget(), "node"),
          enum_from(r.getEvent(), command::plug_event::no_off_sent, "plug event"),
          log_index{r.getAbout()},
          r.getIdentity(),
          text_from(r.getNote(), command::max_note, "note")};
}

void write(wire::state::Plug::Builder w, const cluster::plug_key& key, const cluster::plug_record& record) {
  w.setTarget(key.target.text);
  w.setDevice(key.device.text);
  if (record.distrust) {
    w.setDistrustedSince(record.distrust->since.value);
    w.setIdentity(record.distrust->identity);
    w.setSurvivedOff(record.distrust->survived_off);
    w.setVictimsUntil(record.distrust->victims_until.time_since_epoch().count());
    w.setWentDownWith(record.distrust->went_down_with.text);
    w.setLostBoot(record.distrust->lost_boot.value);
  }
  if (record.power_on) {
    w.setPowerOnSince(record.power_on->since.value);
    w.setExecutor(record.power_on->executor.text);
    w.setFailures(record.power_on->failures);
    w.setLastError(record.power_on->last_error);
  }
  w.setSeenOn(record.seen_on);
  w.setProven(record.proven);
}
cluster::plug_record read(wire::state::Plug::Reader r) {
  cluster::plug_record record;
  if (r.getDistrustedSince() != 0)
    record.distrust = cluster::plug_distrust{log_index{r.getDistrustedSince()},
                                             r.getIdentity(),
                                             r.getSurvivedOff(),
                                             stamp{stamp::duration{r.getVictimsUntil()}},
                                             name_from<node_name>(r.getWentDownWith(), "node"),
                                             log_index{r.getLostBoot()}};
  if (r.getPowerOnSince() != 0)
    record.power_on =
        cluster::pending_power_on{log_index{r.getPowerOnSince()}, name_from<node_name>(r.getExecutor(), "node"),
                                  r.getFailures(), text_from(r.getLastError(), command::max_note, "error")};
  record.seen_on = r.getSeenOn();
  record.proven = r.getProven();
  return record;
}

static void write(wire::command::TokenGrant::Builder w, const command::token_grant& grant) {
  w.setRole(to_wire(grant.role));
  w.setNode(grant.node.text);
  w.setMaxUses(grant.max_uses);
  if (grant.is_for_api()) w.setApi(grant.api);
}
static command::token_grant read(wire::command::TokenGrant::Reader r) {
  return {enum_from(r.getRole(), command::node_role::light, "role"), name_from<node_name>(r.getNode(), "node"),
          r.getMaxUses(), text_from(r.getApi(), config::max_name, "token name")};
}

void write(wire::command::TokenCreated::Builder w, const command::token_created& c) {
  set_bytes(w.initKey(32), c.key.bytes);
  write(w.initGrant(), c.grant);
  w.setLifetime(c.lifetime.count());
}
command::token_created read(wire::command::TokenCreated::Reader r) {
  return {public_key{bytes_from<32>(r.getKey(), "key")}, read(r.getGrant()),
          std::chrono::milliseconds{r.getLifetime()}};
}

void write(wire::state::Token::Builder w, const cluster::token_record& record) {
  set_bytes(w.initKey(32), record.key.bytes);
  write(w.initGrant(), record.grant);
  w.setExpires(to_wire(record.expires));
  w.setCreatedBy(record.created_by);
  w.setUses(record.uses);
  w.setRevoked(record.revoked);
}
cluster::token_record read(wire::state::Token::Reader r) {
  return {public_key{bytes_from<32>(r.getKey(), "key")}, read(r.getGrant()), stamp_from(r.getExpires()),
          text_from(r.getCreatedBy(), max_text, "user"), r.getUses(),        r.getRevoked()};
}

void write(wire::command::Ticket::Builder w, const command::ticket_set& c) {
  w.setName(c.name);
  w.setState(to_wire(c.state));
}
command::ticket_set read(wire::command::Ticket::Reader r) {
  return {text_from(r.getName(), command::max_attribute_name, "ticket"),
          enum_from(r.getState(), command::ticket_state::granted, "ticket state")};
}

void write(wire::command::ForkReport::Builder w, const command::fork_report& c) {
  w.setNode(c.node.text);
  w.setCleared(!c.journal);
  if (c.journal) w.setJournal(c.journal->value);
}
command::fork_report read(wire::command::ForkReport::Reader r) {
  command::fork_report c{name_from<node_name>(r.getNode(), "node")};
  if (!r.getCleared()) c.journal = journal_id{r.getJournal()};
  return c;
}

static void write(wire::command::EventPosition::Builder w, const command::event_position& position) {
  w.setAt(position.at.value);
  w.setPart(position.part);
}
static void write(capnp::List<wire::command::EventPosition>::Builder w,
                  const std::vector<command::event_position>& all) {
  for (unsigned i = 0; i < w.size(); ++i) write(w[i], all[i]);
}
static command::event_position read(wire::command::EventPosition::Reader r) {
  return {log_index{r.getAt()}, r.getPart()};
}
static std::vector<command::event_position> read(capnp::List<wire::command::EventPosition>::Reader r) {
  bounded(r.size(), command::max_sent_exceptions, "events");
  std::vector<command::event_position> out;
  for (auto each : r) out.push_back(read(each));
  return out;
}

void write(wire::command::AlertProgress::Builder w, const command::alert_progress& c) {
  w.setAlert(c.alert);
  if (!c.position) return;
  auto position = w.initPosition();
  position.setAll(c.position->all.value);
  position.setWaits(c.position->waits);
  auto ahead = position.initAhead(list_size(c.position->ahead));
  unsigned i = 0;
  for (const auto& [recipient, at] : c.position->ahead) {
    ahead[i].setRecipient(recipient);
    ahead[i++].setAt(at.value);
  }
  if (c.position->sent.empty()) return;
  auto sent = position.initSent(list_size(c.position->sent));
  i = 0;
  for (const auto& [recipient, events] : c.position->sent) {
    sent[i].setRecipient(recipient);
    write(sent[i].initUpTo(), events.up_to);
    write(sent[i].initUnsent(list_size(events.unsent)), events.unsent);
    write(sent[i++].initHeld(list_size(events.held)), events.held);
  }
}
command::alert_progress read(wire::command::AlertProgress::Reader r) {
  command::alert_progress c{text_from(r.getAlert(), command::max_attribute_name, "alert")};
  if (!r.hasPosition()) return c;
  auto position = r.getPosition();
  c.position = {log_index{position.getAll()}, position.getWaits(), {}};
  bounded(position.getAhead().size(), max_text, "recipients");
  for (auto each : position.getAhead())
    c.position->ahead[text_from(each.getRecipient(), max_text, "recipient")] = log_index{each.getAt()};
  bounded(position.getSent().size(), max_text, "recipients");
  for (auto each : position.getSent())
    c.position->sent[text_from(each.getRecipient(), max_text, "recipient")] = {
        read(each.getUpTo()), read(each.getUnsent()), read(each.getHeld())};
  return c;
}

void write(wire::state::StorageAccess::Builder w, const node_name& node, const cluster::storage_record& record) {
  w.setNode(node.text);
  set_bytes(w.initBoot(16), record.boot.bytes);
  w.setAccess(to_wire(record.status.is));
  w.setDevices(record.status.devices);
  w.setAttempt(record.status.attempt.value);
  w.setNote(record.status.note);
}
cluster::storage_record read(wire::state::StorageAccess::Reader r) {
  return {boot_id{bytes_from<16>(r.getBoot(), "boot")},
          {enum_from(r.getAccess(), cluster::access::out, "storage access"),
           text_from(r.getDevices(), max_text, "devices"), log_index{r.getAttempt()},
           text_from(r.getNote(), max_text, "note")}};
}

void write(wire::state::Recovery::Builder w, const cluster::recovery_record& record) {
  w.setAt(to_wire(record.at));
  w.setUser(record.user);
  w.setNode(record.node.text);
  auto gone = w.initGone(list_size(record.gone));
  for (unsigned i = 0; i < gone.size(); ++i) {
    gone[i].setNode(record.gone[i].node.text);
    gone[i].setReason(record.gone[i].why);
  }
  w.setSummary(record.summary);
}
cluster::recovery_record read(wire::state::Recovery::Reader r) {
  cluster::recovery_record record{stamp_from(r.getAt()), text_from(r.getUser(), max_text, "user"),
                                  name_from<node_name>(r.getNode(), "node")};
  bounded(r.getGone().size(), config::max_nodes, "nodes");
  for (auto each : r.getGone())
    record.gone.push_back(
        {name_from<node_name>(each.getNode(), "node"), text_from(each.getReason(), max_text, "reason")});
  record.summary = text_from(r.getSummary(), max_text, "summary");
  return record;
}

} // namespace troupe::updates_wire
