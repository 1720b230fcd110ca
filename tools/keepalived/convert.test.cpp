#include "conf/cluster/cluster_file.hpp"
#include "conf/file.hpp"
#include "tools/keepalived/preferences.hpp"
#include "tools/keepalived/test_files.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace troupe::keepalived::convert_test {

using namespace testing;
using namespace std::chrono_literals;

// Also checks that the reader of cluster.toml accepts the result, and finds the same values in it.
conversion of(const std::string& n1, const std::string& n2) {
  auto out = convert({{"n1", "a", "n1"}, {"n2", "b", "n2"}}, in_memory({{"a", n1}, {"b", n2}}));
  if (out.found.failed()) return out;
  const std::string head = R"([cluster]
name = "test"
[node.n1]
addresses = ["10.9.0.1:5410"]
key = "troupe-ed25519:JV2WrJGhDaLh30MEB8USdKbF2iEMrXhzb/351t87J/w="
[node.n2]
addresses = ["10.9.0.2:5410"]
key = "troupe-ed25519:9J40bNNOofCIArMt5dC/SrOSamNEjlMEHUAhgO73zTQ="
)";
  conf::diagnostics found;
  auto read = conf::parse_cluster_file(result_text(out) + head, found);
  REQUIRE_MESSAGE(read.has_value(), found.text("result"));
  for (auto& r : read->resources) r.monitors.clear();
  CHECK(read->resources == out.additions.resources);
  CHECK(read->groups == out.additions.groups);
  CHECK(read->locations == out.additions.locations);
  return out;
}

conversion of(const std::string& both) {
  return of(both, both);
}

// `body` begins in line 2.
std::string vrrp(const std::string& body, const std::string& name = "vip", int id = 1) {
  return "vrrp_instance " + name + " {\n" + body + "\ninterface eth0\nvirtual_router_id " + std::to_string(id) +
         "\nvirtual_ipaddress { 10.0.0." + std::to_string(id) + "/24 }\n}\n";
}

std::string with_script(const std::string& script, const std::string& use = "s", const std::string& more = "") {
  return "vrrp_script s {\n" + script + "\n}\n" + vrrp("track_script { " + use + " }\n" + more);
}

const config::resource& named(const conversion& c, const char* name) {
  const auto found = std::ranges::find(c.additions.resources, resource_name{name}, &config::resource::name);
  REQUIRE(found != c.additions.resources.end());
  return *found;
}

config::track track_of(const std::string& script, const std::string& use = "s") {
  return named(of(with_script(script, use)), "vip").tracks.at(0);
}

texts differences(const conversion& c) {
  return reported(c.found, note_kind::differs);
}

texts scores(const conversion& c) {
  texts out;
  for (const auto& l : c.additions.locations)
    out.push_back(l.what + " " + l.node.text + l.where + " " + std::to_string(l.weight.value()));
  return out;
}

conversion of_sample(const std::string& name) {
  return of(conf::read_file("tests/fuzz/keepalived/" + name, max_bytes).value().text);
}

TEST_CASE("a file in the shape of kolla-ansible's imports whole") {
  const auto c = of_sample("kolla.conf");
  CHECK(differences(c).empty());
  const auto& first = named(c, "kolla_internal_vip_51-1");
  const auto& second = named(c, "kolla_internal_vip_51-2");
  CHECK(first.params == config::parameters{{"ip", "10.0.0.250/32"}, {"interface", "eth0"}});
  CHECK(second.params == config::parameters{{"ip", "192.0.2.250/32"}, {"interface", "eth1"}});
  CHECK(first.tracks == std::vector<config::track>{{"", "", {"/check_alive.sh"}, "", 2s, 2s, 2, 10, 0, true}});
  CHECK(first.stickiness == nopreempt_stickiness);
  CHECK(second.tracks.empty());
  CHECK(c.additions.groups.at(0).members == std::vector{first.name, second.name});
  CHECK(scores(c) == texts{"kolla_internal_vip_51 n1 10", "kolla_internal_vip_51 n2 20",
                           "kolla_internal_vip_51 node != 'n1' and node != 'n2' -1000000"});
  CHECK(result_text(c).find("# not needed: authentication: a:29, b:29: ") != std::string::npos);
  CHECK(result_text(c).find("hunter2") == std::string::npos);
}

TEST_CASE("a file in the shape of openstack-ansible's imports whole") {
  const auto c = of_sample("openstack-ansible.conf");
  CHECK(differences(c).empty());
  CHECK(c.additions.groups.at(0).members ==
        std::vector{resource_name{"external-1"}, resource_name{"external-2"}, resource_name{"internal"}});
  CHECK(named(c, "external-2").params.at("ip") == "2001:db8::9/128");
  CHECK(named(c, "external-1").tracks.size() == 2);
  CHECK(std::ranges::count(reported(c.found, note_kind::remark), "a:25 vrrp_script") == 1); // 1>&2 is an argument
  CHECK(named(c, "external-1").stickiness == score{1});
  CHECK(named(c, "internal").stickiness == score{0});
  CHECK(scores(c).at(0) == "haproxy n1 1000");
  CHECK(scores(c).at(1) == "haproxy n2 200");
}

TEST_CASE("a script keeps Keepalived's defaults and its way to run a command") {
  CHECK(track_of("script /bin/x") == config::track{"", "", {"/bin/x"}, "", 1s, 1s, 1, 1, 0, true});
  CHECK(track_of("script /bin/x\ninterval 0.5").timeout == 500ms);
  CHECK(track_of("script /bin/x\ninterval 3\ntimeout 7").timeout == 7s);
  CHECK(track_of(R"(script "/bin/x 'a b' && $HOME")").command == texts{"/bin/x", "a b", "&&", "$HOME"});
  CHECK(track_of(R"(script "killall -0 haproxy")").command == texts{"/usr/bin/env", "killall", "-0", "haproxy"});
  CHECK(track_of(R"(script "</dev/tcp/::1/80")").tcp == "[::1]:80");
  CHECK(track_of(R"(script "< /run/ok")").command == texts{"/bin/sh", "-c", "< /run/ok"});
  CHECK(track_of("script /bin/x\nuser u g").command ==
        texts{"/usr/bin/setpriv", "--reuid=u", "--regid=g", "--init-groups", "--", "/bin/x"});
  CHECK(named(of(with_script("script /bin/x") + "global_defs { script_user u }"), "vip").tracks.at(0).user == "u");
  CHECK(track_of("script /bin/x\nuser u").command == texts{"/bin/x"});
  CHECK(track_of("script /bin/x -q").command == texts{"/bin/x"});
  CHECK(differences(of(with_script("script ./x"))) == texts{"a:1 vrrp_script", "b:1 vrrp_script"});
}

TEST_CASE("weights") {
  CHECK(track_of("script /bin/x\nweight -4").weight == -40);
  CHECK(track_of("script /bin/x\nweight -4", "s weight 0").weight == 0);
  CHECK(track_of("script /bin/x\nweight 5 reverse\nfall 3", "s weight 7") ==
        config::track{"", "", {"/bin/sh", "-c", R"(! "$@")", "sh", "/bin/x"}, "", 1s, 1s, 1, 3, -70});
  CHECK(track_of("script /bin/x\nweight 5 reverse", "s weight 7 noreverse").weight == 70);

  const std::string weighted = "script /bin/x\nweight 9", group = "vrrp_sync_group g {\ngroup { vip }\n";
  CHECK(named(of(with_script(weighted, "s", "priority 255")), "vip").tracks.empty());
  CHECK(named(of(with_script(weighted) + group + "}"), "vip").tracks.empty());
  CHECK(named(of(with_script(weighted) + group + "sync_group_tracking_weight\n}"), "vip").tracks.at(0).weight == 90);
  CHECK(named(of(with_script(weighted, "") + group + "track_script { s }\n}"), "vip").tracks.at(0).weight == 90);
}

TEST_CASE("interfaces") {
  const auto tracks = named(of(vrrp("track_interface {\neth0\neth1 weight -5\n}")), "vip").tracks;
  REQUIRE(tracks.size() == 1);
  CHECK(tracks[0].interface == "eth1");
  CHECK(tracks[0].weight == -50);

  const auto on = [](const std::string& lines) { return "vrrp_instance vip {\n" + lines + "\n}"; };
  const auto apart = on("interface eth0\nvirtual_ipaddress { 10.0.0.9/24 dev eth1 }");
  CHECK(named(of(apart), "vip").tracks.at(0).interface == "eth0");
  const auto c = of(on("interface eth0\nvirtual_ipaddress { 10.0.0.9/24 }"),
                    on("interface ens3\nvirtual_ipaddress { 10.0.0.9/24 }"));
  CHECK(named(c, "vip").params == config::parameters{{"ip", "10.0.0.9/24"}});
  CHECK(differences(c).empty());
}

TEST_CASE("priorities and preemption") {
  CHECK(scores(of(vrrp("state MASTER"), vrrp(""))).at(0) == "vip n1 2550");
  CHECK(scores(of(vrrp("state MASTER"), vrrp(""))).at(1) == "vip n2 1000");
  CHECK(named(of(vrrp("state MASTER\npriority 9\nnopreempt")), "vip").stickiness == score{1});
  const auto only_best = of(vrrp("priority 9"), vrrp("priority 10\nnopreempt"));
  CHECK(named(only_best, "vip").stickiness == nopreempt_stickiness);
  CHECK(differences(only_best).empty());
  CHECK(differences(of(vrrp("priority 9\nnopreempt"), vrrp("priority 10"))).empty());
  const auto weighted =
      of(with_script("script /bin/x\nweight 2", "s", "nopreempt"), with_script("script /bin/x\nweight 2"));
  CHECK(differences(weighted) == texts{"b:5 nopreempt"});
}

TEST_CASE("instances are matched by address, then by router id and interface") {
  const auto swapped = of(vrrp("", "x", 1) + vrrp("", "y", 2), vrrp("priority 7", "x", 2) + vrrp("", "y", 1));
  CHECK(differences(swapped).empty());
  CHECK(scores(swapped).at(4) == "y n2 70");

  const std::string other =
      "vrrp_instance o {\ninterface eth0\nvirtual_router_id 1\nvirtual_ipaddress { 10.0.0.7 }\n}\n";
  CHECK(of(vrrp("") + other).additions.groups.empty());
  const auto joined = of(vrrp(""), other);
  CHECK(joined.additions.groups.size() == 1);
  CHECK(differences(joined) == texts{"a:5 10.0.0.1", "b:4 10.0.0.7"});

  const auto lone = of(vrrp("") + vrrp("", "only/n1", 2), vrrp(""));
  CHECK(scores(lone).back() == "only-n1 node != 'n1' -1000000");
  CHECK(differences(lone) == texts{"a:7 vrrp_instance"});
}

TEST_CASE("a track that differs between nodes is tested only by its own nodes") {
  for (const auto* other : {"script /bin/y", "script /bin/x\nfall 3"}) {
    const auto c = of(with_script("script /bin/x"), with_script(other));
    const auto& tracks = named(c, "vip").tracks;
    REQUIRE(tracks.size() == 2);
    CHECK(tracks[0].nodes == std::vector{node_name{"n1"}});
    CHECK(tracks[1].nodes == std::vector{node_name{"n2"}});
    CHECK(differences(c).empty());
  }
}

TEST_CASE("a script that stops Keepalived is a difference, and one that cannot be read is a note") {
  const auto notes_for = [](const std::string& command, const std::string& text, note_kind kind) {
    const auto file = "global_defs { script_user root }\n" + with_script("script \"" + command + "\"");
    const auto c = convert({{"n1", "n1/a", "n1"}}, in_memory({{"n1/a", file}, {"n1/bin/check", "#!/bin/sh\n" + text}}));
    return std::ranges::count(reported(c.found, kind), "n1/a:2 vrrp_script");
  };
  for (const auto* command : {"/etc/keepalived/bin/check", "/bin/bash -e /etc/keepalived/bin/check"}) {
    CHECK(notes_for(command, "pidof nginx || systemctl stop keepalived", note_kind::differs) == 1);
    CHECK(notes_for(command, "p=$(pidof keepalived)\npidof nginx || kill $p", note_kind::differs) == 1);
    CHECK(notes_for(command, "# for keepalived\nkillall -0 nginx", note_kind::differs) == 0);
    CHECK(notes_for(command, "killall -0 nginx", note_kind::remark) == 0);
  }
  CHECK(notes_for("/bin/sh -c 'pidof nginx || pkill keepalived'", "", note_kind::differs) == 1);
  CHECK(notes_for("/opt/check", "", note_kind::remark) == 1);
  CHECK(notes_for("/usr/bin/test -e /run/ok", "", note_kind::remark) == 0);
}

conversion of_nodes(const texts& contents) {
  std::vector<node_file> nodes;
  file_map files;
  for (const auto& text : contents) {
    const auto name = "n" + std::to_string(nodes.size() + 1);
    nodes.push_back({name, name, name});
    files[name] = text;
  }
  return convert(nodes, in_memory(files));
}

bool has(const conversion& c, note_kind kind, const std::string& where) {
  return std::ranges::count(reported(c.found, kind), where) > 0;
}

// "PAIR-FAILOVER IGNORE-ARP" of each address.
texts pair_keys(const conversion& c) {
  texts out;
  for (const auto& r : c.additions.resources)
    out.push_back(std::string(r.pair_failover ? "pair" : "-") + (r.ignore_arp ? " ignore" : " -"));
  return out;
}

std::string unicast(const std::string& peers, const std::string& source = "") {
  return vrrp("unicast_peer {\n" + peers + "\n}\n" + (source.empty() ? "" : "unicast_src_ip " + source));
}

TEST_CASE("two files are a pair, and three are not") {
  const auto pair = of(vrrp(""));
  CHECK(pair_keys(pair) == texts{"pair -"});
  CHECK(differences(pair).empty());
  CHECK(reported(pair.found, note_kind::remark) == texts{"a two nodes", "b two nodes"});
  const auto three = of_nodes({unicast("B\nC"), unicast("A\nC"), unicast("A\nB")});
  CHECK(pair_keys(three) == texts{"- -"});
  CHECK(differences(three).empty());
  CHECK(has(three, note_kind::not_needed, "n1:2 unicast_peer"));
}

TEST_CASE("unicast sets ignore-arp for all addresses of its group, and for no others") {
  const auto rest = vrrp("", "w", 2) + vrrp("", "x", 3) + "vrrp_sync_group g { group { w vip } }";
  const auto c = of(unicast("B") + rest, vrrp("") + rest);
  CHECK(pair_keys(c) == texts{"pair ignore", "pair ignore", "pair -"});
  CHECK(has(c, note_kind::remark, "a:2 unicast_peer"));
  CHECK(pair_keys(of(unicast(""))) == texts{"pair -"});
}

TEST_CASE("unicast peers show that a file is missing") {
  CHECK(pair_keys(of(unicast("A\nB"))) == texts{"pair ignore"});                      // both list both
  CHECK(pair_keys(of(unicast("B", "a"), unicast("A", "b"))) == texts{"pair ignore"}); // NAT
  const auto c = of(unicast("B\nC"), unicast("A\nC"));
  CHECK(pair_keys(c) == texts{"- -"});
  CHECK(differences(c) == texts{"b:2 unicast_peer"});
}

TEST_CASE("one file is a pair only if it names one peer") {
  for (const auto& text : {unicast("B"), unicast("A\nB", "A")}) {
    CHECK(pair_keys(of_nodes({text})) == texts{"pair ignore"});
    CHECK(has(of_nodes({text}), note_kind::differs, "n1 one file"));
  }
  for (const auto& text : {vrrp(""), unicast("A\nB")}) {
    CHECK(pair_keys(of_nodes({text})) == texts{"- -"});
    CHECK(has(of_nodes({text}), note_kind::differs, "n1 one file"));
  }
  CHECK(has(of_nodes({unicast("B\nC", "A")}), note_kind::differs, "n1:2 unicast_peer"));
}

using state = config::hook_state;

config::hook hook_for(const std::string& lines, const std::string& globals = "") {
  const auto hooks = named(of(vrrp(lines) + "global_defs {\n" + globals + "\n}"), "vip").hooks;
  REQUIRE(hooks.size() == 1);
  return hooks.front();
}

config::hook imported(std::set<state> on, texts command) {
  return {.on = std::move(on), .command = std::move(command), .ignore_exit_code = true};
}

// The expectations about Keepalived in these cases are what version 2.2.7 does.
TEST_CASE("each notify script becomes a hook with the same arguments and user") {
  CHECK(hook_for("notify_master /bin/x") == imported({state::active}, {"/bin/x"}));
  CHECK(hook_for(R"(notify_backup "/bin/x 'a b' \"c d\" > $HOME")") ==
        imported({state::backup}, {"/bin/x", "a b", "c d", ">", "$HOME"}));
  CHECK(hook_for(R"(notify_fault "logger x")") == imported({state::fault}, {"/usr/bin/env", "logger", "x"}));
  CHECK(hook_for("notify_stop /bin/x\nnotify_stop /bin/y") == imported({state::stopped}, {"/bin/x"}));

  CHECK(hook_for("notify_master /bin/x", "script_user u").user == "u");
  CHECK(hook_for("notify_master /bin/x v", "script_user u g").user == "v");
  CHECK(hook_for("notify_master /bin/x root root", "script_user u") == imported({state::active}, {"/bin/x"}));
  CHECK(hook_for("notify_master /bin/x u g") ==
        imported({state::active}, {"/usr/bin/setpriv", "--reuid=u", "--regid=g", "--init-groups", "--", "/bin/x"}));

  CHECK(differences(of(vrrp("notify_master /bin/x"))).empty());
  CHECK(differences(of(vrrp("notify_master /bin/sh /etc/x.sh"), vrrp("notify_master /bin/x -v"))) ==
        texts{"a:2 notify_master", "b:2 notify_master"});
  CHECK(differences(of(vrrp("notify ./x"), vrrp("notify /bin/x u g more"))) == texts{"a:2 notify"});
  CHECK(reported(of(vrrp("notify\nnotify_stop \"/bin/x")).found, note_kind::error) ==
        texts{"a:2 notify", "a:3 notify_stop"});
}

TEST_CASE("notify becomes four hooks on the first member, after the scripts of the states") {
  const auto c = of(vrrp("notify \"/bin/x own\"") + vrrp("notify_master /bin/m", "w", 2) +
                    "vrrp_sync_group g {\ngroup { vip w }\nnotify /bin/y\nnotify_master /bin/m\n}");
  CHECK(named(c, "w").hooks.empty());
  CHECK(named(c, "vip").hooks ==
        std::vector<config::hook>{imported({state::active}, {"/bin/m"}),
                                  imported({state::active}, {"/bin/x", "own", "INSTANCE", "vip", "MASTER", "0"}),
                                  imported({state::backup}, {"/bin/x", "own", "INSTANCE", "vip", "BACKUP", "0"}),
                                  imported({state::fault}, {"/bin/x", "own", "INSTANCE", "vip", "FAULT", "0"}),
                                  imported({state::stopped}, {"/bin/x", "own", "INSTANCE", "vip", "STOP", "0"}),
                                  imported({state::active}, {"/bin/y", "GROUP", "g", "MASTER", "0"}),
                                  imported({state::backup}, {"/bin/y", "GROUP", "g", "BACKUP", "0"}),
                                  imported({state::fault}, {"/bin/y", "GROUP", "g", "FAULT", "0"}),
                                  imported({state::stopped}, {"/bin/y", "GROUP", "g", "STOP", "0"})});
  CHECK(differences(c).empty());
}

TEST_CASE("a hook runs only on the nodes that had its script") {
  const auto hooks =
      named(of(vrrp("notify /bin/x\nnotify_master /bin/a"), vrrp("notify /bin/x\nnotify_master /bin/b")), "vip").hooks;
  REQUIRE(hooks.size() == 6);
  CHECK(hooks[0].nodes == std::vector{node_name{"n1"}});
  CHECK(hooks[1].nodes == std::vector{node_name{"n2"}});
  CHECK(hooks[2].nodes.empty());
  const auto lone = of(vrrp("") + vrrp("notify_backup /bin/x", "w", 2), vrrp(""));
  CHECK(named(lone, "w").hooks.at(0).nodes == std::vector{node_name{"n1"}});
}

TEST_CASE("too many hooks, FIFOs and a notify script that stops Keepalived are differences") {
  texts files;
  for (const auto* program : {"a", "b", "c", "d", "e"}) files.push_back(vrrp(std::string("notify /bin/") + program));
  const auto many = of_nodes(files);
  CHECK(named(many, "vip").hooks.size() == config::max_hooks);
  CHECK(differences(many) == texts{"n5:2 notify"});
  CHECK(differences(of("global_defs { vrrp_notify_fifo /run/f }\n" + vrrp(""), vrrp(""))) ==
        texts{"a:1 vrrp_notify_fifo"});

  const auto differs = [](const std::string& text) {
    const file_map both{{"n1/a", vrrp("notify_fault /etc/keepalived/x")}, {"n1/x", "#!/bin/sh\n" + text}};
    return has(convert({{"n1", "n1/a", "n1"}}, in_memory(both)), note_kind::differs, "n1/a:2 notify_fault");
  };
  CHECK(differs("systemctl restart keepalived"));
  CHECK(differs("echo failed; pkill keepalived"));
  CHECK_FALSE(differs("logger keepalived is backup\nsystemctl stop nginx"));
}

TEST_CASE("an instance with scripts and no address is explained") {
  const std::string bare = "vrrp_instance bare {\nnotify_master /bin/x\n}\n";
  const auto errors = error_lines(of_nodes({bare}));
  REQUIRE(errors.size() == 1);
  CHECK(errors[0].starts_with("n1:1: vrrp_instance: not converted: it has notify scripts but no address"));
  CHECK(differences(of(bare + vrrp(""), vrrp(""))) == texts{"a:1 vrrp_instance"});
}

TEST_CASE("a process that is tracked by name becomes a command") {
  const auto with = [](const std::string& lines, const std::string& use = "p") {
    return of("vrrp_track_process p {\n" + lines + "\n}\n" + vrrp("track_process { " + use + " }"));
  };
  const auto plain = with("process php-fpm8.2\nquorum 1");
  const auto& track = named(plain, "vip").tracks.at(0);
  CHECK(track.command == texts{"/usr/bin/pgrep", "-x", "--", R"(php-fpm8\.2)"});
  CHECK((track.required && track.fall == 1 && track.rise == 1 && track.interval == 1s));
  CHECK(differences(plain).empty());
  CHECK(named(with("process x\nweight 254"), "vip").tracks.at(0).weight == 2540);
  const auto reversed = named(with("process x\nweight 2", "p weight 5 reverse"), "vip").tracks.at(0);
  CHECK(reversed.command == texts{"/bin/sh", "-c", R"(! "$@")", "sh", "/usr/bin/pgrep", "-x", "--", "x"});
  CHECK(reversed.weight == -50);

  CHECK(differences(with("process x\ndelay 3")) == texts{"a:3 delay", "b:3 delay"});
  CHECK(has(with("process x", "other"), note_kind::not_needed, "a:1 vrrp_track_process"));
  for (const auto* lines : {"process x -f", "process x\nquorum 2", "process x\nfull_command", "process /bin/x",
                            "process sixteen-letters-", ""}) {
    CHECK(named(with(lines), "vip").tracks.empty());
    CHECK(differences(with(lines)) == texts{"a:1 vrrp_track_process", "b:1 vrrp_track_process"});
  }
}

TEST_CASE("advert_int is related to tolerate") {
  CHECK(differences(of(vrrp("advert_int 1"))).empty());
  CHECK(differences(of(vrrp("advert_int 0.1"))) == texts{"a:2 advert_int", "b:2 advert_int"});
  CHECK(result_text(of(vrrp("advert_int 5"))).find("cluster.tolerate 15s") != std::string::npos);
}

TEST_CASE("nothing is dropped silently") {
  const auto c = of(vrrp("notify_deleted /bin/x\nuse_vmac\nnew_keyword 1\npriority 5 nopreempt\ngarp_master_delay 1\n"
                         "virtual_ipaddress { 10.0.0.8 brd 10.0.0.255 scope global }\ntrack_script { later }") +
                        "virtual_server 10.0.0.1 80 {\nlb_algo rr\n}\nvrrp_script later { script /bin/x }\n",
                    vrrp("virtual_ipaddress { 10.0.0.8 }"));
  CHECK(differences(c) ==
        texts{"a:2 notify_deleted", "a:3 use_vmac", "a:4 new_keyword", "a:7 brd", "a:13 virtual_server"});
  for (const auto* ignored : {"a:5 priority", "a:8 track_script"})
    CHECK(std::ranges::contains(reported(c.found, note_kind::remark), ignored));
  CHECK(reported(c.found, note_kind::not_needed) == texts{"a:6 garp_master_delay", "a:16 vrrp_script"});
}

TEST_CASE("a script that Keepalived does not run is a difference") {
  const auto differences_for = [](const std::string& command, const std::string& text) {
    const auto file = with_script("script \"" + command + "\"", "s", "notify \"" + command + "\"");
    return differences(convert({{"n1", "a", "n1"}, {"n2", "a", "n2"}}, in_memory({{"a", file}, {"check", text}})))
        .size();
  };
  CHECK(differences_for("/opt/check -v", "#/bin/sh\nexit 1") == 4);
  CHECK(differences_for("/opt/check -v", "#!/bin/sh\nexit 1") == 0);
  CHECK(differences_for("/opt/check", "\177ELF") == 0);
  CHECK(differences_for("/bin/sh /opt/check", "exit 1") == 0);
  CHECK(differences(of(with_script("script /bin/x\nuser 65534"))) == texts{"a:1 vrrp_script", "b:1 vrrp_script"});
}

TEST_CASE("a setting without an effect in Keepalived is no difference") {
  const std::string mail = "global_defs {\nnotification_email { a@b }\nsmtp_server 10.0.0.9\nlvs_id x\n}\n";
  CHECK(differences(of(mail + vrrp("nopreempt 1\nvirtual_routes { }\nsmtp_alert false"))).empty());
  CHECK(differences(of(vrrp("smtp_alert"))).empty());
  CHECK(differences(of(mail + vrrp("smtp_alert"), vrrp(""))) ==
        texts{"a:2 notification_email", "a:3 smtp_server", "a:7 smtp_alert"});
  CHECK(named(of(vrrp("nopreempt 1")), "vip").stickiness == nopreempt_stickiness);
  CHECK(error_lines(of("virtual_server 10.0.0.1 80 {\nlb_algo rr\n}")).at(0).contains("keep Keepalived for IPVS"));
}

TEST_CASE("a label and preempt_delay are converted where Keepalived uses them") {
  CHECK(named(of(vrrp("virtual_ipaddress { 10.0.0.8 label eth0:1 }")), "vip-1").params.at("label") == "eth0:1");
  CHECK_FALSE(named(of(vrrp("virtual_ipaddress { fd00::8 label eth0:1 }")), "vip-1").params.contains("label"));
  const auto delay = [](const std::string& n1, const std::string& n2) {
    return named(of(vrrp("priority 150\n" + n1), vrrp(n2)), "vip").failback_delay;
  };
  CHECK(delay("preempt_delay 30", "") == 30s);
  CHECK(delay("", "preempt_delay 30") == 0s);
  for (const auto* cancels : {"state MASTER", "nopreempt", "preempt_delay 1001"})
    CHECK(delay(std::string("preempt_delay 30\n") + cancels, "") == 0s);
  const auto weighted = [](const char* more) { return with_script("script /bin/x\nweight -60", "s", more); };
  CHECK(differences(of(weighted("priority 150\npreempt_delay 30"), weighted(""))) == texts{"b:5 preempt_delay"});
}

TEST_CASE("invalid values are refused with their line") {
  const auto errors = [](const std::string& text) { return reported(of(text).found, note_kind::error); };
  CHECK(errors(vrrp("priority 256\nvirtual_ipaddress { 10.0.0 }")) == texts{"a:2 priority", "a:3 10.0.0"});
  CHECK(errors(vrrp("") + vrrp("", "vip", 2)) == texts{"a:7 vrrp_instance"});
  CHECK(errors(vrrp("") + vrrp("", "again")) == texts{"a:11 10.0.0.1"});
  CHECK(errors(with_script("script \"/bin/x")) == texts{"a:2 script"});
  CHECK(errors("global_defs { }") == texts{"a"});
  std::string many;
  for (std::size_t i = 0; i <= max_notes; ++i) many += "unknown\n";
  CHECK(errors(many + vrrp("")) == texts{"a:2001 unknown"});
}

} // namespace troupe::keepalived::convert_test
