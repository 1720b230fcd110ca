#include "messages/command/directive_owners.hpp"
#include "messages/command/record_codec.hpp"
#include "messages/command/record_wire.hpp"
#include "messages/embedded/wire.hpp"
#include "messages/operations/wire.hpp"
#include "messages/wire_format.hpp"

namespace troupe::cluster::canonical {

using wire_entry = wire::state::Entry;
using wire_snapshot = wire::state::Snapshot;

namespace {

static_assert(wire::state::MAX_VOTERS == max_voters);
static_assert(wire::state::MAX_LOSSES == config::max_nodes * 16);
static_assert(wire::state::LAST_CHECK_AFTER == std::to_underlying(command::check_after::discovery));
static_assert(wire::state::LAST_ATTEMPT_END == std::to_underlying(attempt::end::executor_lost));
static_assert(wire::state::LAST_REFUSAL == std::to_underlying(last_refusal));
static_assert(wire::state::LAST_ACCESS == std::to_underlying(access::out));

node_name node_from(capnp::Text::Reader text) {
  return name_from<node_name>(text, "node");
}
resource_name resource_from(capnp::Text::Reader text) {
  return name_from<resource_name>(text, "resource");
}

configuration configuration_from(wire::state::Configuration::Reader r, config::cluster_reader read_cluster) {
  using entry = binding::map_entry<resource_name, standing>;
  configuration c{read_cluster(r.getValue()), {}};
  for (const auto& [name, each] : binding::read_each<entry>(r.getResources(), config::max_resources, "resources"))
    c.resources[name] = each;
  return c;
}

presence presence_from(wire::state::Member::Reader r) {
  auto since = stamp_from(r.getSince());
  auto evidence = text_from(r.getEvidence(), command::max_note, "evidence");
  switch (r.getPresence()) {
  case 0: return never_seen{};
  case 1: return joined{};
  case 2: return detached{stamp_from(r.getDetachedUntil())};
  case 3: return under_suspicion{since, evidence};
  case 4: return lost{since, evidence, r.getBraked()};
  case 5: return down{since};
  case 6: return left{since};
  default: throw malformed{"unknown presence"};
  }
}

member member_from(wire::state::Member::Reader r) {
  member m;
  m.configured = r.getConfigured();
  m.machine = machine_id{bytes_from<16>(r.getMachine(), "machine")};
  m.boot_mark = boot_id{bytes_from<16>(r.getBootMark(), "boot")};
  m.boot = log_index{r.getBoot()};
  m.session = session_id{r.getSession()};
  m.here = presence_from(r);
  if (r.getHasDead()) m.dead_up_to = log_index{r.getDeadUpTo()};
  bounded(r.getDeadMarks().size(), max_dead_boots, "dead boots");
  for (auto mark : r.getDeadMarks()) m.dead_marks.push_back(boot_id{bytes_from<16>(mark, "boot")});
  m.reports = r.getReports();
  m.acts_from = stamp_from(r.getActsFrom());
  m.max_level = r.getMaxLevel();
  m.host = binding::read<command::host_status>(r.getHost());
  return m;
}

std::optional<check_wait> check_wait_from(wire::state::Holder::Reader r) {
  if (!r.hasUnready()) return std::nullopt;
  return binding::read<check_wait>(r.getUnready());
}

phase phase_from(wire::state::Holder::Reader r) {
  switch (r.getPhase()) {
  case 0: return starting{r.getArriving()};
  case 1: return running{r.getHealthy(), r.getExitCode(), r.getToDemote(), check_wait_from(r)};
  case 2: return failed{r.getExitCode(), r.getDemoteFailed()};
  case 3:
    return stop_failed{r.getExitCode(), r.getStuck(), enum_from(r.getOnFail(), config::last_consequence, "consequence"),
                       r.getStopRetries()};
  case 4: return unknown{};
  default: throw malformed{"unknown phase"};
  }
}

holder holder_from(wire::state::Holder::Reader r) {
  holder h;
  h.now = phase_from(r);
  h.role = enum_from(r.getRole(), config::role::promoted, "role");
  if (r.getOpenAct() != 0)
    h.open = open_act{log_index{r.getOpenAct()}, enum_from(r.getOpenAction(), config::action::demote, "action"),
                      r.getWithdrawn(), stamp_from(r.getOpenSince())};
  if (h.open) h.open->debug = enum_from(r.getOpenDebug(), command::debug_mode::trace, "debug mode");
  h.definition = log_index{r.getDefinition()};
  h.found = r.getFound();
  h.doubtful = r.getDoubtful();
  h.debug = r.getDebug();
  if (r.hasRetired()) h.retired = binding::read<retired_settings>(r.getRetired());
  return h;
}

plug_record plug_from(wire::state::Plug::Reader r) {
  plug_record record;
  if (r.getDistrustedSince() != 0)
    record.distrust = plug_distrust{log_index{r.getDistrustedSince()},
                                    r.getIdentity(),
                                    r.getSurvivedOff(),
                                    stamp{stamp::duration{r.getVictimsUntil()}},
                                    node_from(r.getWentDownWith()),
                                    log_index{r.getLostBoot()}};
  if (r.getPowerOnSince() != 0)
    record.power_on = pending_power_on{log_index{r.getPowerOnSince()}, node_from(r.getExecutor()), r.getFailures(),
                                       text_from(r.getLastError(), command::max_note, "error")};
  record.seen_on = r.getSeenOn();
  record.proven = r.getProven();
  return record;
}

directive claim_from(wire::state::StoredDirective::Reader r) {
  directive d{enum_from(r.getRole(), config::role::promoted, "role"), node_from(r.getTo()),
              text_from(r.getOwner(), command::max_note, "owner"), text_from(r.getNote(), command::max_note, "note"),
              std::nullopt};
  d.ticket = text_from(r.getTicket(), command::max_note, "ticket");
  if (r.hasRestart()) d.restart = binding::read<command::restart_progress>(r.getRestart());
  if (r.hasRolling()) d.rolling = binding::read<command::rolling_progress>(r.getRolling());
  if (r.getHasExpiry()) d.expires = stamp_from(r.getExpires());
  if (r.getIsTest()) d.test_from = stamp_from(r.getTestFrom());
  if (r.hasOrigin())
    d.origin = binding::read<command::directive_origin>(r.getOrigin());
  else
    d.origin = command::implied_origin(enum_from(r.getKind(), command::last_directive, "directive"),
                                       text_from(r.getSubject(), config::max_name, "subject"), d);
  return d;
}

directive stored_directive_from(wire::state::StoredDirective::Reader r) {
  auto d = claim_from(r);
  bounded(r.getOtherClaims().size(), command::max_claims, "claims");
  for (auto other : r.getOtherClaims()) d.other_claims.push_back(claim_from(other));
  return d;
}

kept_version kept_version_from(wire::state::KeptVersion::Reader r, config::cluster_reader read_cluster) {
  kept_version v;
  if (r.hasWhat()) v.what = std::make_shared<const config::cluster>(read_cluster(r.getWhat()));
  if (r.getHasAt()) v.at = stamp_from(r.getAt());
  v.node = node_from(r.getNode());
  v.user = text_from(r.getUser(), command::max_note, "user");
  v.note = text_from(r.getNote(), command::max_note, "note");
  v.removed_requests = binding::read<command::restored_state>(r.getRemovedRequests()).directives;
  return v;
}

failures failures_from(wire::state::Failures::Reader r) {
  if (r.getBygone() > r.getCount()) throw malformed{"the count of earlier failures exceeds the fail count"};
  bounded(std::max(r.getFailedStarts(), r.getFailedPromotes()), max_in_a_row, "consecutive failures");
  failures f{r.getCount(), stamp_from(r.getLast()), r.getExitCode(), text_from(r.getNote(), command::max_note, "note")};
  f.failed_starts = r.getFailedStarts();
  f.failed_promotes = r.getFailedPromotes();
  f.bygone = r.getBygone();
  if (r.getWasFenced()) f.died_with_it = std::chrono::floor<std::chrono::seconds>(stamp_from(r.getFencedAt()));
  f.operation = enum_from(r.getOperation(), failed_operation::reload, "operation");
  f.output = text_from(r.getOutput(), command::max_agent_output, "agent output");
  f.unrecovered = r.getUnrecovered();
  f.lost_starts = r.getLostStarts();
  f.shared_loss = r.getSharedLoss();
  return f;
}

kept_news news_from(wire::state::News::Reader r) {
  auto* bytes = reinterpret_cast<const std::byte*>(r.getWhat().begin());
  kept_news n{enum_from(r.getKind(), config::alert_event::attribute, "event"),
              {bytes, bytes + r.getWhat().size()},
              {},
              r.getAfterGap()};
  n.rests = r.getRests();
  const auto effects = std::as_bytes(std::span(r.getEffects().begin(), r.getEffects().size()));
  n.effects.assign(effects.begin(), effects.end());
  bounded(r.getActions().size(), command::max_report_items, "actions");
  for (auto a : r.getActions()) n.actions.push_back(enum_from(a, config::action::demote, "action"));
  return n;
}

// Passes on a record whose struct begins with the fields of its key.
template <class Key, class Reader>
void put_bound(Reader from, const record_sink& sink) {
  const auto [key, record] = binding::read<std::tuple<Key, record_of_t<Key>>>(from);
  sink(std::pair{&key, &record});
}

} // namespace

void read_record(wire_entry::Reader e, config::cluster_reader read_cluster, const record_sink& sink) {
  auto put = [&](const auto& key, const auto& record) { sink(std::pair{&key, &record}); };
  switch (e.which()) {
  case wire_entry::INVENTORY: return put_bound<inventory_key>(e.getInventory(), sink);
  case wire_entry::ASSIGNMENT: return put_bound<assignment_key>(e.getAssignment(), sink);
  case wire_entry::DOUBLE_RUN: return put_bound<double_run_key>(e.getDoubleRun(), sink);
  case wire_entry::ATTEMPT: return put_bound<attempt_key>(e.getAttempt(), sink);
  case wire_entry::ANSWER: return put_bound<client_key>(e.getAnswer(), sink);
  case wire_entry::ATTRIBUTE: return put_bound<attribute_key>(e.getAttribute(), sink);
  case wire_entry::NOTICES: return put_bound<notices_key>(e.getNotices(), sink);
  case wire_entry::LEASE: return put_bound<lease_key>(e.getLease(), sink);
  case wire_entry::SUCCESSION: return put_bound<succession_key>(e.getSuccession(), sink);
  case wire_entry::UNTOLD: return put_bound<untold_key>(e.getUntold(), sink);
  case wire_entry::STORAGE: return put_bound<storage_key>(e.getStorage(), sink);
  case wire_entry::TICKET: return put_bound<ticket_key>(e.getTicket(), sink);
  case wire_entry::FORK: return put_bound<fork_key>(e.getFork(), sink);
  case wire_entry::CHARTER: return put(charter_key{}, binding::read<charter>(e.getCharter()));
  case wire_entry::CALENDARS: return put(calendars_key{}, binding::read<calendars>(e.getCalendars()));
  case wire_entry::CLEANUP: return put(cleanup_key{}, binding::read<last_cleanup>(e.getCleanup()));
  case wire_entry::RECOVERY: return put(recovery_key{}, binding::read<recovery_record>(e.getRecovery()));
  case wire_entry::CONFIGURATION:
    return put(configuration_key{}, configuration_from(e.getConfiguration(), read_cluster));
  case wire_entry::DEFINITION: {
    auto d = e.getDefinition();
    return put(definition_key{resource_from(d.getResource()), log_index{d.getDefinedAt()}},
               config::resource_from(d.getValue()));
  }
  case wire_entry::MEMBER: return put(member_key{node_from(e.getMember().getNode())}, member_from(e.getMember()));
  case wire_entry::HOLDER: {
    auto h = e.getHolder();
    return put(
        holder_key{resource_from(h.getResource()), h.getOrdinal(), node_from(h.getNode()), log_index{h.getBoot()}},
        holder_from(h));
  }
  case wire_entry::FAILURES: {
    auto f = e.getFailures();
    return put(failure_key{resource_from(f.getResource()), node_from(f.getNode())}, failures_from(f));
  }
  case wire_entry::TOKEN: {
    auto record = binding::read<token_record>(e.getToken());
    return put(token_key{command::id_of_token(record.key)}, record);
  }
  case wire_entry::PLUG:
    return put(plug_key{node_from(e.getPlug().getTarget()), name_from<device_name>(e.getPlug().getDevice(), "device")},
               plug_from(e.getPlug()));
  case wire_entry::ADDRESS_LEASE: {
    auto record = embedded::from_data<address::lease_record>(e.getAddressLease().getValue());
    if (record.terms.empty()) throw malformed{"an address lease has no terms"};
    return put(address_lease_key{node_from(e.getAddressLease().getNode())}, record);
  }
  case wire_entry::TRACKING:
    return put(tracking_key{node_from(e.getTracking().getNode())},
               embedded::from_data<address::tracking_results>(e.getTracking().getValue()));
  case wire_entry::OUTAGE: {
    auto record = embedded::from_data<outages::record>(e.getOutage());
    return put(outage_key{record.id}, record);
  }
  case wire_entry::AVAILABILITY: {
    auto record = embedded::from_data<outages::availability>(e.getAvailability());
    return put(availability_key{record.resource}, record);
  }
  case wire_entry::ABSENCE: {
    auto record = embedded::from_data<outages::absence>(e.getAbsence());
    return put(absence_key{record.node}, record);
  }
  case wire_entry::QUORUM_GAP: {
    auto record = embedded::from_data<outages::quorum_gap>(e.getQuorumGap());
    return put(quorum_gap_key{record.entry}, record);
  }
  case wire_entry::STEADY_CLOCK:
    return put(steady_clock_key{}, embedded::from_data<outages::steady_clock>(e.getSteadyClock()));
  case wire_entry::AVAILABILITY_LOG: {
    auto record = embedded::from_data<outages::availability_log>(e.getAvailabilityLog());
    return put(availability_log_key{record.subject}, record);
  }
  case wire_entry::INCIDENT: return put(incident_key{}, binding::read<incident>(e.getIncident()));
  case wire_entry::SYNC_SET: {
    auto record = embedded::from_data<replication::sync_set>(e.getSyncSet());
    return put(sync_set_key{record.resource}, record);
  }
  case wire_entry::REPLICA_SCORES: {
    auto record = embedded::from_data<replication::replica_scores>(e.getReplicaScores());
    return put(replica_scores_key{record.resource}, record);
  }
  case wire_entry::FORMER_FINDINGS: {
    auto found = binding::read<command::findings_changed>(e.getFormerFindings().getFindings());
    return put(former_findings_key{found.node, found.source},
               former_findings{found.raised, stamp_from(e.getFormerFindings().getDue())});
  }
  case wire_entry::OPERATION: {
    auto record = operations::from_data<operations::record>(e.getOperation());
    if (record.step.index() != record.what.index()) throw malformed{"an operation has the step of another kind"};
    return put(operation_key{record.id}, record);
  }
  case wire_entry::EVACUATION: {
    auto record = binding::read<command::evacuation>(e.getEvacuation());
    return put(evacuation_key{record.node}, record);
  }
  case wire_entry::ALERT_PROGRESS: {
    auto progress = binding::read<command::alert_progress>(e.getAlertProgress());
    if (!progress.position) throw malformed{"the progress of an alert has no position"};
    return put(alert_progress_key{progress.alert}, *progress.position);
  }
  case wire_entry::CLOCK_HISTORY:
    return put(clock_history_key{},
               clock_history{binding::read_each<clock_period>(e.getClockHistory(), max_clock_periods, "periods")});
  case wire_entry::DIRECTIVE: {
    auto d = e.getDirective();
    return put(directive_key{enum_from(d.getKind(), command::last_directive, "directive"),
                             text_from(d.getSubject(), config::max_name, "subject"), node_from(d.getNode())},
               stored_directive_from(d));
  }
  case wire_entry::FINDINGS: {
    auto c = binding::read<command::findings_changed>(e.getFindings());
    return put(findings_key{c.node, c.source}, findings_record{std::move(c.raised)});
  }
  case wire_entry::DELAYED: {
    auto c = command::delayed_from(e.getDelayed());
    return put(delayed_key{c.node, c.name}, c.change.value_or(command::delayed_value{}));
  }
  case wire_entry::KEPT_VERSION: {
    auto v = e.getKeptVersion();
    return put(kept_version_key{log_index{v.getVersion()}}, kept_version_from(v, read_cluster));
  }
  case wire_entry::NEWS: return put(news_key{log_index{e.getNews().getAt()}}, news_from(e.getNews()));
  }
  throw malformed{"unknown record; the snapshot is of a newer level"};
}

result<snapshot_header> decode_entries(byte_view bytes, const entry_sink& sink) {
  return decode_canonical<wire_snapshot>(bytes, {.max_bytes = max_snapshot}, [&](wire_snapshot::Reader r) {
    snapshot_header header{log_index{r.getIndex()}, stamp_from(r.getNow()), bytes_from<32>(r.getDigest(), "digest")};
    for (auto e : r.getEntries())
      read_record(e, config::cluster_from, [&](const record_view& record) {
        sink({record, log_index{e.getVersion()}, enum_from(e.getWhy(), reason::formation, "reason"),
              log_index{e.getCause()}});
      });
    return header;
  });
}

} // namespace troupe::cluster::canonical
