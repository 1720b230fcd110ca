// A CIB of which one node state is looked at at a time: nearly all of a large one is what each node has said of each
// resource, and its tree takes five times the memory of the text.
//
//   auto r = reading::begin(text);         an error if that is no CIB
//   r->head()                              all but the node states
//   while (auto s = *r->next()) ...        each of them, valid until the next one is asked for
//
// The states are cut out of the text and parsed one by one, into the same memory. A text in which they cannot be told
// so easily (comments among them, another encoding), or that is faulty, is parsed as a whole.
#pragma once

#include "tools/pacemaker/cib/cib.hpp"
#include "tools/pacemaker/cib/outline.hpp"

#include <memory>

namespace troupe::pacemaker::cib {

class reader;

class reading {
public:
  static result<std::unique_ptr<reading>> begin(std::string whole);
  // `source` must be seekable and hold `size` bytes. Only one node state is in memory at a time.
  static result<std::unique_ptr<reading>> begin(std::unique_ptr<std::istream> source, std::size_t size);
  ~reading();

  [[nodiscard]] const contents& head() const { return head_; }
  result<const node_state*> next(); // nullptr: there are no more
  void keep_last();                 // what next() gave last stays valid as long as this

private:
  reading(std::unique_ptr<std::istream> source, std::size_t size);
  result<void> load(byte_range range, std::string& into);
  result<contents> parse_whole();

  std::unique_ptr<std::istream> source_;
  std::size_t size_;
  std::vector<byte_range> states_;
  contents head_;
  std::unique_ptr<reader> reader_;
  std::size_t given_ = 0; // how many states
  std::unique_ptr<document> piece_;
  std::vector<std::unique_ptr<document>> kept_;
  node_state last_;
};

} // namespace troupe::pacemaker::cib
