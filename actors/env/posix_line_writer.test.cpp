#include "actors/env/posix_line_writer.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <fcntl.h>
#include <unistd.h>

namespace troupe::line_writer_test {

TEST_CASE("line writer: a full pipe blocks no caller, and each line is either written or counted") {
  std::array<int, 2> ends{};
  REQUIRE(::pipe(ends.data()) == 0);
  SUBCASE("blocking descriptor") {}
  SUBCASE("non-blocking descriptor") {
    REQUIRE(::fcntl(ends[1], F_SETFL, O_NONBLOCK) == 0);
  }
  constexpr std::uint64_t lines = 4000;
  std::atomic<std::uint64_t> dropped = 0;
  std::string text;
  {
    env::posix_line_writer writer(ends[1], [&](std::uint64_t count) {
      dropped += count;
      return "gap\n";
    });
    for (std::uint64_t i = 0; i < lines; ++i) writer.write(std::string(1000, '.') + "#\n");
    writer.write("last\n");
    for (std::array<char, 4096> buffer{}; !text.ends_with("last\n");) {
      auto size = ::read(ends[0], buffer.data(), buffer.size());
      REQUIRE(size > 0);
      text.append(buffer.data(), static_cast<std::size_t>(size));
    }
  }
  CHECK(text.find("gap\n") != std::string::npos);
  CHECK(static_cast<std::uint64_t>(std::ranges::count(text, '#')) + dropped == lines);
  for (int end : ends) ::close(end);
}

} // namespace troupe::line_writer_test
