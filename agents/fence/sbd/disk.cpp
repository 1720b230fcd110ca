#include "agents/fence/sbd/disk.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <memory>
#include <unistd.h>
#include <utility>

namespace troupe::agents::sbd {

namespace disk_detail {

constexpr std::size_t alignment = 4096; // of what goes past the page cache

struct freed {
  void operator()(std::byte* p) const { std::free(p); }
};

std::unique_ptr<std::byte, freed> aligned(std::size_t size) {
  return std::unique_ptr<std::byte, freed>(static_cast<std::byte*>(std::aligned_alloc(alignment, size)));
}

std::size_t rounded(std::size_t size) {
  return (size + alignment - 1) / alignment * alignment;
}

error why(const char* what) {
  return {fmt::format("{}: {}", what, std::strerror(errno))};
}

} // namespace disk_detail

using namespace disk_detail;

result<disk> disk::open(const std::string& path) {
  int fd = ::open(path.c_str(), O_RDWR | O_SYNC | O_DIRECT | O_CLOEXEC);
  if (fd < 0) return std::unexpected(why("cannot open the disk"));
  disk out(fd);
  auto start = out.get(0, alignment);
  if (!start) return std::unexpected(start.error());
  auto read = read_header(*start);
  if (!read) return std::unexpected(read.error());
  out.form_ = *read;
  return out;
}

disk::disk(disk&& other) noexcept
  : fd_(std::exchange(other.fd_, -1))
  , form_(other.form_) {}

disk::~disk() {
  if (fd_ >= 0) ::close(fd_);
}

result<byte_buffer> disk::get(std::size_t at, std::size_t size) const {
  auto into = aligned(rounded(size));
  auto got = ::pread(fd_, into.get(), size, static_cast<off_t>(at));
  if (got < 0) return std::unexpected(why("cannot read the disk"));
  if (static_cast<std::size_t>(got) < size) return failure("the disk is too small for SBD");
  return byte_buffer(into.get(), into.get() + size);
}

result<std::uint32_t> disk::slot_of(std::string_view node) const {
  auto all = get(form_.sector, std::size_t{2} * form_.slots * form_.sector);
  if (!all) return std::unexpected(all.error());
  for (std::uint32_t slot = 0; slot < form_.slots; ++slot) {
    auto owner = owner_of(byte_view(*all).subspan(slot_at(form_, slot) - form_.sector, form_.sector));
    if (owner && same_node(*owner, node)) return slot;
  }
  return failure(fmt::format("{} has no slot on this disk; start sbd on that node with this disk", node));
}

result<message> disk::read(std::uint32_t slot) const {
  auto sector = get(mailbox_at(form_, slot), form_.sector);
  if (!sector) return std::unexpected(sector.error());
  auto found = message_in(*sector);
  if (!found) return failure("the slot contains an unknown message");
  return *found;
}

result<message> disk::write(std::uint32_t slot, message what, std::string_view sender) const {
  auto sector = letter(form_, what, sender);
  auto from = aligned(rounded(sector.size()));
  std::ranges::copy(sector, from.get());
  auto put = ::pwrite(fd_, from.get(), sector.size(), static_cast<off_t>(mailbox_at(form_, slot)));
  if (put != static_cast<ssize_t>(sector.size())) return std::unexpected(why("cannot write to the disk"));
  return read(slot);
}

} // namespace troupe::agents::sbd
