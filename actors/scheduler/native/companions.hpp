// Who can be only where something else is, as groups and colocations bind it: an address that must be with a clone is
// where one of its instances is. If it comes after the clone, too, then after that instance, and not after any: a
// broker that runs on another node is of no use to the clients of this address.
//
// Compiled from a configuration, to which it refers. Positions are those of its list of resources.
#pragma once

#include "messages/config/config.hpp"

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

namespace troupe::scheduler {

enum class tie : std::uint8_t {
  none,
  beside,          // an instance of the other one is on its node
  beside_promoted, // and that one is promoted
};

class companions {
public:
  // Of one resource; whoever must be with more is taken to be with these. No chain that people write is as long.
  static constexpr std::size_t max_followed = 256;

  explicit companions(const config::cluster& c);

  struct one {
    std::size_t resource = 0;
    bool promoted = false;
  };
  // All that is on a node if `of` is, or if it is promoted there.
  [[nodiscard]] std::vector<one> of(std::size_t resource, bool promoted);
  // What an instance of the first, perhaps a promoted one, has of the other one on its node.
  [[nodiscard]] tie between(const resource_name& what, bool promoted, const resource_name& other);

private:
  struct link {
    std::size_t to = 0;
    bool if_promoted = false; // only then
    bool promoted = false;    // the other one is
  };
  std::map<std::string_view, std::size_t> positions_;
  std::vector<std::vector<link>> links_; // by resource
  std::vector<std::uint32_t> seen_;      // by resource and whether it is promoted: in which walk
  std::uint32_t walk_ = 0;
};

// A plain resource that must be beside instances of clones, and comes after them: it can run only where these do.
struct follower {
  std::size_t who = 0;
  std::vector<companions::one> needs{}; // the instances
  std::vector<std::size_t> dragged{};   // plain ones that go where it goes, because it must be with them
};
std::vector<follower> followers_of_clones(const config::cluster& c);

} // namespace troupe::scheduler
