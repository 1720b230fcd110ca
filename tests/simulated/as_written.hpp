// For tests of what a key of cluster.toml comes to: the text is read, sent over the wire, formed into a cluster, and
// then the leader's own cores and the kernel carry it out, with nodes that do as they are told (supervisor/plan).
#pragma once

#include "actors/cluster/testing/script.hpp"
#include "actors/scheduler/native/explain.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/keys.hpp"
#include "messages/config/config_codec.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

namespace troupe::as_written {

using command::directive_kind;
using conf::cluster_text::dummy;
using lines = std::vector<std::string>;

// The name ends with a digit.
inline std::string node(const std::string& name, const std::string& more = {}) {
  public_key key;
  key.bytes[0] = static_cast<std::byte>(name.front());
  key.bytes[1] = static_cast<std::byte>(name.back());
  return "[node." + name + "]\nkey = \"" + conf::text_of(key) + "\"\naddresses = [\"10.0." +
         std::to_string(static_cast<int>(name.front())) + "." + name.back() + ":5410\"]\n" + more;
}

inline std::string three(const std::string& each = {}) {
  return node("n1", each) + node("n2", each) + node("n3", each);
}

inline std::string prefers(const std::string& what, const std::string& where, const std::string& how = "100") {
  return "[[location]]\nresource = \"" + what + "\"\nnode = \"" + where + "\"\nscore = " + how + "\n";
}

inline std::string whole(const std::string& text, const std::string& settings) {
  return conf::cluster_text::head + settings + text + conf::cluster_text::device;
}

// Whatever is read is also written and sent, and stays the same.
inline config::cluster read_text(const std::string& text) {
  conf::diagnostics found;
  auto c = conf::parse_cluster_file(text, found);
  REQUIRE_MESSAGE(c, found.text("cluster.toml"));
  CHECK(config::decode_cluster(config::encode(*c)).value() == *c);
  CHECK(conf::parse_cluster_file(conf::toml_text(conf::sections_of(*c)), found) == c);
  return *c;
}

inline std::string said_of(const std::string& text) {
  conf::diagnostics found;
  (void)conf::parse_cluster_file(whole(text, {}), found);
  return found.text("f");
}

class world : public cluster::test::script {
public:
  explicit world(const config::cluster& c)
    : script(c) {
    for (const auto& n : c.nodes)
      if (n.runs_in.empty()) join(n.name.text.c_str());
  }
  explicit world(const std::string& text, const std::string& settings = {})
    : world(read_text(whole(text, settings))) {}

  // All that is due is done. Its acts and fencings, by wave; those of one wave are joined by "+".
  lines go(const supervisor::plan_question& asked = {}) {
    auto plan = supervisor::make_plan(s, asked, node_name{s.constitution().voters.front().node});
    REQUIRE(plan.refused.empty());
    REQUIRE_FALSE(plan.cut);
    s = std::move(plan.after);
    clock = s.now();
    waits.clear();
    for (const auto& w : plan.waits) waits.push_back(text_of(w));
    std::map<std::uint32_t, std::string> waves;
    for (const auto& step : plan.steps)
      if (step.kind == supervisor::step_kind::act || step.kind == supervisor::step_kind::fence)
        waves[step.wave] += (waves[step.wave].empty() ? "" : " + ") + step.text.substr(0, step.text.find(" with "));
    lines out;
    for (auto& [number, text] : waves) out.push_back(std::move(text));
    return out;
  }

  // Where these are held: "a b" -> "n1, n2 n3*"; "-": nowhere; "*": promoted.
  [[nodiscard]] std::string at(const lines& resources) const {
    std::string all;
    for (const auto& r : resources) {
      std::string one;
      for_each_holder_of(s, resource_name{r}, [&](const cluster::holder_key& key, const cluster::holder& h) {
        one += (one.empty() ? "" : " ") + key.node.text + (h.role == config::role::promoted ? "*" : "");
      });
      all += (all.empty() ? "" : ", ") + (one.empty() ? "-" : one);
    }
    return all;
  }

  [[nodiscard]] std::string why(const char* resource) const {
    std::string all;
    for (const auto& line : lines_of(*explain(scheduler::place_cluster(s), resource_name{resource})))
      all += line + "\n";
    return all;
  }

  void direct(directive_kind kind, const char* subject, const char* to = "") {
    REQUIRE(operator_says(command::directive{.kind = kind, .subject = subject, .to = node_name{to}}) == refusal::none);
  }
  void lift(directive_kind kind, const char* subject) {
    REQUIRE(operator_says(command::directive{.kind = kind, .subject = subject, .lifted = true}) == refusal::none);
  }
  void note(const char* of, const char* name, const char* value) {
    REQUIRE(say(command::attributes{{{node_name{of}, command::lifetime::reboot, name, value}}}, of) == refusal::none);
  }
  void fails(const char* resource, const char* where, std::int32_t exit_code = 7, config::consequence then = {}) {
    REQUIRE(report(where, {command::monitored{resource_name{resource}, 0, false, exit_code, "", then}}) ==
            refusal::none);
  }

  lines waits; // after the last go()
};

inline bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

} // namespace troupe::as_written
