#include "actors/node/genesis_transfer.hpp"

#include <doctest/doctest.h>

namespace troupe::node::genesis_transfer_test {

template <class Message>
Message over_the_wire(const Message& sent) {
  return std::get<Message>(formation::decode(formation::encode(sent)).value());
}

struct transfer {
  transfer() {
    for (std::size_t i = 0; i < encoded.size(); ++i) encoded[i] = static_cast<std::byte>(i % 251);
  }
  formation::genesis_part part(std::uint64_t offset) const {
    return over_the_wire(part_of_genesis(lineage, encoded, offset).value());
  }

  const node_name first{"n1"}, second{"n2"};
  const lineage_id lineage{{std::byte{7}}};
  byte_buffer encoded = byte_buffer(2 * formation::max_part + 5);
  const formation::genesis_part offer{.lineage = lineage, .size = encoded.size(), .member = true};
  genesis_download download;
  instant now{};
};

TEST_CASE_FIXTURE(transfer, "a genesis is downloaded part by part, and repeated offers and parts change nothing") {
  auto step = download.add(first, over_the_wire(offer), now);
  int parts = 0;
  for (; step.ask && parts < 10; ++parts) {
    const auto next = part(over_the_wire(*step.ask).offset);
    CHECK_FALSE(download.add(first, offer, now).ask);
    CHECK_FALSE(download.add(second, offer, now).ask);
    CHECK_FALSE(download.add(second, next, now).ask);
    step = download.add(first, next, now);
    CHECK_FALSE(download.add(first, next, now).ask);
  }
  CHECK(parts == 3);
  CHECK(step.whole == encoded);
  CHECK(step.member);
  CHECK_FALSE(part_of_genesis(lineage, encoded, encoded.size()));
}

TEST_CASE_FIXTURE(transfer, "a stalled download resumes with its sender, or begins again with another") {
  download.add(first, offer, now);
  download.add(first, part(0), now);
  now += genesis_download::patience;
  CHECK(download.add(first, offer, now).ask.value().offset == formation::max_part);
  now += genesis_download::patience;
  CHECK(download.add(second, offer, now).ask.value().offset == 0);
}

TEST_CASE_FIXTURE(transfer, "an offer of a genesis above the limit is refused") {
  auto largest = offer;
  largest.size = formation::max_genesis;
  CHECK(formation::decode(formation::encode(largest)).has_value());
  ++largest.size;
  CHECK_FALSE(formation::decode(formation::encode(largest)).has_value());
}

} // namespace troupe::node::genesis_transfer_test
