#include "tools/pacemaker/facts/peer_order.hpp"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>

namespace troupe::pacemaker {

namespace {

std::uint32_t hash_of(std::string_view id) {
  std::uint32_t h = 0;
  for (char c : id) h = h * 31 + static_cast<std::uint32_t>(static_cast<signed char>(c));
  return std::max(h, 2u); // 0 and 1 mark free places
}

// A table has a power of two of places, and ids are spread by the greatest prime below that, which is looked for here
// so that no list of them has to be kept.
std::uint32_t prime_below(std::uint32_t size) {
  auto is_prime = [](std::uint32_t n) {
    for (std::uint32_t d = 2; d * d <= n; ++d)
      if (n % d == 0) return false;
    return true;
  };
  auto p = size - 1;
  while (!is_prime(p)) --p;
  return p;
}

// In lower case, and each number with its count of digits before it.
std::string sort_key(std::string_view name) {
  std::string key;
  while (!name.empty()) {
    auto digits = std::min(name.find_first_not_of("0123456789"), name.size());
    auto zeros = std::min(name.find_first_not_of('0'), digits);
    if (digits > 0)
      key.append({'0', static_cast<char>(digits - zeros)}).append(name.substr(zeros, digits - zeros));
    else
      key += static_cast<char>(std::tolower(static_cast<unsigned char>(name.front())));
    name.remove_prefix(std::max<std::size_t>(digits, 1));
  }
  return key;
}

// Open addressing: who finds his place taken goes on by one, then by two, and so on.
class hash_table {
public:
  explicit hash_table(const table<node_id, node>& nodes)
    : nodes_(nodes) {}

  void insert(node_id n) {
    places_[first_free(n, [&](std::size_t at) { return !places_[at].valid(); })] = n;
    ++count_;
    if (places_.size() <= count_ + count_ / 16) grow(); // it is all but full
  }

  [[nodiscard]] std::vector<node_id> walked() const {
    auto all = places_;
    std::erase_if(all, [](auto n) { return !n.valid(); });
    return all;
  }

private:
  template <class Free>
  std::size_t first_free(node_id n, Free is_free) const {
    std::size_t at = hash_of(nodes_[n].id) * 11 % spread_;
    for (std::size_t step = 1; !is_free(at); ++step) at = (at + step) % places_.size();
    return at;
  }

  // In place and from the front: one that is moved drives out who has not been moved yet, and that one is next.
  void grow() {
    auto before = places_.size();
    places_.resize(2 * before);
    spread_ = prime_below(static_cast<std::uint32_t>(places_.size()));
    std::vector<bool> moved(places_.size(), false);
    for (std::size_t from = 0; from < before; ++from) {
      if (moved[from]) continue;
      for (auto n = std::exchange(places_[from], node_id{}); n.valid();) {
        auto to = first_free(n, [&](std::size_t at) { return !moved[at]; });
        moved[to] = true;
        std::swap(n, places_[to]);
      }
    }
  }

  static constexpr std::uint32_t first_size = 8;
  const table<node_id, node>& nodes_;
  std::vector<node_id> places_ = std::vector<node_id>(first_size);
  std::uint32_t spread_ = prime_below(first_size);
  std::size_t count_ = 0;
};

} // namespace

bool is_removed(const input& in, node_id n) {
  auto link = in.nodes[n].connection;
  return link.valid() && in.resources[link].orphan;
}

std::vector<node_id> in_list_order(const input& in) {
  std::vector<std::pair<std::string, node_id>> keyed;
  for (auto n : ids_of(in.nodes)) keyed.emplace_back(sort_key(in.nodes[n].name), n);
  std::ranges::sort(keyed);
  std::vector<node_id> listed;
  listed.reserve(keyed.size());
  for (auto& each : keyed) listed.push_back(each.second);
  return listed;
}

std::vector<node_id> in_table_order(const input& in, const std::vector<node_id>& listed, resource_id r) {
  auto is_late = [&](node_id n) {
    auto link = in.nodes[n].connection;
    bool of_later_bundle = r.valid() && link.valid() && r < link && in.resources[link].parent.valid() &&
                           in.resources[in.resources[link].parent].kind == resource_kind::bundle;
    return of_later_bundle || is_removed(in, n);
  };
  hash_table kept{in.nodes};
  for (auto n : listed)
    if (!is_late(n)) kept.insert(n);
  auto order = kept.walked();
  std::ranges::copy_if(listed, std::back_inserter(order), is_late);
  return order;
}

} // namespace troupe::pacemaker
