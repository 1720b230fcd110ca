// A placement as a table of resources and nodes.
#pragma once

#include <algorithm>
#include <bit>
#include <compare>
#include <cstdint>
#include <span>
#include <vector>

namespace troupe::scheduler::repair {

// In a placement, a cell has exactly one role. In a domain, it has all roles that it may take.
using role_set = std::uint8_t;
inline constexpr role_set absent = 1;
inline constexpr role_set unpromoted = 2; // also of a resource that is not promotable
inline constexpr role_set promoted = 4;
inline constexpr role_set active = unpromoted | promoted;
inline constexpr role_set any_role = absent | active;

constexpr role_set without(role_set roles, role_set removed) {
  return static_cast<role_set>(roles & ~removed);
}
// These two take a single role.
constexpr role_set roles_below(role_set role) {
  return static_cast<role_set>(role - 1);
}
constexpr role_set roles_from(role_set role) {
  return without(any_role, roles_below(role));
}

struct position {
  std::size_t resource = 0, node = 0;
  auto operator<=>(const position&) const = default;
};

template <class T>
class matrix {
public:
  matrix() = default;
  matrix(std::size_t resources, std::size_t nodes, const T& fill = {})
    : resources_(resources)
    , nodes_(nodes)
    , cells_(resources * nodes, fill) {}

  T& operator[](position at) { return cells_[at.resource * nodes_ + at.node]; }
  const T& operator[](position at) const { return cells_[at.resource * nodes_ + at.node]; }
  [[nodiscard]] std::span<T> row(std::size_t resource) { return {cells_.data() + resource * nodes_, nodes_}; }
  [[nodiscard]] std::span<const T> row(std::size_t resource) const {
    return {cells_.data() + resource * nodes_, nodes_};
  }
  [[nodiscard]] std::size_t resources() const { return resources_; }
  [[nodiscard]] std::size_t nodes() const { return nodes_; }
  [[nodiscard]] std::size_t size() const { return cells_.size(); }

  template <class Visit>
  void for_each_position(Visit visit) const {
    for (std::size_t r = 0; r < resources_; ++r)
      for (std::size_t n = 0; n < nodes_; ++n) visit(position{r, n});
  }

  bool operator==(const matrix&) const = default;

private:
  std::size_t resources_ = 0, nodes_ = 0;
  std::vector<T> cells_;
};

using grid = matrix<role_set>;

// The nodes on which the resource has one of these roles.
inline std::size_t count_of(const grid& g, std::size_t resource, role_set roles) {
  std::uint32_t count = 0;
  for (const auto cell : g.row(resource)) count += (cell & roles) != 0 ? 1 : 0;
  return count;
}

// A statement about one cell: it has one of these roles.
struct literal {
  position at;
  role_set roles = any_role;
};

} // namespace troupe::scheduler::repair
