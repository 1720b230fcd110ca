// Bundles of a CIB as containers of ours.
#include "tools/pacemaker/import/drafted.hpp"

namespace troupe::pacemaker::import_cib::import_test {

TEST_CASE("a bundle becomes a container on each node, with the agent of the service inside") {
  auto from = cib_with(R"(<bundle id="web">
      <podman image="shop:1" replicas="2" network="host" options="--user=root"/>
      <network ip-range-start="10.0.0.255" host-interface="eth1" host-netmask="16">
        <port-mapping id="p1" port="80"/><port-mapping id="p2" port="443" internal-port="8443"/></network>
      <storage><storage-mapping id="s1" source-dir="/srv/web" target-dir="/www" options="ro"/></storage>
      <primitive id="httpd" class="ocf" provider="heartbeat" type="apache"><instance_attributes id="i">
        <nvpair id="n" name="statusurl" value="http://localhost/?a=b"/></instance_attributes>
        <operations><op id="m" name="monitor" interval="30s"/></operations></primitive></bundle>)" +
                           dummy("vip"),
                       R"(<rsc_colocation id="k" rsc="vip" with-rsc="web" score="INFINITY"/>)");
  auto d = drafted(from);
  CHECK(notes(d) == "");
  auto& web = d.cluster.resources.at(0);
  CHECK(conf::text_of(web.agent) == "ocf:troupe:container");
  CHECK(web.params == config::parameters{{"image", "shop:1"},
                                         {"network", "host"},
                                         {"options", "--user=root"},
                                         {"ports", "80 443:8443"},
                                         {"storage", "/srv/web:/www:ro /var/log/pacemaker/bundles/web:/var/log"},
                                         {"addresses", "n1=10.0.0.255/16 n2=10.0.1.0/16"},
                                         {"interface", "eth1"},
                                         {"inside", "ocf:heartbeat:apache"},
                                         {"inside_name", "httpd"},
                                         {"inside_params", "statusurl=http://localhost/?a=b"}});
  CHECK(web.clone->max == 2);
  CHECK(web.monitors.at(0).interval == std::chrono::seconds{30});
  CHECK(d.cluster.colocations.at(0).with == "web");
  auto names = [](const cib::contents& of) {
    std::set<std::string> out;
    auto in = simulate::from_cib(of, stamp{std::chrono::seconds{1'700'000'000}}).input;
    for (auto& r : in.resources) out.insert(r.name);
    return out;
  };
  CHECK(names(cib::cib_of(d.cluster, {}, &from)) == names(from));
  CHECK(names(from).contains("web-podman-1"));
}

TEST_CASE("what of a bundle is not as it was") {
  auto said = [](const std::string& engine, const std::string& rest) {
    return notes(drafted(cib_with("<bundle id=\"b\">" + engine + rest + "</bundle>")));
  };
  const std::string one = R"(<docker image="i" replicas="1"/>)", service = dummy("in");
  CHECK(said(one, "").find("differs") == std::string::npos);
  const std::string promoted = R"(<podman image="i" replicas="1" promoted-max="1"/>)";
  CHECK(said(promoted, R"(<network ip-range-start="10.0.0.1"/>)" + service).find("there are 1 for 2 nodes") !=
        std::string::npos);
  CHECK(said(promoted, R"(<network control-port="3"/><storage>
      <storage-mapping id="s" source-dir-root="/d" target-dir="/t"/></storage>)" +
                           service)
            .find("each node now uses /d/b: move its replica's data there from /d/b-N") != std::string::npos);
  CHECK(said(R"(<podman image="i" replicas="2" options="--restart always"/>)", "").find("outside the cluster") !=
        std::string::npos);
  CHECK(said(R"(<rkt image="i"/>)", "").find("differs: bundle: b: rkt is not supported; left out") !=
        std::string::npos);
}

TEST_CASE("replicas that have something of their own keep their numbers") {
  auto d = drafted(cib_with(R"(<bundle id="b"><podman image="i" replicas="3" replicas-per-host="2"/>
      <network ip-range-start="10.0.0.1"/>
      <storage><storage-mapping id="s" source-dir-root="/d" target-dir="/t"/></storage></bundle>)"));
  CHECK(notes(d) == "");
  auto& last = d.cluster.resources.at(2);
  CHECK(last.numbered == config::instance_number{2, 3, 2});
  CHECK(last.params.at("addresses") == "0=10.0.0.1/32 1=10.0.0.2/32 2=10.0.0.3/32");
  CHECK(last.params.at("storage") == "/d/b-{n}:/t");
}

TEST_CASE("an agent that speaks to the cluster gets its commands, and gives the resource its name") {
  auto d = drafted(cib_with(R"(<bundle id="redis-bundle"><podman image="i" replicas="2" promoted-max="1"/>
      <network control-port="3"/><primitive id="redis" class="ocf" provider="heartbeat" type="redis">
      <meta_attributes id="m"><nvpair id="n" name="notify" value="true"/></meta_attributes></primitive></bundle>)"));
  CHECK(notes(d) == "");
  auto& redis = d.cluster.resources.at(0);
  CHECK(redis.name.text == "redis");
  CHECK(redis.params.at("name") == "redis-bundle");
  CHECK(redis.params.at("commands") == "true");
  CHECK((redis.promotable && redis.clone->notify));
}

} // namespace troupe::pacemaker::import_cib::import_test
