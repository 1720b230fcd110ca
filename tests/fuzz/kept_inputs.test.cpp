// Replays the seeds of each fuzzer, and the inputs that it has found.
#include "tests/fuzz/targets.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>

namespace troupe::fuzz::kept_inputs_test {

const std::map<std::string, bool (*)(std::string_view)> targets{
    {"backup", any_backup}, {"cib", any_cib},     {"corosync", any_corosync},
    {"configuration", any_configuration}, {"metadata", any_metadata}, {"nesting", any_nesting}, {"small_files", any_small_files},
    {"join", any_join},     {"token", any_token}, {"keepalived", any_keepalived}};

// The names valid-* show that a fuzzer still gets past the signatures and checksums.
void replay(const std::filesystem::path& directory) {
  std::size_t count = 0;
  for (const auto& entry : std::filesystem::directory_iterator{directory}) {
    INFO(entry.path().string());
    std::ifstream file{entry.path(), std::ios::binary};
    const std::string input{std::istreambuf_iterator<char>{file}, {}};
    bool accepted = false;
    CHECK_NOTHROW(accepted = targets.at(directory.filename().string())(input));
    const auto name = entry.path().filename().string();
    if (name.starts_with("valid-")) CHECK(accepted);
    if (name.starts_with("invalid-")) CHECK_FALSE(accepted);
    ++count;
  }
  CHECK(count >= 2);
}

TEST_CASE("the kept inputs of all fuzzers violate no property") {
  std::size_t directories = 0;
  for (const auto& entry : std::filesystem::directory_iterator{"tests/fuzz"}) {
    if (!entry.is_directory()) continue;
    replay(entry.path());
    ++directories;
  }
  CHECK(directories == targets.size());
}

} // namespace troupe::fuzz::kept_inputs_test
