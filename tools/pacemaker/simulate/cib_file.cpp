#include "tools/pacemaker/simulate/cib_file.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>

namespace troupe::pacemaker::simulate {

result<std::string> text_of_cib(const std::string& path) {
  std::error_code fault;
  if (std::filesystem::is_directory(path, fault)) return failure(fmt::format("{} is a directory, not a CIB file", path));
  std::ifstream file{path, std::ios::binary};
  if (!file) return failure(fmt::format("cannot read {}", path));
  bool regular = std::filesystem::is_regular_file(path, fault);
  auto limit = regular ? cib::max_read : cib::max_bytes;
  auto too_large = failure(fmt::format("{}: the CIB is too large: more than {} bytes{}", path, limit,
                                       regular ? "" : ". Save it in a regular file first"));
  if (regular && std::filesystem::file_size(path, fault) > limit) return too_large;
  std::vector<std::string> chunks; // a growing string would need three times the limit to reject an endless input
  std::size_t size = 0;
  while (file) {
    auto& chunk = chunks.emplace_back(std::size_t{1} << 20, '\0');
    file.read(chunk.data(), static_cast<std::streamsize>(chunk.size()));
    chunk.resize(static_cast<std::size_t>(file.gcount()));
    size += chunk.size();
    if (size > limit) return too_large;
  }
  std::string text;
  text.reserve(size);
  for (auto& chunk : chunks) text += std::exchange(chunk, {});
  return text;
}

result<std::unique_ptr<cib::reading>> open_cib(const std::string& path) {
  std::error_code not_regular;
  auto size = std::filesystem::file_size(path, not_regular);
  auto file = std::make_unique<std::ifstream>();
  if (!not_regular && size <= cib::max_read) file->open(path, std::ios::binary);
  result<std::unique_ptr<cib::reading>> opened;
  if (file->is_open()) {
    opened = cib::reading::begin(std::move(file), size);
  } else { // a pipe cannot be read twice; text_of_cib also explains why a file cannot be read
    auto text = text_of_cib(path);
    if (!text) return tl::unexpected(text.error());
    opened = cib::reading::begin(std::move(*text));
  }
  if (!opened) return failure(fmt::format("{}: {}", path, opened.error().text));
  return opened;
}

} // namespace troupe::pacemaker::simulate
