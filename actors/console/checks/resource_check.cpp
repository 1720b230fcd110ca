#include "actors/console/checks/resource_check.hpp"

#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/resource/verdict.hpp"
#include "agents/alert/run_as.hpp"
#include "agents/health/check.hpp"
#include "agents/lsb/script.hpp"
#include "agents/metadata.hpp"
#include "agents/output_tail.hpp"
#include "agents/systemd/resource_units.hpp"
#include "agents/text.hpp"
#include "conf/sealed.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::console::checks {

namespace {

using agents::ocf::code;

bool exits_with(const agents::outcome& how, code expected) {
  return resource::answer(how) == static_cast<std::int32_t>(expected);
}

bool provides_no_files(const config::resource& r) {
  static constexpr std::array addresses{"IPaddr",   "IPaddr2",          "IPv6addr", "IPsrcaddr",
                                        "Route",    "awsvip",           "awseip",   "aws-vpc-move-ip",
                                        "azure-lb", "gcp-vpc-move-vip", "portblock"};
  return config::is_address(r) || std::ranges::count(addresses, r.agent.type) > 0;
}

resource::blueprint blueprint_of(const cluster::state& s, const eligibility& where, const config::resource& r) {
  const auto& configured = *cluster::standing_of(s, r.name);
  resource::blueprint out{
      configured.defined_at, std::make_shared<config::resource>(r), {}, where.order().notifies(r.name)};
  if (r.clone || r.promotable || configured.may != cluster::allowance{}) out.copies = configured.may;
  return out;
}

resource::agent_call plain_call(agents::command run, std::string name) {
  resource::agent_call out;
  out.programs = {run.arguments.at(0)};
  out.call = std::move(run);
  out.call.timeout = resource::usual_probe_timeout;
  out.call.grace = resource::kill_grace;
  out.agent = std::move(name);
  return out;
}

resource::agent_call unit_query(const std::string& unit) {
  auto show = agents::systemd::show(unit);
  show.arguments.insert(show.arguments.begin() + 1, "--property=ExecStart,RootDirectory,RootImage");
  return plain_call(std::move(show), unit);
}

// From lines such as "ExecStart={ path=/usr/sbin/nginx ; argv[]=... ; ignore_errors=no ; ... }".
std::vector<std::string> programs_of_unit(const std::string& shown) {
  constexpr std::string_view prefix = "ExecStart={ path=";
  std::vector<std::string> out;
  std::istringstream lines(shown);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("RootDirectory=/") || line.starts_with("RootImage=/")) return {};
    if (line.starts_with(prefix) && line.find("; ignore_errors=no") != std::string::npos)
      out.push_back(line.substr(prefix.size(), line.find(" ;") - prefix.size()));
  }
  return out;
}

// The tests of the daemon itself. They also show what a single run cannot, such as processes that are left behind.
void add_failed_tracks(std::vector<check_line>& out, const cluster::state& s, const config::resource& r,
                       const node_name& self) {
  for (const auto& c : cluster::conditions_of(r)) {
    const auto* found = c.is_check() && c.applies_to(self) ? cluster::result_of(s, self, c.id) : nullptr;
    if (found != nullptr && found->is == address::verdict::failed)
      out.push_back({check_kind::monitor, check_result::warning, {}, "a track has failed: " + found->cause});
  }
}

agents::health::local_node local_node_of(const config::node& self) {
  return {self.name.text, self.addresses.empty() ? std::string() : self.addresses.front().host};
}

// Another action of an OCF agent, in the environment of a start.
resource::agent_call as_action(resource::agent_call start, const char* action) {
  start.call.arguments.at(1) = start.call.environment["OCF_RESKEY_CRM_meta_name"] = action;
  start.call.environment["OCF_CHECK_LEVEL"] = "10"; // OCF 1.1: validate the host too, not only the parameters
  start.call.timeout = std::min(start.call.timeout, longest_check_call);
  return start;
}

check_line failure_line_of(check_kind kind, const resource::agent_call& call, const agents::outcome& how) {
  check_line out{kind, check_result::failed, call.agent, resource::of_action(how, call.agent, call.call.timeout).note};
  out.exit_code = resource::answer(how);
  if (const auto* ended = std::get_if<agents::exited>(&how)) out.output = agents::output_tail(*ended);
  return out;
}

} // namespace

std::vector<check_line> check_secrets(const cluster::state& s, const node_name& node,
                                      const config::parameters& params) {
  const auto* configured = config::find_node(s.config().value, node);
  std::vector<check_line> out;
  for (const auto& name : config::secrets_in(params)) {
    const auto* sealed =
        s.find(cluster::attribute_key{node, command::lifetime::forever, std::string(config::secret_attribute) + name});
    if (sealed != nullptr && configured != nullptr && conf::is_sealed_for(configured->key, sealed->value.value))
      out.push_back({check_kind::secret, check_result::passed, name});
    else
      out.push_back({check_kind::secret, check_result::failed, name,
                     fmt::format("not set for this node. Run `troupe secret set {}`", name)});
  }
  return out;
}

resource_check::resource_check(const cluster::state& s, const eligibility& where, const resource::agent_place& here,
                               const resource_name& name, check_task task) {
  if (name.text.starts_with(new_units_prefix)) {
    plan_new_units(s.config().value, name.text.substr(new_units_prefix.size()));
    return;
  }
  if (name.text.starts_with(new_resource_prefix)) {
    plan_new_resource(here, name.text.substr(new_resource_prefix.size()));
    return;
  }
  const auto* r = where.definition(name);
  if (r == nullptr) {
    lines_.push_back({check_kind::agent, check_result::unchecked, {}, "the resource is no longer configured"});
    return;
  }
  auto how = blueprint_of(s, where, *r);
  if (r->agent.standard == "systemd") unit_ = agents::systemd::unit_name(r->agent.type);
  if (task == check_task::probe || task == check_task::stability) {
    must_run_ = task == check_task::stability;
    // The kernel already counts an instance that the cluster knows.
    if (!must_run_ && cluster::may_be_active_on(s, name, here.self).active != 0) return;
    if (config::is_address(*r))
      address_.emplace(*r, task);
    else
      steps_.push_back({purpose::probe, unit_.empty() ? resource::probe_of(here, {name}, how) : unit_query(unit_)});
    return;
  }
  if (!where.could_run(name, here.self)) return;
  for (const auto& d : where.missing_dependencies(name, here.self))
    (provides_no_files(*where.definition(d.resource)) ? missing_address_ : missing_dependency_) = d.resource;
  lines_ = check_secrets(s, here.self, r->params);
  const bool has_secrets = std::ranges::count(lines_, check_result::failed, &check_line::result) == 0;
  bool is_held = false;
  cluster::for_each_holder_of(s, name, [&](const auto&, const auto&) { is_held = true; });
  if (!unit_.empty()) {
    agents::systemd::survey_scope scope{{}, {unit_}, agents::systemd::covered_units(s.config().value)};
    scope.filesystems = agents::systemd::single_filesystems(s.config().value);
    if (agents::systemd::exclusive_units(s.config().value).contains(unit_)) scope.exclusive = {unit_};
    survey_.emplace(std::move(scope));
  }
  plan_drill(here, how, is_held);
  for (const auto& c : cluster::conditions_of(*r))
    if (const auto is = cluster::reach_of(s, c.id, here.self).is;
        is == cluster::reach::silent || is == cluster::reach::cut_off)
      lines_.push_back({check_kind::interface, check_result::failed, c.link->ip,
                        "this node reaches no other node on that network. Check its VLAN and switch port"});
  add_failed_tracks(lines_, s, *r, here.self);
  const auto* self = config::find_node(s.config().value, here.self);
  if (self == nullptr || (!r->drill && r->tracks.empty())) return;
  config::cluster alone;
  alone.resources.push_back(*r);
  passwords_.learn(alone);
  plan_tracks(here, *r, *self);
  // The command gets the agent's environment, so without a secret it would only repeat that failure.
  if (r->drill && has_secrets) plan_command(here, how, *self);
}

resource_check::resource_check(const std::string& ip, const std::string& interface) {
  config::resource r;
  r.params = {{"ip", ip}, {"interface", interface}};
  address_.emplace(r, check_task::new_address);
}

void resource_check::plan_new_units(const config::cluster& c, const std::string& units) {
  agents::systemd::survey_scope scope{.covered = agents::systemd::covered_units(c),
                                      .filesystems = agents::systemd::single_filesystems(c)};
  std::istringstream names(units);
  for (std::string unit; names >> unit;) scope.exclusive.insert(unit), scope.covered.insert(unit);
  survey_.emplace(std::move(scope));
  continue_survey();
}

void resource_check::plan_new_resource(const resource::agent_place& here, const std::string& description) {
  config::resource r;
  r.name.text = "new";
  r.agent = {"ocf", "troupe", {}};
  r.start_timeout = longest_check_call;
  std::istringstream lines(description);
  std::getline(lines, r.agent.type);
  for (std::string name, value; std::getline(lines, name, '=') && std::getline(lines, value);)
    if (config::secret_in(value).empty()) r.params[name] = value;
  plan_drill(here, {{}, std::make_shared<config::resource>(std::move(r)), {}}, false);
}

void resource_check::plan_drill(const resource::agent_place& here, const resource::blueprint& how, bool is_held) {
  const auto& r = *how.definition;
  if (config::is_address(r)) {
    address_.emplace(r, check_task::resource, here.self, is_held);
    plan_hooks(r, here.self);
  } else if (!unit_.empty()) {
    steps_.push_back({purpose::unit, unit_query(unit_)});
  } else if (r.agent.standard == agents::lsb::standard) {
    steps_.push_back({purpose::script, resource::probe_of(here, {r.name}, how)});
  } else if (auto start = resource::call_for(here, {r.name}, how, config::action::start); start.refused) {
    lines_.push_back(failure_line_of(check_kind::agent, start, *start.refused));
  } else {
    steps_.push_back({purpose::metadata, as_action(start, "meta-data")});
  }
  if (r.check && !r.check->command.empty()) plan_program(r.check->command.front());
}

void resource_check::plan_command(const resource::agent_place& here, const resource::blueprint& how,
                                  const config::node& self) {
  const auto& r = *how.definition;
  if (r.drill->command.empty()) return;
  config::health_check test;
  test.command = r.drill->command;
  test.timeout = std::min(r.drill->timeout, longest_check_call);
  auto environment = resource::call_for(here, {r.name}, how, config::action::start).call.environment;
  environment.merge(agents::base_environment(here.where.variables)); // the call for a systemd unit has none
  auto call = plain_call(agents::health::program_for(test, local_node_of(self), environment), test.command[0]);
  call.call.timeout = test.timeout;
  steps_.push_back({purpose::command, std::move(call)});
}

void resource_check::plan_tracks(const resource::agent_place& here, const config::resource& r,
                                 const config::node& self) {
  for (const auto& t : r.tracks) {
    if (t.command.empty() || (!t.nodes.empty() && std::ranges::count(t.nodes, self.name) == 0)) continue;
    auto call =
        plain_call(agents::health::program_for(t, local_node_of(self), agents::base_environment(here.where.variables)),
                   t.command.front());
    call.call.timeout = std::min(t.timeout, longest_check_call);
    steps_.push_back({t.weight == 0 ? purpose::track : purpose::weighted_track, std::move(call)});
  }
}

void resource_check::plan_program(const std::string& path) {
  if (path.starts_with('/'))
    steps_.push_back({purpose::program, plain_call({{"/usr/bin/test", "-x", path}, {}, {}}, path)});
}

// With a user, the test also shows that the user exists and may run the program.
void resource_check::plan_hooks(const config::resource& r, const node_name& self) {
  std::set<std::pair<std::string, std::string>> programs; // with their users
  for (const auto& h : r.hooks)
    if (h.nodes.empty() || std::ranges::count(h.nodes, self) > 0) programs.emplace(h.command.at(0), h.user);
  for (const auto& [path, user] : programs) {
    if (user.empty()) {
      plan_program(path);
      continue;
    }
    auto test = agents::alert::as_user(user, {{"/usr/bin/test", "-x", path}, {}, {}});
    steps_.push_back({purpose::user_program, plain_call(std::move(test), path)});
  }
}

std::optional<agents::address::question> resource_check::inspection() const {
  return address_ ? std::optional(address_->to_inspect()) : std::nullopt;
}

std::vector<agents::address::neighbour_question>
resource_check::inspected(const result<agents::address::survey>& found) {
  TROUPE_ASSERT(address_.has_value(), "an inspection was due");
  for (auto& line : address_->judge(found)) lines_.push_back(std::move(line));
  auto questions = address_->to_ask(found);
  if (questions.empty()) address_.reset();
  return questions;
}

void resource_check::answered(const result<agents::address::neighbour_answers>& answers) {
  TROUPE_ASSERT(address_.has_value(), "the neighbours were asked");
  for (auto& line : address_->judge(answers)) lines_.push_back(std::move(line));
  address_.reset();
}

std::optional<agents::command> resource_check::next() const {
  if (steps_.empty()) return std::nullopt;
  const auto& what = steps_.front().what;
  auto run = what.call;
  run.arguments.at(0) = what.programs.empty() ? "" : what.programs.front();
  return run;
}

void resource_check::ended(const agents::outcome& how) {
  TROUPE_ASSERT(!steps_.empty(), "a program was running");
  if (auto& candidates = steps_.front().what.programs; resource::missing(how) && candidates.size() > 1) {
    candidates.erase(candidates.begin());
    return;
  }
  auto done = std::move(steps_.front());
  steps_.pop_front();
  switch (done.is) {
  case purpose::metadata:
  case purpose::script: return judge_agent(done, how);
  case purpose::validate: return judge_validation(done, how);
  case purpose::command: return add_dependent(command_line(done, how));
  case purpose::track:
  case purpose::weighted_track: return judge_track(done, how);
  case purpose::unit: return judge_unit(done, how);
  case purpose::survey: return survey_->ended(how), continue_survey();
  case purpose::probe: return judge_probe(done, how);
  case purpose::user_program: return judge_user_program(done, how);
  case purpose::program:
    if (exits_with(how, code::success))
      return add_dependent({check_kind::program, check_result::passed, done.what.agent});
    return add_dependent({check_kind::program, check_result::failed, done.what.agent, "missing or not executable"});
  }
}

// For a check that may need the files of another resource, such as a mount.
void resource_check::add_dependent(check_line line) {
  if (!missing_dependency_.empty()) line.missing_dependency = missing_dependency_;
  if (line.result == check_result::failed && !line.missing_dependency.empty()) line.result = check_result::inconclusive;
  lines_.push_back(std::move(line));
}

void resource_check::judge_agent(const step& done, const agents::outcome& how) {
  constexpr std::int32_t cannot_execute = 126; // from here on, exit codes come from the shell or a signal
  bool runs = resource::answer(how).value_or(cannot_execute) < cannot_execute;
  check_line passed{check_kind::agent, check_result::passed, done.what.agent};
  if (done.is == purpose::script) { // it may be a link to shared storage
    bool usable = runs && !exits_with(how, code::installed);
    return add_dependent(usable ? passed : failure_line_of(check_kind::agent, done.what, how));
  }
  lines_.push_back(runs ? passed : failure_line_of(check_kind::agent, done.what, how));
  // Without the agent or a secret, validate-all would only repeat that failure.
  if (std::ranges::count(lines_, check_result::failed, &check_line::result) > 0) return;
  auto described = agents::parse_metadata(std::get<agents::exited>(how).output);
  // A shell that cannot read the agent's library also exits with 2, for every action.
  advertises_validation_ = described ? described->can("validate-all") : !exits_with(how, code::success);
  steps_.push_front({purpose::validate, as_action(done.what, "validate-all")});
}

void resource_check::judge_validation(const step& done, const agents::outcome& how) {
  if (exits_with(how, code::unimplemented) || (exits_with(how, code::arguments) && !advertises_validation_))
    return lines_.push_back(
        {check_kind::validate, check_result::skipped, done.what.agent, "not supported by the agent"});
  auto line = exits_with(how, code::success) ? check_line{check_kind::validate, check_result::passed, done.what.agent}
                                             : failure_line_of(check_kind::validate, done.what, how);
  // A configuration test may bind to a virtual IP, but no address explains missing software.
  if (!exits_with(how, code::installed)) line.missing_dependency = missing_address_;
  add_dependent(std::move(line));
}

check_line resource_check::command_line(const step& done, const agents::outcome& how) const {
  check_line line{check_kind::command, check_result::passed, done.what.agent};
  if (!exits_with(how, code::success)) {
    line = failure_line_of(check_kind::command, done.what, how);
    // The exit codes of a command are not those of OCF.
    if (line.exit_code) line.detail = fmt::format("exit code {}", *line.exit_code);
    if (const auto* refused = std::get_if<agents::not_started>(&how)) line.detail = "cannot run: " + refused->reason;
  }
  line.output = passwords_.masked(line.output);
  // `nginx -t` binds to the virtual IP, but no address explains a missing program.
  if (std::holds_alternative<agents::exited>(how)) line.missing_dependency = missing_address_;
  return line;
}

// A track with a weight may fail on purpose, to mark the nodes that are less suitable. But it must be able to run.
void resource_check::judge_track(const step& done, const agents::outcome& how) {
  constexpr std::int32_t cannot_execute = 126;
  auto line = command_line(done, how);
  if (line.result == check_result::failed && done.is == purpose::weighted_track &&
      line.exit_code.value_or(cannot_execute) < cannot_execute)
    line.result = check_result::warning;
  add_dependent(std::move(line));
}

void resource_check::judge_user_program(const step& done, const agents::outcome& how) {
  if (exits_with(how, code::success))
    return add_dependent({check_kind::program, check_result::passed, done.what.agent});
  auto line = failure_line_of(check_kind::program, done.what, how);
  // `test` is silent. Any output tells why the user could not be changed.
  if (line.exit_code)
    line.detail = line.output.empty() ? "missing, or not executable for the user of the hook"
                                      : agents::sentence(std::exchange(line.output, {}));
  add_dependent(std::move(line));
}

void resource_check::judge_unit(const step& done, const agents::outcome& how) {
  if (!exits_with(how, code::success)) return lines_.push_back(failure_line_of(check_kind::unit, done.what, how));
  const auto& shown = std::get<agents::exited>(how).output;
  auto state = agents::systemd::read_state(shown);
  if (state.load != "loaded")
    return lines_.push_back({check_kind::unit, check_result::failed, unit_,
                             state.load == "not-found"
                                 ? "not installed"
                                 : fmt::format("its load state is {}. See `systemctl status {}`", state.load, unit_)});
  for (const auto& path : programs_of_unit(shown)) plan_program(path);
  continue_survey();
}

void resource_check::continue_survey() {
  if (auto call = survey_->next()) return steps_.push_front({purpose::survey, plain_call(std::move(*call), unit_)});
  if (survey_->failed())
    return lines_.push_back({check_kind::unit, check_result::unchecked, unit_, "systemd does not respond"});
  if (survey_->obstacles().empty()) lines_.push_back({check_kind::unit, check_result::passed, unit_});
  for (const auto& o : survey_->obstacles()) {
    if (unit_.empty())
      lines_.push_back({check_kind::unit, check_result::failed, o.unit + " " + o.culprit, text_of(o)});
    else
      lines_.push_back({check_kind::unit, check_result::warning, o.culprit, text_of(o)});
  }
}

void resource_check::judge_probe(const step& done, const agents::outcome& how) {
  auto seen = done.what.script.empty() ? how : agents::lsb::as_ocf(how, done.what.script);
  auto found = resource::of_probe(seen).found;
  bool runs = found == command::finding::started || found == command::finding::promoted;
  bool stopped = found == command::finding::not_held || resource::missing(seen) || exits_with(seen, code::configured);
  if (!unit_.empty() && exits_with(how, code::success)) {
    stopped = agents::systemd::is_down(agents::systemd::read_state(std::get<agents::exited>(how).output));
    runs = !stopped;
  }
  if (must_run_ && (runs || stopped)) return lines_.push_back(stability_line(runs));
  if (must_run_) return lines_.push_back(failure_line_of(check_kind::monitor, done.what, seen));
  if (stopped) return lines_.push_back({check_kind::probe, check_result::passed});
  if (runs) return lines_.push_back({check_kind::probe, check_result::failed});
  lines_.push_back(failure_line_of(check_kind::probe, done.what, seen));
  lines_.back().result = check_result::unchecked;
}

} // namespace troupe::console::checks
