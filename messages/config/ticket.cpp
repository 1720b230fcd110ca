#include "messages/config/ticket.hpp"

#include <optional>
#include <utility>

namespace troupe::config {

static constexpr std::string_view without_ticket = "not ticket:";

location ticket_as_location(const ticket& t) {
  location l{t.what, {}, score::minus_infinity(), std::string(without_ticket) + t.name};
  if (t.on_loss != ticket_loss::stop) l.where += ":" + std::string(name_of(t.on_loss));
  l.promoted = t.promoted;
  return l;
}

static std::optional<ticket> location_as_ticket(const location& l) {
  if (!l.where.starts_with(without_ticket)) return std::nullopt;
  auto rest = l.where.substr(without_ticket.size());
  auto name = rest.substr(0, rest.find_first_of(": ()=<>!"));
  if (name.empty() || name.size() > max_name) return std::nullopt;
  for (auto on_loss : {ticket_loss::stop, ticket_loss::freeze, ticket_loss::fence})
    if (ticket t{name, l.what, l.promoted, on_loss}; ticket_as_location(t) == l) return t;
  return std::nullopt;
}

void convert_ticket_locations(cluster& c) {
  std::vector<location> locations; // both in reverse order
  std::vector<ticket> tickets;
  for (auto l = c.locations.rbegin(); l != c.locations.rend(); ++l) {
    if (auto t = location_as_ticket(*l)) {
      t->locations_after = static_cast<std::uint32_t>(locations.size());
      tickets.push_back(std::move(*t));
    } else {
      locations.push_back(std::move(*l));
    }
  }
  c.locations.assign(std::move_iterator(locations.rbegin()), std::move_iterator(locations.rend()));
  c.tickets.insert(c.tickets.begin(), tickets.rbegin(), tickets.rend());
}

} // namespace troupe::config
