// What the cluster tells an operator in each state. The answers are pinned in answers/, so that each changed sentence
// is a visible decision. TROUPE_REWRITE_ANSWERS=1 rewrites the files.
#include "actors/diagnosis/blocker.hpp"
#include "messages/findings/published.hpp"
#include "tests/simulated/requests/sending.hpp"
#include "tests/simulated/requests/states.hpp"
#include "tools/client/views/forecast/rehearsal.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/view.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <cstdlib>
#include <fstream>
#include <regex>
#include <sstream>

namespace troupe::sim::request_matrix::answers {

using command::directive_kind;

bool has_finding(const console::problem& p, const std::function<bool(const console::finding&)>& test) {
  return test(p.cause) || std::ranges::any_of(p.consequences, test);
}

bool lists(const console::problem& p, const resource_name& r) {
  return has_finding(p, [&](const auto& f) { return f.resource == r || std::ranges::contains(f.resources, r); });
}

bool names_cause(const console::problem& p, const console::resource_cause& cause) {
  using enum diagnosis::blocker_scope;
  return has_finding(p, [&](const console::finding& f) {
    switch (diagnosis::row_of(cause).scope) {
    case quorum: return console::entry_of(f.kind).scope == console::finding_scope::quorum;
    case node: return f.node == cause.node;
    case failure: return f.resource == cause.resource && f.node == cause.node;
    case request: return f.next_command == cause.next_command;
    case resource: break;
    }
    return f.resource == cause.resource || std::ranges::contains(f.resources, cause.resource);
  });
}

// An alert has only the subjects of a finding, and takes its text from the catalog. A missing subject leaves a gap.
void check_alert_text(const console::finding& f) {
  static const std::regex gap(R"(^ |  | [:,.]( |$)| $| `[.,])");
  if (urgency_of(f) > console::urgency::warning || entry_of(f.kind).scope == console::finding_scope::quorum) return;
  const auto text = text_of(describe(console::from_published({}, console::to_published(f))));
  if (std::regex_search(text, gap)) throw std::runtime_error("an alert would say '" + text + "'");
}

// Each question goes to its own copy of the cluster, so all of them meet the same state.
class interview {
public:
  explicit interview(test_cluster& c)
    : c_(c)
    , node_(c.console_node()) {}

  facts run() && {
    section("status", [&] { return overview(); });
    section("wait", [&] { return verdict({}); });
    for (const auto& r : c_.log().config().resources) section("why " + r.name.text, [&] { return about(r.name); });
    for (const auto& r : c_.log().config().resources)
      section("causes of " + r.name.text, [&] { return conflicts(r.name); });
    for (const auto& node : {busy_node, tape_node})
      section("standby --dry-run " + node.text, [&] { return dry_run({directive_kind::standby, node.text}); });
    section("move --dry-run web n2",
            [&] { return dry_run({.kind = directive_kind::move, .subject = "web", .to = tape_node}); });
    section("rehearse", [&] { return rehearsal(); });
    found_.insert({topic::answers, text_});
    return std::move(found_);
  }

private:
  void section(const std::string& title, const std::function<std::string()>& ask) {
    for (const auto& f : in_copy([&] { return facts{{topic::answers, ask()}}; })) {
      if (f.about == topic::violation)
        found_.insert({f.about, title + ": " + f.text});
      else if (!f.text.empty())
        text_ += "$ " + title + "\n" + f.text + "\n";
    }
  }

  template <class Answer>
  Answer answer_to(console::request what) {
    return std::get<Answer>(c_.ask(node_, std::move(what)));
  }

  console::node_status status(console::ask_status what) { return answer_to<console::node_status>(std::move(what)); }

  std::string overview() {
    const auto view = cli::view_of(status({.with_survival = true}));
    auto out = view.summary + "\n" + view.survives + "\n";
    for (const auto& p : view.problems) {
      if (p.label == console::urgency::notice) continue;
      check_alert_text(p.cause);
      std::ranges::for_each(p.consequences, check_alert_text);
      out += fmt::format("[{}] {}\n", console::entry_of(p.cause.kind).name, p.cause.what);
      for (const auto& line : cli::detail_lines(p, false)) out += "  " + line + "\n";
    }
    for (const auto& row : view.services)
      if (row.word != "good") out += row.name + ": " + row.state + "\n";
    return out;
  }

  std::string verdict(std::vector<std::string> names) {
    const auto v = status({.settling = console::settle_question{.names = std::move(names)}}).settling->verdict;
    return v.reached() ? "reached\n"
                       : (v.kind == console::settle_result::pending ? "pending: " : "blocked: ") + v.reason + "\n";
  }

  std::string dry_run(command::directive d) {
    const auto answer =
        c_.ask(node_, console::ask_plan{.tried = {console::order{std::move(d), {}, console::review_terms{}}}});
    const auto* plan = std::get_if<console::plan_answer>(&answer);
    if (plan == nullptr || !is_accepted(plan->tried.at(0)))
      return "refused: " + text_of(plan != nullptr ? console::answer(plan->tried.at(0)) : answer) + "\n";
    std::string out;
    for (const auto& w : plan->tried.at(0).warnings) out += "warning: " + w.text + "\n";
    for (const auto& line : plan->others) out += "undone: " + line + "\n";
    return out.empty() ? "no warning\n" : out;
  }

  // Empty if the resource serves.
  std::string about(const resource_name& r) {
    const auto s = status({});
    if (!std::ranges::find(s.cluster->services, r, &console::service_line::resource)->cause) return {};
    const auto why = answer_to<console::explanation>(console::ask_why{r.text});
    std::string out;
    for (const auto& line : why.now) out += line + "\n";
    if (why.cause) out += "cause: " + text_of(*why.cause) + "\n";
    return out + "wait: " + verdict({r.text});
  }

  // The page shows the problems of `status` and the answer of `why`. Returns nothing: a disagreement is a violation.
  std::string conflicts(const resource_name& r) {
    const auto alone = [](const std::function<std::string()>& ask) {
      return *texts_of(in_copy([&] { return facts{{topic::answers, ask()}}; }), topic::answers).begin();
    };
    const auto of_why = alone([&] {
      const auto cause = answer_to<console::explanation>(console::ask_why{r.text}).cause;
      return cause ? cause->what : "";
    });
    const auto of_wait = alone([&] { return verdict({r.text}); });
    const auto of_dry_run =
        alone([&] { return dry_run({directive_kind::target_role, r.text, false, config::role::started}); });
    const auto s = status({});
    const auto& line = *std::ranges::find(s.cluster->services, r, &console::service_line::resource);
    const auto expect = [&](bool holds, std::string_view who, const std::string& said) {
      if (!holds) throw std::runtime_error(fmt::format("{} says '{}', but the cause is '{}'", who, said, of_why));
    };
    expect(of_why == (line.cause ? line.cause->what : ""), "status", line.cause ? line.cause->what : "");
    if (!line.cause || line.now == console::service_state::stopped) return {};
    const auto problem = std::ranges::find_if(
        s.health->problems, [&](const auto& p) { return lists(p, r) && names_cause(p, *line.cause); });
    expect(problem != s.health->problems.end(), "status", "no such problem");
    expect(!of_wait.starts_with("blocked") || of_wait.contains(problem->cause.what) ||
               of_wait.contains("fencing of " + line.cause->node.text + " has failed"),
           "the wait", of_wait);
    const bool is_down =
        std::ranges::none_of(s.cluster->holders, [&](const auto& h) { return h.resource == r && serves(h); });
    if (is_down && (line.now == console::service_state::nowhere || line.cause->kind == "maintenance" ||
                    line.cause->kind == "node-unclean"))
      expect(of_dry_run.contains(of_why), "the dry run", of_dry_run);
    return {};
  }

  std::string rehearsal() {
    const auto& config = c_.log().config();
    std::vector<cli::loss> all;
    const auto lose = [&](cli::lost_thing kind, const std::string& name, const std::vector<node_name>& nodes) {
      const console::ask_plan question{
          .failing = nodes, .with_effects = true, .cut_off = kind == cli::lost_thing::network};
      const auto planned = answer_to<console::plan_answer>(question);
      all.push_back(cli::judge_loss(kind, name, config, planned, cli::agent_times(config, {})));
    };
    lose(cli::lost_thing::node, "n1", {busy_node});
    lose(cli::lost_thing::node, "n2", {tape_node});
    if (config.nodes.size() > 2) lose(cli::lost_thing::pair, "n2 and n3", {tape_node, node_name{"n3"}});
    lose(cli::lost_thing::network, "1", machine_names(config.nodes.size()));
    return cli::rehearsal_text(all);
  }

  test_cluster& c_;
  node_name node_;
  std::string text_;
  facts found_;
};

std::string path_of(const cluster_state& state) {
  auto name = state.name;
  std::ranges::replace(name, ' ', '-');
  return "tests/simulated/requests/answers/" + name + ".txt";
}

// Times and counters follow from the order of messages, which any change of the daemon can shift.
std::string without_numbers(const std::string& text) {
  static const std::regex number(R"(\d{4}-\d\d-\d\d [\d:]+Z|\b[\d.]+(ms|s|min| times)\b|)"
                                 R"((attempt |tries: |#|[oO]peration (\w+ )?|fail count )\d+)");
  return std::regex_replace(text, number, "<N>");
}

void check_pinned(const std::string& path, const std::string& text) {
  if (std::getenv("TROUPE_REWRITE_ANSWERS") != nullptr) std::ofstream(path) << text;
  std::stringstream pinned;
  pinned << std::ifstream(path).rdbuf();
  std::istringstream actual(text);
  std::string was;
  std::string is;
  int at = 0;
  for (int line = 1; was == is && (pinned || actual); ++line) {
    if (!std::getline(pinned, was)) was.clear();
    if (!std::getline(actual, is)) is.clear();
    at = line;
  }
  CHECK_MESSAGE(was == is, fmt::format("{}:{}", path, at));
}

TEST_CASE("answers: status, why, waits, dry runs and rehearsals are as pinned, and name the same cause") {
  const auto states = explained_states();
  std::vector<std::string> texts(states.size());
  for (const auto& shape : {cluster_shape{.name = "pair", .full_nodes = 2, .has_addresses = true}, {"three", 3}}) {
    test_cluster c(shape, {});
    for (std::size_t i = 0; i < states.size(); ++i) {
      if (states[i].name == "a pair is split" && !shape.has_addresses) continue;
      const auto found = in_copy([&] {
        states[i].enter(c);
        return interview(c).run();
      });
      for (const auto& text : texts_of(found, topic::violation))
        FAIL_CHECK(fmt::format("{}/{}: {}", shape.name, states[i].name, text));
      for (const auto& text : texts_of(found, topic::answers)) texts[i] += "=== " + shape.name + "\n" + text;
    }
  }
  for (std::size_t i = 0; i < states.size(); ++i) check_pinned(path_of(states[i]), without_numbers(texts[i]));
}

} // namespace troupe::sim::request_matrix::answers
