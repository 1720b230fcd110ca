#include "actors/links/member_certificate.hpp"

#include <doctest/doctest.h>

namespace troupe::links::certificate_test {

TEST_CASE("member certificate: it survives its encoding, and no changed or shortened copy is authentic") {
  std::array<std::byte, 32> seed{std::byte{1}};
  const transport::identity issuer(node_name{"n1"}, transport::seed_bytes(seed));
  const auto c = issue_certificate(issuer, lineage_id{{std::byte{2}}}, log_index{7}, node_name{std::string(63, 'n')},
                                   public_key{{std::byte{3}}});
  const auto bytes = encode(c);
  CHECK((parse_certificate(bytes) == c));
  CHECK(is_authentic(c));
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    auto changed = bytes;
    changed[i] ^= std::byte{1};
    auto read = parse_certificate(changed);
    CHECK_FALSE((read && is_authentic(*read)));
    CHECK_FALSE(parse_certificate(byte_view(bytes).first(i)).has_value());
  }
}

} // namespace troupe::links::certificate_test
