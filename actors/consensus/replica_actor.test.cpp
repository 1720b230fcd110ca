// The replica's actor in virtual time, with a disk that only tells what it was asked for.
#include "actors/consensus/replica_actor.hpp"

#include "messages/consensus_codec.hpp"

#include <caf/scheduler/test_coordinator.hpp>
#include <doctest/doctest.h>

#include <algorithm>

namespace troupe::replica_actor_test {

using namespace std::chrono_literals;
using namespace troupe::consensus;

namespace {

struct told_disk final : env::disk {
  std::vector<env::disk_request> asked;
  std::size_t answers = SIZE_MAX; // so many requests at once, the others by go_on()
  std::vector<done> held;
  void submit(env::disk_request request, done on_end) override {
    asked.push_back(std::move(request));
    held.push_back(std::move(on_end));
    if (asked.size() <= answers) go_on();
  }
  void go_on() {
    for (auto& on_end : std::exchange(held, {}))
      on_end(env::disk_answer{{byte_buffer{}}, {true}}); // also to the first question: no file
  }
  // Batches end in a sync; the mark that the last one is whole is a write alone.
  [[nodiscard]] std::ptrdiff_t marks() const {
    return std::ranges::count_if(
        asked, [](const auto& r) { return r.size() == 1 && std::holds_alternative<env::write_at>(r.front()); });
  }
};
struct no_network final : transport::network {
  std::string open(const std::vector<transport::endpoint>&, handler) override { return {}; }
  void send(const transport::endpoint&, byte_buffer) override {}
  transport::stream_id connect(const transport::endpoint&) override { return {}; }
  void write(transport::stream_id, byte_buffer) override {}
  void close(transport::stream_id) override {}
  void end_if_stuck(transport::stream_id, unsigned) override {}
};
struct no_processes final : agents::processes {
  void run(const agents::scope_name&, agents::command, done) override {}
  void end_slice(const std::string&, duration, done) override {}
  void end_scope(const agents::scope_name&, duration, done) override {}
  void watch(const agents::watched&, gone) override {}
  void find_busy(std::vector<std::string>, std::function<void(std::vector<std::string>)>) override {}
  void list(std::function<void(result<agents::living>)>) override {}
};
struct zeros final : env::entropy {
  void fill(std::span<std::byte> out) override { std::ranges::fill(out, std::byte{}); }
};
struct still_calendar final : env::calendar {
  stamp now() override { return {}; }
};
struct no_log final : env::log_sink {
  void write(env::log_level, std::string_view, std::string_view) override {}
};

// A voter that follows n2, which only this test plays.
struct follower {
  no_network network;
  told_disk disk;
  no_processes processes;
  zeros entropy;
  still_calendar calendar;
  no_log log;
  env::environment env{network, disk, processes, entropy, calendar, log, {}};
  caf::actor_system_config config;
  std::unique_ptr<caf::actor_system> system;
  caf::actor others, replica;
  slot_number last;

  explicit follower(std::size_t disk_answers = SIZE_MAX) {
    disk.answers = disk_answers;
    config.set("scheduler.policy", caf::atom("testing"));
    system = std::make_unique<caf::actor_system>(config);
    auto deaf = [](caf::event_based_actor* self, int) -> caf::behavior {
      self->set_default_handler(caf::skip);
      return {[](int) {}};
    };
    others = system->spawn(deaf, 0);
    replica_settings set;
    set.owner.node = node_name{"n1"};
    set.fresh = journal_id{101};
    set.voters = {{node_name{"n1"}, journal_id{101}}, {node_name{"n2"}, journal_id{102}}};
    set.limits = options_from(conf::derive({}).value());
    set.links = set.root = others;
    replica = system->spawn(replica_of_log, &env, std::make_shared<watching::actor_directory>(), std::move(set));
    caf::anon_send(replica, state_is_with{others});
    time().run();
  }
  ~follower() {
    for (auto* a : {&replica, &others}) caf::anon_send_exit(std::exchange(*a, nullptr), caf::exit_reason::kill);
    time().run();
  }
  caf::scheduler::test_coordinator& time() {
    return dynamic_cast<caf::scheduler::test_coordinator&>(system->scheduler());
  }
  void pass(duration d) {
    auto& clock = time().clock();
    auto end = clock.now() + d;
    while (!clock.schedule().empty() && clock.schedule().begin()->first <= end) {
      clock.trigger_timeout();
      time().run();
    }
    clock.current_time = end;
  }
  void accepts_one_more() {
    last = last.next();
    accept what{{1, journal_id{102}}, last, {}, std::make_shared<const batch>()};
    caf::anon_send(replica, links::delivered{node_name{"n2"}, {}, encode({journal_id{102}, std::move(what)})});
    time().run();
  }
};

} // namespace

TEST_CASE("replica: the journal's last batch is marked as whole when nothing follows it, not before") {
  follower f;
  auto before = f.disk.asked.size();
  for (int i = 0; i < 3; ++i) {
    f.accepts_one_more();
    f.pass(900ms);
  }
  CHECK(f.disk.asked.size() == before + 3);
  CHECK(f.disk.marks() == 0);
  f.pass(100ms);
  CHECK(f.disk.marks() == 1);
  f.pass(1min);
  CHECK(f.disk.marks() == 1);
}

TEST_CASE("replica: the journal's last batch is marked as whole before the node ends") {
  follower f;
  f.accepts_one_more();
  REQUIRE(f.disk.marks() == 0);
  caf::anon_send_exit(f.replica, caf::exit_reason::user_shutdown);
  f.time().run();
  CHECK(f.disk.marks() == 1);
}

TEST_CASE("replica: it takes part when what it has read is durable, not before") {
  follower f(2); // its folder is listed and read
  REQUIRE(f.disk.asked.size() == 3);
  f.accepts_one_more();
  CHECK(f.disk.asked.size() == 3);
  f.disk.go_on();
  f.time().run();
  CHECK(f.disk.asked.size() == 4);
}

} // namespace troupe::replica_actor_test
