#include "agents/systemd/unit_survey.hpp"

#include "agents/plain_command/container_client.hpp"
#include "agents/systemd/shutdown_order.hpp"
#include "agents/systemd/unit_family.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace troupe::agents::systemd {

namespace survey_detail {

using names = std::vector<std::string>;

constexpr const char* survey_properties =
    "--property=Id,LoadState,ActiveState,UnitFileState,FragmentPath,SourcePath,Type,RemainAfterExit,StopWhenUnneeded,"
    "ConsistsOf,BoundBy,RequiredBy,WantedBy,UpheldBy,TriggeredBy,Triggers,PartOf,Wants,Requires,BindsTo,Upholds,After,"
    "ExecStart,ExecStop,ExecStopPost";

constexpr std::array<std::string_view, 11> boot_targets{
    "default.target",   "graphical.target", "multi-user.target", "basic.target", "sysinit.target", "local-fs.target",
    "remote-fs.target", "sockets.target",   "timers.target",     "paths.target", "swap.target"};

// They hold no data, and each machine has its own. NFS servers need the first two.
constexpr std::array<std::string_view, 13> kernel_filesystems{
    "nfsd",      "rpc_pipefs", "configfs", "debugfs", "tracefs", "fusectl",   "binfmt_misc",
    "hugetlbfs", "mqueue",     "proc",     "sysfs",   "bpf",     "securityfs"};

bool is_boot_target(std::string_view unit) {
  return std::ranges::count(boot_targets, unit) > 0;
}

bool has_dependencies_of_interest(std::string_view unit) {
  return !is_boot_target(unit) && !unit.ends_with(".slice") && !unit.ends_with(".device") && unit != "-.mount" &&
         unit != "tmp.mount" && unit != daemon_unit;
}

// The rules for one resource's unit.
class examination {
public:
  examination(unit_graph& graph, const survey_scope& scope, const std::string& unit, std::vector<obstacle>& out)
    : graph_(graph)
    , scope_(scope)
    , unit_(unit)
    , out_(out) {
    find_family();
  }

  void check_ownership() {
    check_alias();
    for (const auto& member : family_) {
      check_boot(member);
      check_container(member);
      if (member.ends_with(".target")) check_services(member);
    }
    check_mounts();
  }

  void check_order() {
    for (const auto& member : family_)
      if (const auto by = follows_daemon_by(graph_.find(member), graph_); !by.empty())
        add(obstacle_kind::early_stop, member,
            fmt::format("{} is ordered after {}, so at a reboot systemd stops it before the cluster can stop the "
                        "resources in their order",
                        member, by),
            fmt::format("remove {} from its After=, or put the node in standby before a reboot", by));
  }

private:
  void add(obstacle_kind kind, const std::string& culprit, std::string what, std::string fix) {
    out_.push_back({kind, unit_, culprit, std::move(what), std::move(fix)});
  }

  // The unit under its real name, its parts, and what it triggers.
  void find_family() {
    const auto& own = graph_.find(unit_);
    if (own.load != "loaded") return;
    family_.push_back(own.id);
    const auto add_members = [&](const names& units) {
      for (const auto& name : units)
        if (name != daemon_unit && !scope_.covered.contains(name) && !lists(family_, name) &&
            family_.size() < max_parts)
          family_.push_back(name);
    };
    add_members(own.triggered);
    for (std::size_t i = 0; i < family_.size(); ++i) add_members(graph_.find(family_[i]).parts);
  }

  void check_alias() {
    if (family_.empty() || family_.front() == unit_) return;
    add(obstacle_kind::alias, unit_, fmt::format("{} is an alias of {}", unit_, family_.front()),
        fmt::format("use the agent systemd:{}", family_.front()));
  }

  // The gate is enough against Upholds=, except for units that have none, and for mounts, which start before it.
  names starters_of(const std::string& unit) {
    const auto& s = graph_.find(unit);
    names out;
    for (const auto* list : {&s.wanted_by, &s.needed_by, &s.bound_by})
      out.insert(out.end(), list->begin(), list->end());
    if (unit != family_.front() || unit.ends_with(".mount"))
      out.insert(out.end(), s.upheld_by.begin(), s.upheld_by.end());
    return out;
  }

  // A boot may have another goal than the usual targets, and the target in [Install] need not be loaded.
  bool is_started_by_boot(const std::string& unit, const names& starters) {
    if (std::ranges::any_of(starters, is_boot_target)) return true;
    const auto& s = graph_.find(unit);
    if (!is_enabled(s) && s.enabled != "generated") return false;
    if (starters.empty()) return is_enabled(s) && s.triggered_by.empty() && s.part_of.empty();
    return std::ranges::any_of(starters, [&](const std::string& by) {
      return by.ends_with(".target") && !lists(family_, by) && !lists(s.part_of, by) && !scope_.covered.contains(by) &&
             graph_.find(by).active == "active";
    });
  }

  // From `unit` to the one that the boot starts. Empty: it does not start at boot, except through the family.
  names boot_chain(const std::string& unit) {
    std::map<std::string, std::string> starts{{unit, {}}};
    for (names open{unit}, next; !open.empty(); open = std::exchange(next, {}))
      for (const auto& name : open) {
        const auto starters = starters_of(name);
        if (is_started_by_boot(name, starters)) {
          names chain;
          for (auto at = name; !at.empty(); at = starts.at(at)) chain.insert(chain.begin(), at);
          return chain;
        }
        for (const auto& by : starters)
          if (!lists(family_, by) && starts.emplace(by, name).second) next.push_back(by);
      }
    return {};
  }

  // `systemctl disable` also deletes the link to a unit file outside systemd's directories.
  std::string disable_command(const std::string& unit) {
    const auto& s = graph_.find(unit);
    const auto* runtime = s.enabled == "enabled-runtime" ? " --runtime" : "";
    const auto word = [](const std::string& text) {
      return text.find_first_of("\\ ") == std::string::npos ? text : "'" + text + "'";
    };
    auto out = fmt::format("systemctl disable{} {}", runtime, word(unit));
    const auto file = s.fragment.empty() ? s.fragment : graph_.real_path(s.fragment);
    if (is_enabled(s) && !file.empty() && file.find("/systemd/") == std::string::npos)
      out += fmt::format(" && systemctl link{} {}", runtime, word(file));
    return out;
  }

  std::string way_to_disable(const std::string& unit) {
    const auto& s = graph_.find(unit);
    constexpr std::string_view reload = ", and run `systemctl daemon-reload`";
    if (is_enabled(s) || s.source.starts_with("/etc/init.d/") || s.source.starts_with("/etc/rc.d/"))
      return fmt::format("run `{}`", disable_command(unit));
    if (s.source.ends_with("fstab")) return fmt::format("add the option noauto to its line in {}{}", s.source, reload);
    if (s.source.find("/containers/systemd/") != std::string::npos)
      return fmt::format("remove the section [Install] from {}{}", s.source, reload);
    const auto starters = starters_of(unit);
    const auto target = std::ranges::find_if(starters, is_boot_target);
    return fmt::format("remove {} from the dependencies of {}{}", unit,
                       target != starters.end() ? *target
                       : starters.empty()       ? "the boot"
                                                : starters.front(),
                       reload);
  }

  void check_boot(const std::string& member) {
    const auto chain = boot_chain(member);
    if (chain.empty()) return;
    const auto enabled =
        std::ranges::find_if(chain, [&](auto& name) { return graph_.find(name).enabled == "enabled"; });
    const auto& cause = enabled != chain.end() ? *enabled : chain.back();
    const auto subject = member == family_.front() ? member : fmt::format("{}, which belongs to {},", member, unit_);
    if (cause == member)
      return add(obstacle_kind::starts_at_boot, member, subject + " starts at boot", way_to_disable(member));
    add(obstacle_kind::starts_at_boot, member, fmt::format("{} starts at boot, because {} does", subject, cause),
        fmt::format("remove the dependency of {} on {}, or keep {} from starting at boot: {}", chain.at(1), member,
                    cause, way_to_disable(cause)));
  }

  // systemd kills only the client, and the engine's daemon keeps the container running.
  void check_container(const std::string& member) {
    const auto& s = graph_.find(member);
    for (const auto& line : s.start_commands)
      if (const auto client = plain_command::container_client_in(line); !client.empty() && !s.has_stop_command)
        return add(
            obstacle_kind::loose_container, member,
            fmt::format("{} runs `{}` and has no ExecStop=, so its container can outlast a stop", member, client),
            "add an ExecStop= that stops the container, or use the agent ocf:troupe:container");
  }

  void check_services(const std::string& target) {
    const auto& own = graph_.find(target);
    for (const auto& name : own.pulled_in) {
      if (!name.ends_with(".service") || lists(family_, name) || scope_.covered.contains(name) ||
          lists(own.needed_by, name))
        continue;
      const auto& s = graph_.find(name);
      if (s.load != "loaded" || s.stops_when_unneeded || (s.is_oneshot && !s.remains_after_exit)) continue;
      add(obstacle_kind::loose_service, name, fmt::format("{} starts with {}, but does not stop with it", name, target),
          fmt::format("add PartOf={} to {}, or make it a cloned resource if it may run on every node", target, name));
    }
  }

  bool is_foreign_mount(const std::string& unit) {
    const auto& s = graph_.find(unit);
    if (s.load != "loaded" || s.fragment.empty() || std::ranges::count(kernel_filesystems, s.type) > 0) return false;
    const auto starts_at_boot = [&](const std::string& name) { return !boot_chain(name).empty(); };
    return !starts_at_boot(unit) && std::ranges::none_of(s.triggered_by, starts_at_boot);
  }

  void check_filesystem(const std::string& mount, const single_filesystem& of) {
    if (of.users.contains(unit_) || !is_foreign_mount(mount)) return;
    out_.push_back(untied_filesystem(unit_, mount, of));
  }

  // A mount that is a part is still mounted by a start on a second node, which the gate does not prevent.
  void check_mounts() {
    auto reached = family_;
    std::set<std::string> seen;
    if (!family_.empty()) seen.insert(family_.front());
    for (std::size_t i = 0; i < reached.size(); ++i)
      for (const auto& name : graph_.find(reached[i]).pulled_in) {
        if (!has_dependencies_of_interest(name) || !seen.insert(name).second) continue;
        if (const auto found = scope_.filesystems.find(name); found != scope_.filesystems.end())
          check_filesystem(name, found->second);
        if (scope_.covered.contains(name)) continue;
        if (!name.ends_with(".mount"))
          reached.push_back(name);
        else if (is_foreign_mount(name))
          add(obstacle_kind::foreign_mount, name, fmt::format("{} mounts {}, which is not a resource", unit_, name),
              fmt::format("add a resource with the agent systemd:{}, and put it before this one in a group", name));
      }
  }

  unit_graph& graph_;
  const survey_scope& scope_;
  const std::string& unit_;
  std::vector<obstacle>& out_;
  names family_; // empty: the unit is not installed, or not known yet
};

} // namespace survey_detail

unit_survey::unit_survey(survey_scope scope)
  : scope_(std::move(scope))
  , graph_(survey_detail::survey_properties) {
  walk();
}

std::optional<command> unit_survey::next() const {
  return graph_.has_questions() ? std::optional(graph_.ask()) : std::nullopt;
}

void unit_survey::ended(const outcome& how) {
  graph_.take(how);
  if (!graph_.has_questions()) walk();
}

// Only the result of a walk without new questions counts.
void unit_survey::walk() {
  found_.clear();
  for (const auto& unit : scope_.exclusive) survey_detail::examination(graph_, scope_, unit, found_).check_ownership();
  for (const auto& unit : scope_.ordered) survey_detail::examination(graph_, scope_, unit, found_).check_order();
  if (graph_.has_questions() || failed()) found_.clear();
}

obstacle untied_filesystem(const std::string& unit, const std::string& mount, const single_filesystem& of) {
  return {
      obstacle_kind::foreign_mount, unit, mount,
      fmt::format("{} mounts {}, but need not run where the resource {} has mounted it", unit, mount, of.resource.text),
      fmt::format("put {} before this resource in a group", of.resource.text)};
}

std::string text_of(const obstacle& o) {
  return fmt::format("{}. {}{}", o.what, static_cast<char>(o.fix.at(0) - 'a' + 'A'), o.fix.substr(1));
}

} // namespace troupe::agents::systemd
