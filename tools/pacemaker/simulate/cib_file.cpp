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
  std::string text;
  for (std::size_t size = 0; file && size <= cib::max_read; size += static_cast<std::size_t>(file.gcount())) {
    constexpr std::size_t chunk = std::size_t{1} << 20;
    text.resize(size + chunk);
    file.read(text.data() + size, chunk);
    text.resize(size + static_cast<std::size_t>(file.gcount()));
  }
  if (text.size() > cib::max_read)
    return failure(fmt::format("{}: the CIB is too large: more than {} bytes", path, cib::max_read));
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
