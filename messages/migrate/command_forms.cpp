#include "messages/legacy/command_forms.hpp"

#include "messages/command/attribute_forms.hpp"
#include "messages/command/released_notes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>

namespace troupe::compat {

namespace form_detail {

constexpr std::array<std::string_view, 3> storage_steps{"ask", "in", "failed"};

template <class Key>
command::attributes single_attribute(const Key& record_key, std::optional<std::string> text) {
  auto key = attribute_key_of(record_key);
  return {{{key.node, key.lasts, key.name, std::move(text)}}};
}

std::optional<node_name> migration_target(const command::act& a) {
  if (a.action != config::action::stop) return std::nullopt;
  for (const auto& r : a.ifs)
    if (r.kind == command::relies_on::what::cell && r.resource == a.at.resource && r.node != a.at.node &&
        r.version == log_index{})
      return r.node;
  return std::nullopt;
}

std::optional<command::body> storage_report_in(const command::attribute_item& item) {
  std::istringstream in{item.value.value_or("")};
  std::string step;
  command::storage_report out{.node = item.node};
  if (item.node.empty() || !(in >> step >> out.session.value >> out.devices)) return std::nullopt;
  const auto* known = std::ranges::find(storage_steps, step);
  if (known == storage_steps.end()) return std::nullopt;
  out.step = static_cast<command::storage_step>(known - storage_steps.begin());
  std::getline(in >> std::ws, out.note);
  return out;
}

std::optional<command::body> command_in(const command::attribute_item& item, std::uint32_t level) {
  if (item.name == storage_attribute && has(level, feature::storage_fencing)) return storage_report_in(item);
  auto key = record_key_of({item.node, item.lasts, item.name});
  if (!key) return std::nullopt;
  if (const auto* ticket = std::get_if<cluster::ticket_key>(&*key); ticket != nullptr && item.value) {
    if (auto record = record_from(*ticket, *item.value)) return command::ticket_set{ticket->name, record->state};
  } else if (const auto* forked = std::get_if<cluster::fork_key>(&*key)) {
    if (!item.value) return command::fork_report{forked->node, std::nullopt};
    if (auto record = record_from(*forked, *item.value)) return command::fork_report{forked->node, record->journal};
  } else if (const auto* progress = std::get_if<cluster::alert_progress_key>(&*key)) {
    if (!item.value) return command::alert_progress{progress->alert, std::nullopt};
    if (auto record = record_from(*progress, *item.value)) return command::alert_progress{progress->alert, record};
  }
  return std::nullopt;
}

} // namespace form_detail

command::fence_failed stored_form(const command::late_power_off& c) {
  return {c.target, log_index{}, {}};
}

command::attributes stored_form(const command::storage_report& c) {
  auto text = fmt::format("{} {} {}{}{}", form_detail::storage_steps.at(static_cast<std::size_t>(c.step)),
                          c.session.value, c.devices, c.note.empty() ? "" : " ", c.note);
  return form_detail::single_attribute(cluster::storage_key{c.node}, std::move(text));
}

command::attributes stored_form(const command::ticket_set& c) {
  return form_detail::single_attribute(cluster::ticket_key{c.name}, attribute_text(cluster::ticket_record{c.state}));
}

command::attributes stored_form(const command::fork_report& c) {
  auto text = c.journal ? std::optional(attribute_text(cluster::fork_record{*c.journal})) : std::nullopt;
  return form_detail::single_attribute(cluster::fork_key{c.node}, std::move(text));
}

command::attributes stored_form(const command::alert_progress& c) {
  auto text = c.position ? std::optional(attribute_text(*c.position)) : std::nullopt;
  return form_detail::single_attribute(cluster::alert_progress_key{c.alert}, std::move(text));
}

std::vector<command::relies_on> stored_preconditions(const command::act& c) {
  auto ifs = c.ifs;
  if (c.migrate_to && !form_detail::migration_target(c))
    ifs.push_back({command::relies_on::what::cell, c.at.resource, 0, *c.migrate_to, log_index{}});
  return ifs;
}

std::string stored_note(const command::directive& c) {
  return c.ticket.empty() ? c.note : ticket_note(c.ticket);
}

command::provenance stored_provenance(const command::command& c) {
  auto from = c.from;
  const auto* d = std::get_if<command::directive>(&c.what);
  if (d != nullptr && d->boot && (from.causes.empty() || from.causes.front() != *d->boot)) from.causes = {*d->boot};
  return from;
}

command::command typed_command(command::command stored) {
  if (auto* act = std::get_if<command::act>(&stored.what)) {
    act->migrate_to = form_detail::migration_target(*act);
  } else if (auto* d = std::get_if<command::directive>(&stored.what)) {
    if (d->kind == command::directive_kind::fence && !d->lifted && !stored.from.causes.empty())
      d->boot = stored.from.causes.front();
    d->ticket = ticket_in_note(d->kind, d->note);
  } else if (const auto* failed = std::get_if<command::fence_failed>(&stored.what)) {
    if (failed->attempt == log_index{}) stored.what = command::late_power_off{failed->target};
  } else if (const auto* set = std::get_if<command::attributes>(&stored.what);
             set != nullptr && set->items.size() == 1) {
    if (auto typed = form_detail::command_in(set->items.front(), stored.from.level)) stored.what = std::move(*typed);
  }
  return stored;
}

} // namespace troupe::compat
