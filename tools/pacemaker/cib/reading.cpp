#include "tools/pacemaker/cib/reading.hpp"

#include "tools/pacemaker/cib/read.hpp"

#include <sstream>
#include <utility>

namespace troupe::pacemaker::cib {

reading::reading(std::unique_ptr<std::istream> source, std::size_t size)
  : source_(std::move(source)), size_(size), reader_(std::make_unique<reader>(head_)) {}

reading::~reading() = default;

result<void> reading::load(byte_range range, std::string& into) {
  into.resize(range.size);
  source_->clear();
  source_->seekg(static_cast<std::streamoff>(range.offset));
  if (!source_->read(into.data(), static_cast<std::streamsize>(range.size)))
    return failure("the file was truncated or became unreadable while it was being read");
  return {};
}

result<contents> reading::parse_whole() {
  if (auto large = size_error(size_); !large.empty()) return failure(large);
  std::string whole;
  if (auto loaded = load({0, size_}, whole); !loaded) return std::unexpected(loaded.error());
  return parse(std::move(whole));
}

result<std::unique_ptr<reading>> reading::begin(std::string whole) {
  auto size = whole.size();
  return begin(std::make_unique<std::istringstream>(std::move(whole)), size);
}

result<std::unique_ptr<reading>> reading::begin(std::unique_ptr<std::istream> source, std::size_t size) {
  std::unique_ptr<reading> r{new reading(std::move(source), size)};
  if (auto found = outline_of(*r->source_))
    if (auto head = parse(std::move(found->frame))) {
      r->head_ = std::move(*head);
      r->states_ = std::move(found->states);
      return r;
    }
  auto whole = r->parse_whole(); // an error then has its position in the file
  if (!whole) return std::unexpected(whole.error());
  r->head_ = std::move(*whole);
  return r;
}

result<const node_state*> reading::next() {
  if (states_.empty()) return given_ < head_.states.size() ? &head_.states[given_++] : nullptr;
  if (given_ == states_.size()) return nullptr;
  auto state = states_[given_++];
  if (!piece_) piece_ = std::make_unique<document>();
  if (auto loaded = load(state, piece_->source); !loaded) return std::unexpected(loaded.error());
  if (auto wrong = text_fault(piece_->source, state.offset); !wrong.empty()) return failure(wrong);
  auto parsed = piece_->xml.load_buffer_inplace(piece_->source.data(), piece_->source.size());
  if (!parsed || too_deep(piece_->xml.document_element(), 2))
    if (auto whole = parse_whole(); !whole) return std::unexpected(whole.error());
  last_ = reader_->read_node_state(piece_->xml.document_element());
  return &last_;
}

void reading::keep_last() {
  if (!states_.empty() && piece_) kept_.push_back(std::exchange(piece_, nullptr));
}

} // namespace troupe::pacemaker::cib
