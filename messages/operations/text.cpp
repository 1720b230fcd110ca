#include "messages/operations/text.hpp"

#include "messages/console/console.hpp"
#include "messages/types/printable.hpp"

#include <array>

namespace troupe::operations {

namespace text_detail {

constexpr std::size_t max_explanation = 2048; // bytes

std::string shown(std::string_view text, std::size_t max) {
  return printable(text, {}, max);
}

console::event_data general_event(const record& r, entry_kind by) {
  using kind = console::event_kind;
  const auto said = describe(r);
  console::event_data entry{.node = said.node, .resource = said.resource, .name = std::string(kind_of(r.what))};
  if (by != entry_kind::requested) entry.request = r.id;
  if (r.result) {
    entry.kind = kind::operation_ended;
    entry.value = name_of(r.result->how);
    if (r.result->how != ending::succeeded) entry.cause = explained(r.what, r.result->why).text;
  } else if (by == entry_kind::requested) {
    entry.kind = kind::operation_requested;
    entry.cause = r.note;
  } else if (by == entry_kind::cancelled) {
    entry.kind = kind::operation_cancel_requested;
  } else {
    entry.kind = kind::operation_step;
    entry.value = said.step;
    entry.cause = said.step_text;
  }
  return entry;
}

} // namespace text_detail

description describe(const record& r) {
  return visit_kind(r, [](const auto& what, const auto& p) { return describe(what, p); });
}

description describe(const request& what) {
  return describe(record{.what = what, .step = first_step(what)});
}

std::string_view name_of(ending how) {
  constexpr std::array<std::string_view, 5> names{"succeeded", "refused", "failed", "timed-out", "cancelled"};
  return names.at(static_cast<std::size_t>(how));
}

cause limited(cause c) {
  c.name = console::cut(std::move(c.name), max_cause_name);
  c.detail = console::shortened(std::move(c.detail), max_cause_detail);
  if (c.nodes.size() > max_cause_subjects) c.nodes.resize(max_cause_subjects);
  if (c.resources.size() > max_cause_subjects) c.resources.resize(max_cause_subjects);
  return c;
}

explained_cause explained(const request& what, const cause& c) {
  auto text = std::visit([&](const auto& each) { return explain(each, c); }, what);
  return {limited(c), text_detail::shown(text.empty() ? cause_text(c) : text, text_detail::max_explanation)};
}

summary summary_of(const record& r, stamp now, stamp began) {
  using text_detail::shown;
  const auto said = describe(r);
  summary line{.id = r.id,
               .kind = std::string(kind_of(r.what)),
               .title = shown(said.title, console::max_shown),
               .node = said.node,
               .resource = said.resource,
               .name = shown(said.name, max_cause_name),
               .owner = shown(r.owner, max_owner),
               .note = shown(r.note, max_note),
               .began = began,
               .elapsed = span_within(r.began, r.result ? r.ended : now, {}, max_timeout),
               .step = std::string(said.step),
               .step_text = shown(said.step_text, console::max_shown),
               .admitted = r.admitted,
               .cancelling = !r.cancelled_by.empty() && !r.result};
  if (r.deadline) line.time_left = span_within(now, *r.deadline, {}, max_timeout);
  if (r.waits_for) line.why = explained(r.what, *r.waits_for);
  if (!r.result) return line;
  line.ended = r.result->how;
  line.needs_attention = r.result->needs_attention;
  if (!r.result->why.kind.empty()) line.why = explained(r.what, r.result->why);
  return line;
}

console::event_data event_of(const record& after, entry_kind by) {
  auto entry = text_detail::general_event(after, by);
  std::visit(
      [&](const auto& what) {
        if constexpr (requires { project_event(what, after, by, entry); }) project_event(what, after, by, entry);
      },
      after.what);
  return entry;
}

} // namespace troupe::operations
