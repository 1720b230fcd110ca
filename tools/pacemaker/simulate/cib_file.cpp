#include "tools/pacemaker/simulate/cib_file.hpp"

#include "tools/pacemaker/cib/read.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>

namespace troupe::pacemaker::simulate {

namespace cib_file_detail {

constexpr std::size_t chunk_size = std::size_t{1} << 20;

std::string next_chunk(std::istream& file) {
  std::string chunk(chunk_size, '\0');
  chunk.resize(static_cast<std::size_t>(file.read(chunk.data(), chunk_size).gcount()));
  return chunk;
}

// Refuses a large file of another kind before the rest of it is read.
result<void> check_first_chunk(const std::string& path, const std::string& chunk) {
  if (chunk.size() < chunk_size) return {};
  auto narrow = chunk;
  std::erase(narrow, '\0'); // of UTF-16 and UTF-32
  if (narrow.find("<cib") != std::string::npos) return {};
  const auto known = cib::format_error(chunk);
  return failure(fmt::format(
      "{}: {}", path,
      known.empty() ? "not a CIB: its first MiB has no <cib> element. Use the output of `cibadmin -Q`" : known));
}

} // namespace cib_file_detail

result<std::string> text_of_cib(const std::string& path) {
  using namespace cib_file_detail;
  std::error_code fault;
  if (std::filesystem::is_directory(path, fault)) return failure(fmt::format("{} is a directory, not a CIB file", path));
  std::ifstream file{path, std::ios::binary};
  if (!file) return failure(fmt::format("cannot read {}", path));
  bool regular = std::filesystem::is_regular_file(path, fault);
  const auto file_size = regular ? std::filesystem::file_size(path, fault) : 0;
  auto too_large = failure(fmt::format("{}: the CIB is too large: more than {} bytes{}", path,
                                       file_size > cib::max_read ? cib::max_read : cib::max_bytes,
                                       regular ? "" : ". Save it in a regular file first"));
  // A growing string would need three times the limit to reject an endless input.
  std::vector<std::string> chunks{next_chunk(file)};
  if (auto checked = check_first_chunk(path, chunks.front()); !checked) return std::unexpected(checked.error());
  if (file_size > cib::max_bytes) return too_large;
  auto size = chunks.front().size();
  while (file) {
    size += chunks.emplace_back(next_chunk(file)).size();
    if (size > cib::max_bytes) return too_large;
  }
  std::string text;
  text.reserve(size);
  for (auto& chunk : chunks) text += std::exchange(chunk, {});
  return text;
}

result<std::unique_ptr<cib::reading>> open_cib(const std::string& path) {
  using namespace cib_file_detail;
  std::error_code not_regular;
  auto size = std::filesystem::file_size(path, not_regular);
  auto file = std::make_unique<std::ifstream>();
  if (!not_regular && size <= cib::max_read) file->open(path, std::ios::binary);
  result<std::unique_ptr<cib::reading>> opened;
  if (file->is_open()) {
    if (auto checked = check_first_chunk(path, next_chunk(*file)); !checked) return std::unexpected(checked.error());
    file->clear();
    file->seekg(0);
    opened = cib::reading::begin(std::move(file), size);
  } else { // a pipe cannot be read twice; text_of_cib also explains why a file cannot be read
    auto text = text_of_cib(path);
    if (!text) return std::unexpected(text.error());
    opened = cib::reading::begin(std::move(*text));
  }
  if (!opened) return failure(fmt::format("{}: {}", path, opened.error().text));
  return opened;
}

} // namespace troupe::pacemaker::simulate
