#include "tools/troupe/compat/level_9/rolling_node_update.hpp"

#include "actors/console/health/request_results.hpp"
#include "actors/console/health/status_rows.hpp"
#include "tools/troupe/compat/level_9/rolling_spare.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

namespace troupe::cli::rolling {

using command::rolling_step;

// The previous node needs time to regain its vote, and its replicas to become promotable.
constexpr duration recovery_patience = std::chrono::minutes{5};

class node_update {
public:
  node_update(const options& o, run_record& record, const node_name& self)
    : o_(o)
    , record_(record)
    , p_(record.progress)
    , node_(p_.remaining.at(0))
    , is_local_(node_ == self) {}

  verdict run() {
    if (auto v = refresh(); !v.reached()) return v;
    before_ = *status_.cluster;
    // After an interruption the result of the command is unknown, unless it has rebooted the node.
    if (p_.step == rolling_step::command) {
      if (auto v = wait_until([&] { return is_online() ? verdict{} : not_online(); }); !v.reached()) return v;
      p_.step = has_rebooted() ? rolling_step::rejoin : rolling_step::drain;
    }
    for (;;) {
      if (auto v = record_.save(); !v.reached()) return v;
      if (auto v = take_step(); !v.reached() || p_.step == rolling_step::restore) return v;
      p_.step = static_cast<rolling_step>(static_cast<int>(p_.step) + 1);
    }
  }

private:
  verdict take_step() {
    switch (p_.step) {
    case rolling_step::check: return check();
    case rolling_step::drain: return drain();
    case rolling_step::command: return run_command();
    case rolling_step::rejoin: return rejoin();
    case rolling_step::restore: break;
    }
    return restore();
  }

  verdict check() {
    say("checking that the cluster can spare it");
    if (auto v = settle::wait_for(o_, {}, progress_printer(o_)); !v.reached()) return v;
    if (auto v = wait_until_spare(); !v.reached()) return v;
    p_.keep_standby = find_directive(*status_.cluster, command::directive_kind::standby, node_.text) != nullptr;
    return {};
  }

  verdict drain() {
    if (auto v = wait_until_spare(); !v.reached()) return v; // a resumed run begins here
    if (auto v = connect(); !v.reached()) return v;
    command::directive standby{.subject = node_.text, .note = o_.reason.empty() ? "rolling update" : o_.reason};
    const bool drains = !member().witness;
    if (drains) {
      say("draining");
      const auto before = status_.cluster;
      const auto* earlier = find_directive(*before, standby.kind, node_.text);
      if (earlier != nullptr && earlier->expires) {
        say("removing the expiry of its standby; run `troupe unstandby " + node_.text + "` after the update");
        standby.note = earlier->note;
      }
      if (earlier == nullptr || earlier->expires)
        if (auto v = submit_directive(o_, standby); !v.reached()) return v;
      const settle::goal drained{
          .requests = {standby}, .before = before, .repairs_all = !o_.allow_outage, .may_stop = stopping_};
      if (auto v = settle::wait_for(o_, drained, progress_printer(o_)); !v.reached()) return v;
    }
    if (auto v = wait_until_spare(); !v.reached()) return v; // another node may have failed during a long drain
    p_.boot = member().boot;
    return drains ? console::assess_request(*status_.cluster, standby) : verdict{};
  }

  verdict run_command() {
    say("running the command");
    if (is_local_ && p_.remaining.size() == 1)
      say("if the command reboots this node, the cluster completes the update; check it with `troupe wait`");
    const auto ended = shell_->run(shell_line(o_.words), o_.settle_timeout);
    if (ended.how == remote_exit::kind::success) return {};
    if (ended.how == remote_exit::kind::failure) {
      p_.step = rolling_step::drain; // a reboot by hand must not count as success
      return stop_because(fmt::format("the command failed on {}: {}", node_.text, ended.text));
    }
    say("the connection was closed; expecting a reboot");
    return wait_until([&]() -> verdict {
      if (has_rebooted()) return {};
      if (!is_online() || shell_->is_going_down()) return not_online();
      return {result_kind::blocked,
              fmt::format(
                  "{} has not rebooted after the connection was closed ({}), so the result of the command is unknown",
                  node_.text, ended.text),
              std::max(o_.pause, settle::usual_patience)};
    });
  }

  // `reboot` returns before the node goes down, so an online node is not necessarily back.
  verdict rejoin() {
    auto online_since = settle::clock_now();
    return wait_until([&]() -> verdict {
      if (!is_online()) {
        online_since = settle::clock_now();
        return not_online();
      }
      if (has_rebooted()) return {};
      if (o_.expect_reboot) return {result_kind::pending, node_.text + " has not rebooted"};
      if (settle::clock_now() - online_since < o_.pause)
        return {result_kind::pending, "checking that " + node_.text + " stays online"};
      if (auto v = connect(); !v.reached()) return {result_kind::pending, v.reason};
      if (!shell_->is_going_down()) return {};
      online_since = settle::clock_now();
      return {result_kind::pending, node_.text + " is about to shut down, or does not answer ssh"};
    });
  }

  verdict restore() {
    // Probes find a missing agent before any resource returns.
    const auto probed = [&] {
      return !is_online()              ? not_online()
             : member().not_probed > 0 ? verdict{result_kind::pending, "probes on " + node_.text}
                                       : new_failure();
    };
    if (auto v = wait_until(probed); !v.reached()) return v;
    if (auto v = record_.save(); !v.reached()) return v; // learns of a standby that was requested meanwhile
    if (p_.keep_standby) {
      say("stays in standby, as an operator requested");
    } else if (find_directive(*status_.cluster, command::directive_kind::standby, node_.text) != nullptr) {
      say("ending the standby");
      if (auto v = submit_directive(o_, {.subject = node_.text, .lifted = true}); !v.reached()) return v;
    }
    if (auto v = settle::wait_for(o_, {.names = {node_.text}, .repairs_all = true}, progress_printer(o_)); !v.reached())
      return v;
    return wait_until(probed);
  }

  // The cluster settles around a broken node by avoiding it. The same command must not break the next node.
  [[nodiscard]] verdict new_failure() const {
    for (const auto& f : status_.cluster->failures) {
      const bool known = std::ranges::any_of(before_.failures, [&](const auto& k) {
        // An agent that was never installed there fails its probe after every boot.
        return k.resource == f.resource && k.node == f.node &&
               (k.count >= f.count || (k.operation == "probe" && f.operation == "probe"));
      });
      if (f.node == node_ && !known)
        return stop_because(
            fmt::format("{0} failed on {1} after the command ({2}, exit code {3}). Run `troupe why {0}`.",
                        f.resource.text, node_.text, f.operation, f.exit_code));
    }
    return {};
  }

  verdict wait_until_spare() {
    return wait_until([&] {
      auto v = check_spare(o_, node_, stopping_);
      const bool all_online = std::ranges::all_of(status_.cluster->voters, [&](const auto& voter) {
        return has_presence(*status_.cluster, voter.node, console::presence::joined);
      });
      v.patience = all_online ? recovery_patience : settle::usual_patience;
      return v;
    });
  }

  verdict connect() {
    if (shell_) return {};
    auto opened = remote_shell::connect(o_, node_, is_local_);
    if (!opened) return stop_because(opened.error().text);
    shell_ = std::move(*opened);
    return {};
  }

  // `condition` sees a new status_ each time. The local daemon may be down meanwhile.
  verdict wait_until(const std::function<verdict()>& condition) {
    const auto once = [&] {
      auto s = settle::quorate_status(o_);
      if (!s) return s.error();
      if (find_member(*s->cluster, node_) == nullptr) return stop_because(node_.text + " is no longer configured");
      status_ = std::move(*s);
      return condition();
    };
    return settle::poll_until(o_.settle_timeout, once, progress_printer(o_));
  }
  verdict refresh() {
    return wait_until([] { return verdict{}; });
  }

  [[nodiscard]] const console::member_line& member() const { return *find_member(*status_.cluster, node_); }
  [[nodiscard]] bool is_online() const { return member().here == console::presence::joined; }
  [[nodiscard]] bool has_rebooted() const { return member().boot != p_.boot; }
  [[nodiscard]] verdict not_online() const { return {result_kind::pending, node_.text + " has not rejoined"}; }
  void say(const std::string& text) const { announce(o_, node_.text + ": " + text); }

  const options& o_;
  run_record& record_;
  command::rolling_progress& p_;
  node_name node_;
  bool is_local_;
  console::node_status status_;
  console::cluster_status before_;
  std::set<resource_name> stopping_;
  std::optional<remote_shell> shell_;
};

verdict update_node(const options& o, run_record& record, const node_name& self) {
  return node_update(o, record, self).run();
}

} // namespace troupe::cli::rolling
