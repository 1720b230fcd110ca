// troupe trace: what a part of a node decides, as it decides it.
#include "actors/watching/trace.hpp"

#include "actors/env/posix_basics.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace trace_command {

struct options : talk_options {
  std::string area, node;
};

void show(const options& o, const console::node_facts& facts) {
  if (facts.left_out > 0 && !o.json)
    std::printf("(%llu more, which came too fast to be kept)\n", static_cast<unsigned long long>(facts.left_out));
  auto now = env::posix_calendar{}.now();
  for (const auto& d : facts.passed) {
    auto at = text_of(now - std::chrono::floor<std::chrono::milliseconds>(d.age));
    nlohmann::ordered_json line{{"at", at}, {"number", d.number}, {"decision", d.what}}; // a gap in numbers: not kept
    if (o.json)
      std::printf("%s\n", line.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
    else
      std::printf("%s  %s\n", at.c_str(), d.what.c_str());
  }
}

int run(const options& o) {
  console::ask_node asked{node_name{o.node}, console::about::decisions, o.area, 0};
  bool begun = false;
  return follow(o, {asked}, [&](const console::answer& answer) -> std::optional<exit_status> {
    if (const auto* no = std::get_if<console::failed>(&answer)) return static_cast<exit_status>(fail(o, no->why));
    const auto* facts = std::get_if<console::node_facts>(&answer);
    if (facts == nullptr) return {};
    if (!facts->silent.empty())
      return static_cast<exit_status>(fail(o, o.node + " does not answer, or does not know this question yet"));
    if (!std::exchange(begun, true)) std::fputs("from now on, what is decided:\n", stderr); // maybe nothing for long
    show(o, *facts);
    return {};
  });
}

} // namespace trace_command

void add_trace(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "trace", "What a part of a node decides, as it decides it, until you end it",
                      "  troupe trace consensus\n"
                      "  troupe trace detector --node n2\n"
                      "  troupe trace placing | grep db\n"
                      "detector    who answers, who is suspect or faulty, on whose word\n"
                      "consensus   who campaigns, leads and follows, and what is chosen\n"
                      "loss-watch  on the leader: who has been silent, and how long he may be\n"
                      "placing     on the leader: where services are placed anew, and what spoke for each node\n"
                      "executor    what is done to each service here, and what came of it\n"
                      "Nothing is noted while nobody looks, so it begins with what comes next.");
  auto o = std::make_shared<trace_command::options>();
  sub.add_option("AREA", o->area, "Whose decisions")
      ->required()
      ->check(CLI::IsMember(std::vector<std::string>(std::begin(watching::area::all), std::end(watching::area::all))));
  sub.add_option("--node", o->node, "Of this node, and not of the one that is asked")->type_name("NODE");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return trace_command::run(*o); }; });
}

} // namespace troupe::cli
