#include "messages/migrate/config_more.hpp"

#include "messages/capnp_guard.hpp"

#include <charconv>
#include <limits>

namespace troupe::config::level_8 {

namespace more {

constexpr std::string_view amount_mark = "~="; // before the name of a kind
constexpr std::chrono::milliseconds lock_unit{1};

class reader {
public:
  explicit reader(parameters pairs)
    : pairs_(std::move(pairs)) {}

  std::optional<std::string> text(const std::string& name) {
    auto found = pairs_.extract(name);
    return found.empty() ? std::nullopt : std::optional(std::move(found.mapped()));
  }

  std::optional<std::int32_t> number(const std::string& name, std::int32_t least, std::int32_t most) {
    auto said = text(name);
    return said ? std::optional(number_in(*said, least, most)) : std::nullopt;
  }

  amounts all_amounts() {
    amounts out;
    while (auto said = text(std::string(amount_mark) + std::to_string(out.size()))) {
      auto gap = said->find(' ');
      if (gap == std::string::npos || said->size() - gap - 1 > max_name || out.size() == max_amounts ||
          !out.emplace(said->substr(gap + 1), number_in(said->substr(0, gap), 0, most_of_all)).second)
        throw malformed{"an amount that nobody can read"};
    }
    return out;
  }

  parameters rest(std::size_t most) {
    if (pairs_.size() > most)
      throw malformed{"pairs " + std::to_string(pairs_.size()) + ", at most " + std::to_string(most)};
    auto left = pairs_.lower_bound("~");
    if (left != pairs_.end() && left->first.starts_with('~')) throw malformed{"unknown setting " + left->first};
    return std::move(pairs_);
  }

private:
  static constexpr auto most_of_all = std::numeric_limits<std::int32_t>::max();

  static std::int32_t number_in(const std::string& said, std::int32_t least, std::int32_t most) {
    std::int32_t value = 0;
    auto [end, wrong] = std::from_chars(said.data(), said.data() + said.size(), value);
    if (wrong != std::errc{} || std::to_string(value) != said || value < least || value > most)
      throw malformed{"a number out of range"};
    return value;
  }

  parameters pairs_;
};

} // namespace more

parameters take_more(parameters pairs, node& n) {
  more::reader in(std::move(pairs));
  n.runs_in = resource_name{in.text("~runs-in").value_or("")};
  if (n.runs_in.text.size() > max_name || (!n.runs_in.empty() && !n.light)) throw malformed{"a guest that is none"};
  n.capacity = in.all_amounts();
  return in.rest(max_attributes);
}

parameters take_more(parameters pairs, resource& r) {
  more::reader in(std::move(pairs));
  r.uses = in.all_amounts();
  if (auto said = in.number("~on-twice", 0, static_cast<int>(twice_policy::block)))
    r.on_twice = static_cast<twice_policy>(*said);
  r.any_health = in.text("~any-health").has_value();
  r.critical = !in.text("~not-critical");
  if (auto most = r.promotable ? in.number("~promoted-failures", 1, max_failures) : std::nullopt)
    r.promotable->failure_threshold = static_cast<std::uint32_t>(*most);
  if (auto number = in.number("~number", 0, max_instances - 1)) {
    auto count = [&](const char* name) {
      return static_cast<std::uint32_t>(in.number(name, 1, max_instances).value_or(1));
    };
    r.numbered = instance_number{static_cast<std::uint32_t>(*number), count("~number-max"), count("~number-node-max")};
  }
  return in.rest(max_parameters);
}

parameters take_more(parameters pairs, cluster& c) {
  more::reader in(std::move(pairs));
  c.placement =
      static_cast<placement_policy>(in.number("~placement", 0, static_cast<int>(placement_policy::packed)).value_or(0));
  if (auto red = in.number("~red", -score::limit, score::limit)) {
    auto worth = [&](const char* name) { return score{in.number(name, -score::limit, score::limit).value_or(0)}; };
    c.health = health_scores{score{*red}, worth("~yellow"), worth("~green"), worth("~base")};
  }
  if (auto units = in.number("~shutdown-lock", 1, longest_shutdown_lock / more::lock_unit))
    c.shutdown_lock = *units * more::lock_unit;
  if (in.text("~release")) c.on_removal = removal_policy::release;
  return in.rest(0);
}

} // namespace troupe::config::level_8
