#include "transport/stream_self_test.hpp"

#include "messages/types/assert.hpp"
#include "transport/sealed_stream.hpp"

#include <sodium.h>

#include <algorithm>

namespace troupe::transport {

result<void> test_stream_cipher() {
  TROUPE_ASSERT(sodium_init() >= 0, "libsodium could not start");
  const secret_bytes<32> key{};
  const auto text = view_of("self-test");
  stream_sealer sender(key, instant{}, {.messages = 2}); // the third frame has a new key
  stream_opener receiver(key);
  bool works = true;
  for (int frame = 0; works && frame < 3; ++frame) {
    std::vector<byte_buffer> texts;
    works = receiver.feed(sender.seal(text, instant{}), texts) && texts.size() == 1 &&
            std::ranges::equal(texts.front(), text);
  }
  if (works) return {};
  return failure(std::string("the self-test of stream encryption failed with libsodium ") + sodium_version_string() +
                 ". Install the previous version of libsodium, and report this as a bug");
}

} // namespace troupe::transport
