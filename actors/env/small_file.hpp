// A small text file that an actor reads once, and then replaces whole. It is for data whose loss costs only accuracy,
// so a disk error is not retried.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/env/env.hpp"

namespace troupe::env {

class small_file {
public:
  struct answered { // pass it to take()
    disk_result outcome;
  };

  explicit small_file(std::string name)
    : name_(std::move(name)) {}

  void read(caf::local_actor* self, environment& env) { env.disk.submit({read_all{name_}}, reply_as<answered>(self)); }
  [[nodiscard]] bool is_read() const { return is_read_; }

  // The content, if this answers read(). It is empty if there is no file.
  std::optional<std::string> take(const answered& message) {
    is_busy_ = false;
    if (std::exchange(is_read_, true)) return std::nullopt;
    if (const auto* answer = std::get_if<disk_answer>(&message.outcome); answer != nullptr && answer->found.at(0))
      saved_.assign(reinterpret_cast<const char*>(answer->results.at(0).data()), answer->results.at(0).size());
    return saved_;
  }

  // An empty text removes the file. It does nothing while the disk is busy, so call it again after take().
  void keep(caf::local_actor* self, environment& env, const std::string& text) {
    if (is_busy_ || std::exchange(saved_, text) == text) return;
    const auto draft = name_ + ".new";
    const auto bytes = view_of(text);
    is_busy_ = true;
    env.disk.submit(text.empty() ? disk_request{remove_file{name_}, sync_folder{}}
                                 : disk_request{remove_file{draft}, write_at{draft, 0, {bytes.begin(), bytes.end()}},
                                                sync_file{draft}, rename_to{draft, name_}, sync_folder{}},
                    reply_as<answered>(self));
  }

private:
  std::string name_, saved_;
  bool is_read_ = false;
  bool is_busy_ = true;
};

} // namespace troupe::env
