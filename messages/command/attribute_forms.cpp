#include "messages/command/attribute_forms.hpp"

#include "messages/types/bytes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <sstream>

namespace troupe::attribute_forms {

namespace attribute_detail {

constexpr std::string_view ticket_prefix = "ticket:";
constexpr std::string_view fork_text =
    "Split brain: a forked log was set aside. Check the data of the resources. Journal: ";
constexpr std::array<std::string_view, 9> access_names{"needless", "unasked", "asked",   "early", "again",
                                                       "failed",   "in",      "doubted", "out"};
constexpr std::array<std::string_view, 3> storage_steps{"ask", "in", "failed"};

cluster::attribute_key permanent(const node_name& node, std::string_view name) {
  return {node, command::lifetime::forever, std::string(name)};
}

std::uint64_t number(std::string_view text, int base) {
  std::uint64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value, base);
  return value;
}

// These parsers accept any text. record_from() rejects a result that does not reproduce it.

void parse(const std::string& text, cluster::storage_record& out) {
  std::istringstream in{text};
  std::string boot, stage;
  in >> boot >> stage >> out.status.devices >> out.status.attempt.value;
  std::getline(in >> std::ws, out.status.note);
  for (std::size_t i = 0; i < out.boot.bytes.size() && 2 * i < boot.size(); ++i)
    out.boot.bytes[i] = static_cast<std::byte>(number(boot.substr(2 * i, 2), 16));
  if (const auto* known = std::ranges::find(access_names, stage); known != access_names.end())
    out.status.is = static_cast<cluster::access>(known - access_names.begin());
}

void parse(const std::string& text, cluster::ticket_record& out) {
  for (auto state : {command::ticket_state::revoked, command::ticket_state::standby, command::ticket_state::granted})
    if (text == command::name_of(state)) out.state = state;
}

void parse(const std::string& text, cluster::fork_record& out) {
  if (text.starts_with(fork_text)) out.journal.value = number(text.substr(fork_text.size()), 16);
}

void parse(const std::string& text, command::alert_position& out) {
  out.all = leading_index(text);
  std::istringstream in{text};
  for (std::string word; in >> word;) {
    out.waits = out.waits || word == "waits";
    if (auto colon = word.find(':'); colon != std::string::npos)
      out.ahead.emplace(word.substr(0, colon), leading_index(word.substr(colon + 1)));
  }
}

void parse(const std::string& text, cluster::last_cleanup& out) {
  out.at = leading_index(text);
  if (auto gap = text.find(' '); gap != std::string::npos) out.resource.text = text.substr(gap + 1, config::max_name);
}

void parse(const std::string& text, cluster::recovery_record& out) {
  out.summary = text;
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

} // namespace attribute_detail

cluster::attribute_key attribute_key_of(const cluster::storage_key& key) {
  return attribute_detail::permanent(key.node, storage_attribute);
}
cluster::attribute_key attribute_key_of(const cluster::ticket_key& key) {
  return attribute_detail::permanent({}, std::string(attribute_detail::ticket_prefix) + key.name);
}
cluster::attribute_key attribute_key_of(const cluster::fork_key& key) {
  return attribute_detail::permanent(key.node, "trouble/fork");
}
cluster::attribute_key attribute_key_of(const cluster::alert_progress_key& key) {
  return attribute_detail::permanent({}, std::string(alert_progress_prefix) + key.alert);
}
cluster::attribute_key attribute_key_of(const cluster::cleanup_key&) {
  return attribute_detail::permanent({}, cleanup_attribute);
}
cluster::attribute_key attribute_key_of(const cluster::recovery_key&) {
  return attribute_detail::permanent({}, "troupe-recovered");
}

std::optional<attribute_record_key> record_key_of(const cluster::attribute_key& key) {
  std::optional<attribute_record_key> found;
  auto consider = [&](const auto& candidate) {
    if (attribute_key_of(candidate) == key) found = candidate;
  };
  auto name_after = [&](std::string_view prefix) { return key.name.substr(std::min(prefix.size(), key.name.size())); };
  if (key.node.empty()) {
    consider(cluster::ticket_key{name_after(attribute_detail::ticket_prefix)});
    consider(cluster::alert_progress_key{name_after(alert_progress_prefix)});
    consider(cluster::cleanup_key{});
    consider(cluster::recovery_key{});
  } else {
    consider(cluster::storage_key{key.node});
    consider(cluster::fork_key{key.node});
  }
  return found;
}

std::string attribute_text(const cluster::storage_record& record) {
  const auto& a = record.status;
  return fmt::format("{} {} {} {}{}{}", to_hex(record.boot.bytes),
                     attribute_detail::access_names.at(static_cast<std::size_t>(a.is)), a.devices, a.attempt.value,
                     a.note.empty() ? "" : " ", a.note);
}
std::string attribute_text(const cluster::ticket_record& record) {
  return std::string(command::name_of(record.state));
}
std::string attribute_text(const cluster::fork_record& record) {
  return fmt::format("{}{:016x}", attribute_detail::fork_text, record.journal.value);
}
std::string attribute_text(const command::alert_position& record) {
  auto out = std::to_string(record.all.value) + (record.waits ? " waits" : "");
  for (const auto& [recipient, at] : record.ahead) out += fmt::format(" {}:{}", recipient, at.value);
  return out;
}
std::string attribute_text(const cluster::last_cleanup& record) {
  return std::to_string(record.at.value) + (record.resource.empty() ? "" : " " + record.resource.text);
}
std::string attribute_text(const cluster::recovery_record& record) {
  return record.summary;
}

template <has_attribute_form Key>
std::optional<cluster::record_of_t<Key>> record_from(const Key&, const std::string& text) {
  cluster::record_of_t<Key> record;
  attribute_detail::parse(text, record);
  if (attribute_text(record) != text) return std::nullopt;
  return record;
}
template std::optional<cluster::storage_record> record_from(const cluster::storage_key&, const std::string&);
template std::optional<cluster::ticket_record> record_from(const cluster::ticket_key&, const std::string&);
template std::optional<cluster::fork_record> record_from(const cluster::fork_key&, const std::string&);
template std::optional<command::alert_position> record_from(const cluster::alert_progress_key&, const std::string&);
template std::optional<cluster::last_cleanup> record_from(const cluster::cleanup_key&, const std::string&);
template std::optional<cluster::recovery_record> record_from(const cluster::recovery_key&, const std::string&);

log_index leading_index(std::string_view text) {
  return log_index{attribute_detail::number(text, 10)};
}

std::optional<command::body> command_in(const command::body& what) {
  const auto* set = std::get_if<command::attributes>(&what);
  if (set == nullptr || set->items.size() != 1) return std::nullopt;
  const auto& item = set->items.front();
  if (item.name == storage_attribute) return attribute_detail::storage_report_in(item);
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

} // namespace troupe::attribute_forms
