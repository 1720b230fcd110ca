// Visits the data members of a struct in declaration order. C++20 has no reflection, but a structured binding names all
// members once their number is known.
#pragma once

#include <cstddef>
#include <type_traits>

namespace troupe::binding {

inline constexpr std::size_t max_members = 35;

struct any_initializer {
  template <class Member>
  operator Member() const;
};

// The most initializers that an aggregate accepts. A struct with constructors declares `member_count` instead.
template <class Struct, class... Initializers>
constexpr std::size_t count_members() {
  if constexpr (!std::is_aggregate_v<Struct>)
    return Struct::member_count;
  else if constexpr (requires { Struct{Initializers{}..., any_initializer{}}; })
    return count_members<Struct, Initializers..., any_initializer>();
  else
    return sizeof...(Initializers);
}

template <class Struct, class Visit>
void for_each_member(Struct& value, Visit visit) {
  constexpr auto count = count_members<std::remove_const_t<Struct>>();
  static_assert(count > 0 && count <= max_members, "extend the list below");
  auto visit_all = [&](auto&... members) { (visit(members), ...); };
#define TROUPE_BIND(n, ...)                                                                                            \
  if constexpr (count == (n)) {                                                                                        \
    auto& [__VA_ARGS__] = value;                                                                                       \
    visit_all(__VA_ARGS__);                                                                                            \
  }
  TROUPE_BIND(1, a)
  TROUPE_BIND(2, a, b)
  TROUPE_BIND(3, a, b, c)
  TROUPE_BIND(4, a, b, c, d)
  TROUPE_BIND(5, a, b, c, d, e)
  TROUPE_BIND(6, a, b, c, d, e, f)
  TROUPE_BIND(7, a, b, c, d, e, f, g)
  TROUPE_BIND(8, a, b, c, d, e, f, g, h)
  TROUPE_BIND(9, a, b, c, d, e, f, g, h, i)
  TROUPE_BIND(10, a, b, c, d, e, f, g, h, i, j)
  TROUPE_BIND(11, a, b, c, d, e, f, g, h, i, j, k)
  TROUPE_BIND(12, a, b, c, d, e, f, g, h, i, j, k, l)
  TROUPE_BIND(13, a, b, c, d, e, f, g, h, i, j, k, l, m)
  TROUPE_BIND(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n)
  TROUPE_BIND(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o)
  TROUPE_BIND(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p)
  TROUPE_BIND(17, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q)
  TROUPE_BIND(18, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r)
  TROUPE_BIND(19, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s)
  TROUPE_BIND(20, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t)
  TROUPE_BIND(21, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u)
  TROUPE_BIND(22, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v)
  TROUPE_BIND(23, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w)
  TROUPE_BIND(24, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x)
  TROUPE_BIND(25, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y)
  TROUPE_BIND(26, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z)
  TROUPE_BIND(27, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A)
  TROUPE_BIND(28, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B)
  TROUPE_BIND(29, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B, C)
  TROUPE_BIND(30, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B, C, D)
  TROUPE_BIND(31, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B, C, D, E)
  TROUPE_BIND(32, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B, C, D, E, F)
  TROUPE_BIND(33, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B, C, D, E, F, G)
  TROUPE_BIND(34, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B, C, D, E, F, G, H)
  TROUPE_BIND(35, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, A, B, C, D, E, F, G, H,
              I)
#undef TROUPE_BIND
}

} // namespace troupe::binding
