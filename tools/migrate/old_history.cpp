#include "tools/migrate/old_history.hpp"

#include "actors/history/history_line.hpp"
#include "messages/config/config.hpp"
#include "messages/console/console.hpp"
#include "messages/promotion.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <utility>

namespace troupe::migrate {

namespace old_history {

using namespace console;
using kind = event_kind;
using ended = event_result;

// %n node, %o another node, %r resource[:instance], %a action, %s role, %q request, %l level, %t seconds,
// %m name without spaces, %k any name, %_ ignored word, %v the rest as value, %* the rest as cause.
// ": CAUSE" may follow any pattern.
struct pattern {
  std::string_view text;
  kind is;
  ended result{};
  event_action action{};
};

constexpr pattern entries[] = {
    {"%n joins", kind::node_joined},
    {"%n leaves", kind::node_left},
    {"%n will be away for a planned restart", kind::node_restarting},
    {"%n is suspected", kind::node_suspected},
    {"%n is no longer suspected", kind::node_responding},
    {"%n is lost", kind::node_lost},
    {"%n reports", kind::report},
    {"configuration: %_ nodes, %_ resources, in the place of version %_", kind::config_changed},
    {"standby %n", kind::standby_on},
    {"unstandby %n", kind::standby_off},
    {"maintenance on for the whole cluster", kind::maintenance_on},
    {"maintenance off for the whole cluster", kind::maintenance_off},
    {"maintenance on for %m", kind::maintenance_on},
    {"maintenance off for %m", kind::maintenance_off},
    {"%n is to be fenced", kind::fence_requested},
    {"%n is no longer to be fenced", kind::fence_request_cancelled},
    {"%r is to be %s", kind::target_role_set},
    {"%r as configured", kind::target_role_cleared},
    {"move %r from %n to %o while it runs", kind::action_requested, {}, event_action::migrate},
    {"move %r to %n", kind::move_requested},
    {"%r goes where it likes", kind::move_cleared},
    {"shutdown of the whole cluster", kind::shutdown_requested},
    {"cleanup of all resources on %n", kind::cleanup},
    {"cleanup of all resources", kind::cleanup},
    {"cleanup of %r on %n", kind::cleanup},
    {"cleanup of %r", kind::cleanup},
    {"assigned", kind::placement},
    {"%a %r on %n", kind::action_requested},
    {"withdraws act %q of %r on %n", kind::action_cancel_requested},
    {"fencing of %n by %o, level %l", kind::fence_started},
    {"fencing of %n failed", kind::fence_failed, ended::failed},
    {"an off for %n, given while the voters were split, may still land", kind::fence_may_complete},
    {"boot %_ of %n is shut out of the storage", kind::fenced, ended::storage},
    {"boot %_ of %n is dead (an operator's word)", kind::fenced, ended::confirmed},
    {"boot %_ of %n is dead (%s)", kind::fenced},
    {"voters", kind::voters_changed},
    {"calendars are %ts ahead of cluster time%*", kind::clocks_measured},
    {"level %l", kind::level_raised},
    {"%n asks to be let in to the storage", kind::storage_access_requested},
    {"%n is let in to the storage", kind::storage_access_granted},
    {"%n could not be let in to the storage", kind::storage_access_failed},
    {"attributes", kind::attributes},
    {"notices of %r: told before", kind::notify_pre_done},
    {"notices of %r: done", kind::notify_actions_done},
    {"notices of %r: told after", kind::notify_post_done},
    {"notices of %r: %a", kind::notify_started},
    {"a new lineage begins", kind::cluster_recovered},
};

constexpr pattern report_parts[] = {
    {"%r act %q done", kind::action_result, ended::ok},
    {"%r act %q failed", kind::action_result, ended::failed},
    {"%r act %q failed, and left nothing", kind::action_result, ended::not_run},
    {"%r act %q not run", kind::action_result, ended::cancelled},
    {"%r act %q stuck", kind::action_result, ended::stuck},
    {"%r healthy", kind::monitor_result, ended::ok},
    {"%r not healthy", kind::monitor_result, ended::failed},
    {"%r told", kind::notify_result},
    {"%r not there", kind::probe_result, ended::stopped},
    {"%r started", kind::probe_result, ended::started},
    {"%r promoted", kind::probe_result, ended::promoted},
    {"%r failed", kind::probe_result, ended::failed},
};

constexpr pattern attribute_parts[] = {
    {"secret/%m of the cluster = (sealed)", kind::secret_set},
    {"ticket:%m of the cluster = %v", kind::ticket_changed},
    {"%k of %n = %v", kind::attribute_set},
    {"%k of the cluster = %v", kind::attribute_set},
    {"%k of %n is gone", kind::attribute_removed},
    {"%k of the cluster is gone", kind::attribute_removed},
};

constexpr pattern placement_parts[] = {{"%r -> nowhere", kind::resource_placed}, {"%r -> %*", kind::resource_placed}};
constexpr pattern clock_parts[] = {{"that of %n by %ts more", kind::clock_skew}};

constexpr auto not_found = std::string_view::npos;

template <class Number>
bool parse_number(std::string_view text, Number& out) {
  auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), out);
  return fault == std::errc{} && end == text.data() + text.size();
}

std::vector<std::string> split(std::string_view text, std::string_view separator) {
  std::vector<std::string> out;
  while (!text.empty()) {
    auto end = std::min(text.find(separator), text.size());
    if (end > 0) out.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + separator.size(), text.size()));
  }
  return out;
}

bool capture(char placeholder, std::string_view word, event_data& d) {
  bool is_free_text = placeholder == 'k' || placeholder == 'v' || placeholder == '*';
  if (!is_free_text && (word.empty() || word.find(' ') != not_found)) return false;
  switch (placeholder) {
  case 'n': d.node.text = word; return word.back() != ':';
  case 'o': d.nodes = {node_name{std::string(word)}}; return true;
  case 'a': d.action = value_named<event_action>(word); return d.action != event_action::none;
  case 's': d.result = value_named<ended>(word); return d.result != ended::none;
  case 'q': return parse_number(word, d.request.value);
  case 'l': return parse_number(word, d.level);
  case 'm':
  case 'k': d.name = word; return true;
  case 'v': d.value = word; return true;
  case '*': d.cause = word; return true;
  case 'r': {
    auto colon = word.find(':');
    d.resource.text = word.substr(0, colon);
    return colon == not_found || parse_number(word.substr(colon + 1), d.instance);
  }
  case 't': {
    std::int32_t seconds = 0;
    if (!parse_number(word, seconds)) return false;
    d.time = std::chrono::seconds{seconds};
    return true;
  }
  default: return true;
  }
}

std::optional<event_data> match(const pattern& p, std::string_view text) {
  event_data d{.kind = p.is, .action = p.action, .result = p.result};
  for (auto rest = p.text; !rest.empty();) {
    char placeholder = rest[0] == '%' ? rest[1] : '\0';
    if (placeholder != '\0') rest.remove_prefix(2);
    auto literal = rest.substr(0, rest.find('%'));
    rest.remove_prefix(literal.size());
    if (placeholder != '\0') {
      bool takes_all = placeholder == 'v' || placeholder == '*';
      auto word = text.substr(0, takes_all ? not_found : text.find(literal.empty() ? ": " : literal));
      if (!capture(placeholder, word, d)) return std::nullopt;
      text.remove_prefix(word.size());
    }
    if (!text.starts_with(literal)) return std::nullopt;
    text.remove_prefix(literal.size());
  }
  if (text.empty()) return d;
  if (!text.starts_with(": ") || d.kind == kind::probe_result) return std::nullopt;
  d.cause = text.substr(2);
  return d;
}

event_data first_match(std::span<const pattern> patterns, std::string_view text) {
  for (const auto& p : patterns)
    if (auto d = match(p, text)) return std::move(*d);
  return {.cause = std::string(text)};
}

// "n1 n2 (promoted)", which was captured as the cause.
void take_nodes(event_data& d) {
  for (auto& word : split(std::exchange(d.cause, {}), " ")) {
    if (word.ends_with("...")) break; // the text was cut here
    if (word == "(promoted)" && !d.nodes.empty())
      d.promoted.push_back(d.nodes.back());
    else
      d.nodes.push_back(node_name{std::move(word)});
  }
}

void take_devices(event_data& d) {
  constexpr std::string_view lead = "off, read back as off by ";
  if (d.result != ended::power || !d.cause.starts_with(lead)) return;
  auto names = d.cause.substr(lead.size());
  for (auto& name : split(names, ", ")) d.devices.push_back(device_name{std::move(name)});
  d.cause = names + " confirmed power off";
}

// "a; b and 3 more". An agent's message may contain the separator too.
std::vector<std::string> parts_within(std::string_view text, std::span<const pattern> patterns, event& e) {
  constexpr std::string_view before = " and ", after = " more";
  if (auto at = text.rfind(before); at != not_found && text.substr(at + before.size()).ends_with(after)) {
    auto count = text.substr(at + before.size());
    count.remove_suffix(after.size());
    if (std::uint32_t number = 0; parse_number(count, number)) {
      e.parts_left_out = number;
      text = text.substr(0, at);
    }
  }
  std::vector<std::string> out;
  for (auto& piece : split(text, "; ")) {
    bool continues = !out.empty() && first_match(patterns, piece).kind == kind::other && !piece.ends_with("...");
    if (continues)
      out.back() += "; " + piece;
    else
      out.push_back(std::move(piece));
  }
  return out;
}

void take_parts(event& e, std::span<const pattern> patterns, std::vector<std::string> texts) {
  auto rest = std::exchange(e.data.cause, {});
  if (texts.empty()) texts = parts_within(rest, patterns, e);
  if (texts.size() > max_event_parts) texts.resize(max_event_parts);
  for (const auto& text : texts) {
    auto& part = e.parts.emplace_back(first_match(patterns, text));
    if (part.kind == kind::resource_placed) take_nodes(part);
    if (e.data.kind == kind::report) part.node = e.data.node;
    if (part.kind == kind::attribute_set || part.kind == kind::attribute_removed)
      part.resource.text = promoted_resource(part.name).substr(0, config::max_name);
  }
}

// "no answer for 2.05s; ..."
std::chrono::milliseconds silence_in(std::string_view evidence) {
  constexpr std::string_view lead = "no answer for ";
  constexpr double longest = 3'600'000;
  if (!evidence.starts_with(lead)) return {};
  auto text = evidence.substr(0, evidence.find(';')).substr(lead.size());
  auto digits = text.substr(0, text.find_first_not_of("0123456789."));
  auto unit = text.substr(digits.size());
  double count = 0;
  if (!parse_number(digits, count) || (unit != "s" && unit != "ms")) return {};
  return std::chrono::milliseconds{std::llround(std::min(unit == "s" ? count * 1000 : count, longest))};
}

// Sets `data` and `parts` of an entry whose `refused` is set. Without `parts`, they are within the sentence.
void read_sentence(event& e, std::string_view sentence, const std::vector<std::string>& parts) {
  e.parts.clear();
  if (e.refused == refusal::not_allowed || e.refused == refusal::lapsed) {
    e.data = {.kind = kind::request_denied, .cause = std::string(sentence)};
    return;
  }
  e.data = first_match(entries, sentence);
  switch (e.data.kind) {
  case kind::node_lost: e.data.time = silence_in(e.data.cause); break;
  case kind::voters_changed: take_nodes(e.data); break;
  case kind::fenced: take_devices(e.data); break;
  case kind::report: take_parts(e, report_parts, parts); break;
  case kind::placement: take_parts(e, placement_parts, parts); break;
  case kind::attributes:
    take_parts(e, attribute_parts, parts);
    if (e.parts.size() == 1 && e.parts[0].kind == kind::ticket_changed) e.data = std::exchange(e.parts, {})[0];
    break;
  case kind::clocks_measured: take_parts(e, clock_parts, split(e.data.cause, ", ")); break;
  default: break;
  }
}

// The fields of a line. False: the text is malformed, or exceeds what an answer can carry.
bool read_text(std::string_view field, std::string& out, std::size_t max = max_shown) {
  auto plain = history::lines::unescaped(field, max);
  if (plain) out = std::move(*plain);
  return plain.has_value();
}

bool append_index(std::string_view field, std::vector<log_index>& out) {
  return out.size() < max_rows && parse_number(field, out.emplace_back().value);
}

// The field is escaped twice, and has a line for each part: resource, request, sentence.
bool read_parts(std::string_view field, std::vector<log_index>& requests, std::vector<std::string>& sentences) {
  std::string inner;
  if (!read_text(field, inner, field.size())) return false;
  return std::ranges::all_of(history::lines::split(inner, '\n'), [&](std::string_view part) {
    const auto columns = history::lines::split(part, '\t');
    return columns.size() == 3 && append_index(columns[1], requests) && read_text(columns[2], sentences.emplace_back());
  });
}

} // namespace old_history

std::optional<console::event> read_old_history(std::string_view line) {
  using namespace old_history;
  enum : std::uint8_t { checksum, index, date, node, user, why, refused, sentence, causes, parts, field_count };
  const auto fields = history::lines::split(line, '\t');
  event e;
  std::int64_t milliseconds = 0;
  std::uint8_t reason_number = 0, refusal_number = 0;
  std::string text;
  std::vector<log_index> requests;
  std::vector<std::string> sentences;
  if (fields.size() != field_count || !parse_number(fields[index], e.index.value) ||
      !parse_number(fields[date], milliseconds) || !read_text(fields[node], e.node) ||
      !read_text(fields[user], e.user) || !parse_number(fields[why], reason_number) ||
      !parse_number(fields[refused], refusal_number) || !read_text(fields[sentence], text) ||
      !read_parts(fields[parts], requests, sentences))
    return std::nullopt;
  for (const auto cause : history::lines::split(fields[causes], ','))
    if (!append_index(cause, e.causes)) return std::nullopt;
  e.at = stamp{std::chrono::milliseconds{milliseconds}};
  e.why = static_cast<reason>(reason_number);
  e.refused = static_cast<refusal>(refusal_number);
  read_sentence(e, text, sentences);
  for (std::size_t i = 0; i < std::min(requests.size(), e.parts.size()); ++i) e.parts[i].request = requests[i];
  return e;
}

} // namespace troupe::migrate
