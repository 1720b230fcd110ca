// Sites: groups of nodes and fence devices that fail together (docs/guide/quorum.md). Only the key `site` makes one. A
// plain attribute of that name does not.
#pragma once

#include "messages/config/config.hpp"

namespace troupe::config {

inline constexpr std::string_view site_attribute = "site";

std::set<std::string> sites_of(const cluster& c); // those that have a node
bool has_several_sites(const cluster& c);         // among the nodes that keep the log
std::vector<node_name> nodes_in(const cluster& c, std::string_view site);
// Empty if the node is unknown or in no site.
std::string_view site_of(const cluster& c, const node_name& name);
// The site without which the device cannot fence `target`.
std::string_view site_of(const cluster& c, const fence_device& device, const node_name& target);
// Where a command takes a node or a site, a node of that name comes first.
bool names_site(const cluster& c, const std::string& name);

// What fails as one: a site, or a node that is in none.
struct failure_domain {
  std::string site;
  node_name single_node;
  auto operator<=>(const failure_domain&) const = default;
};
failure_domain domain_of(const cluster& c, const node_name& name);
// How many of `voters` are in each domain.
std::map<failure_domain, std::size_t> votes_by_domain(const cluster& c, const std::vector<node_name>& voters);

// The voters of a cluster with several sites in which no node has voter = true, sorted. It is the largest odd set in
// which every domain has less than half of the votes. Two domains cannot have that. They get equal votes if each can
// have two, so that either continues once the other is fenced.
std::vector<node_name> voters_across_sites(const cluster& c);

// From `attributes` or `site`; nullptr if it is not set.
const std::string* configured_attribute(const node& n, const std::string& name);

} // namespace troupe::config
