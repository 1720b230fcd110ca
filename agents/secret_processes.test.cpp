#include "agents/secret_processes.hpp"

#include "messages/config/secret_reference.hpp"

#include <doctest/doctest.h>

namespace troupe::secret_processes_test {

using namespace agents;
using agents::command;

// Starts nothing: it keeps what it is told, and answers as an agent that repeats all it knows.
struct talkative final : processes {
  std::optional<command> started;
  void run(const scope_name&, command run, done on_end) override {
    started = run;
    std::string all = run.input;
    for (const auto& [name, value] : run.environment) all += name + "=" + value + "\n";
    on_end(exited{0, false, all, all, false});
  }
  void end_slice(const std::string&, duration, done) override {}
  void end_scope(const scope_name&, duration, done) override {}
  void watch(const watched&, gone) override {}
  void find_busy(std::vector<std::string>, std::function<void(std::vector<std::string>)>) override {}
  void list(std::function<void(result<living>)>) override {}
};

struct stage {
  talkative real;
  secret_processes secrets{real, [](const std::string& name) {
                             return name == "ipmi" ? std::optional<std::string>("hunter2") : std::nullopt;
                           }};
  exited run(command what) {
    outcome ended;
    secrets.run({"db", "1"}, std::move(what), [&](outcome how) { ended = std::move(how); });
    return std::get<exited>(ended);
  }
};

command of_resource(const char* action, const char* secret) {
  return {{"/agent", action},
          {{"OCF_RESKEY_user", "x"}, {"OCF_RESKEY_password", config::secret_reference(secret)}},
          {},
          {},
          {}};
}

TEST_CASE("an agent gets the value, and whoever listens to it does not") {
  stage s;
  auto ended = s.run(of_resource("start", "ipmi"));
  CHECK(s.real.started->environment.at("OCF_RESKEY_password") == "hunter2");
  CHECK(ended.output == "OCF_RESKEY_password=(secret)\nOCF_RESKEY_user=x\n");
  CHECK(ended.error_output == ended.output);

  ended = s.run({{"/fence"}, {}, "action=off\npasswd=" + config::secret_reference("ipmi") + "\nplug=3\n", {}, {}});
  CHECK(s.real.started->input == "action=off\npasswd=hunter2\nplug=3\n");
  CHECK(ended.output == "action=off\npasswd=(secret)\nplug=3\n");
}

TEST_CASE("a secret that begins with another one is masked whole") {
  talkative real;
  secret_processes secrets(real, [](const std::string& name) {
    return std::optional<std::string>(name == "long" ? "hunter2000" : "hunter2");
  });
  std::string said;
  secrets.run({"db", "1"},
              {{"/agent", "start"},
               {{"a", config::secret_reference("short")}, {"b", config::secret_reference("long")}},
               {},
               {},
               {}},
              [&](outcome how) { said = std::get<exited>(how).output; });
  CHECK(said == "a=(secret)\nb=(secret)\n");
}

TEST_CASE("what this node cannot read begins nothing") {
  stage s;
  const std::string why = "secret other is not set for this node; run `troupe secret set other`\n";
  for (const char* action : {"start", "promote"}) {
    auto ended = s.run(of_resource(action, "other"));
    CHECK(ended.status == 6);
    CHECK(ended.error_output == "ocf-exit-reason:" + why);
  }
  auto ended = s.run({{"/fence"}, {}, "passwd=" + config::secret_reference("other") + "\n", {}, {}});
  CHECK(ended.status == 6);
  CHECK(ended.error_output == why);
  CHECK(!s.real.started);
}

TEST_CASE("who describes himself is told none, and his words stay as they are") {
  stage s;
  auto ended = s.run({{"/fence"}, {}, "action=metadata\npasswd=" + config::secret_reference("ipmi") + "\n", {}, {}});
  CHECK(s.real.started->input == "action=metadata\npasswd=\n");
  CHECK(ended.output == s.real.started->input);
}

TEST_CASE("but what runs is looked at and stopped without it") {
  stage s;
  for (const char* action : {"monitor", "stop"}) {
    CHECK(s.run(of_resource(action, "other")).status == 0);
    CHECK(s.real.started->environment == std::map<std::string, std::string>{{"OCF_RESKEY_user", "x"}});
  }
}

TEST_CASE("a password that stands in the configuration is masked as well") {
  stage s;
  auto ended = s.run(
      {{"/agent", "start"}, {{"OCF_RESKEY_pass", "in-the-file"}, {"OCF_RESKEY_password_file", "/etc/db"}}, {}, {}, {}});
  CHECK(s.real.started->environment.at("OCF_RESKEY_pass") == "in-the-file");
  CHECK(ended.output == "OCF_RESKEY_pass=(secret)\nOCF_RESKEY_password_file=/etc/db\n");
  ended = s.run({{"/fence"}, {}, "action=off\nauth=off\npasswd=a=b c\nplug=3\n", {}, {}});
  CHECK(ended.output == "action=off\nauth=off\npasswd=(secret)\nplug=3\n"); // "off" is an answer, too
  ended = s.run({{"/fence"}, {}, "url=https://root:in-the-url@bmc\n", {}, {}});
  CHECK(ended.output == "url=https://root:(secret)@bmc\n");
  ended = s.run({{"/check", "--password", "in-a-word"}, {{"NOTE", "in-a-word"}}, {}, {}, {}});
  CHECK(ended.output == "NOTE=(secret)\n");
}

TEST_CASE("the node's variables are masked for each program that gets them, and its other secrets only in prose") {
  talkative real;
  const variable_map variables{{"https_proxy", "http://svc:hunter2@proxy:3128"}};
  auto all = std::make_shared<conf::secrets>();
  all->learn_variable("https_proxy", variables.at("https_proxy"));
  all->learn_value("active");
  secret_processes masking(
      real, [](const std::string&) { return std::optional<std::string>(); }, variables, [&] { return all; });
  auto output_of = [&](bool prose) {
    std::string out;
    masking.run({"db", "1"}, {{"/agent"}, variables, "active\n", {}, {}, prose},
                [&](outcome how) { out = std::get<exited>(how).output; });
    return out;
  };
  CHECK(output_of(false) == "active\nhttps_proxy=(value of https_proxy)\n");
  CHECK(output_of(true) == "(secret)\nhttps_proxy=(value of https_proxy)\n");
}

TEST_CASE("what an agent was once told stays masked when it has been replaced") {
  stage s;
  s.run(of_resource("start", "ipmi"));
  s.run({{"/agent", "start"}, {{"OCF_RESKEY_token", "in-the-file"}}, {}, {}, {}});
  const command repeats{{"/agent", "monitor"}, {{"kept", "hunter2 in-the-file"}}, {}, {}, {}};
  CHECK(s.run(repeats).output == "kept=(secret) (secret)\n");
  std::string said; // another's answer may be read to the letter
  s.secrets.run({"other", "1"}, repeats, [&](outcome how) { said = std::get<exited>(how).output; });
  CHECK(said == "kept=hunter2 in-the-file\n");
}

} // namespace troupe::secret_processes_test
