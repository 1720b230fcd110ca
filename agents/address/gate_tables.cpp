#include "agents/address/gate_tables.hpp"

#include "agents/address/nft_batch.hpp"

#include <algorithm>
#include <endian.h>
#include <netinet/in.h>

// These depend on glibc's headers above.
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>

namespace troupe::agents::address {

using netlink::or_errno;

namespace {

constexpr std::array<std::uint8_t, 2> table_families{NFPROTO_INET, NFPROTO_ARP};

void read_elements(const nlmsghdr& reply, std::vector<gate_tables::element>& out) {
  const auto list = netlink::attributes_after<nfgenmsg>(reply).nested(NFTA_SET_ELEM_LIST_ELEMENTS);
  list.for_each([&](std::uint16_t, bytes payload) {
    const netlink::attributes one{payload};
    const auto key = one.nested(NFTA_SET_ELEM_KEY)[NFTA_DATA_VALUE];
    const auto remaining = be64toh(netlink::value_of<std::uint64_t>(one[NFTA_SET_ELEM_EXPIRATION]));
    out.push_back({{key.begin(), key.end()}, std::chrono::milliseconds(remaining)});
  });
}

} // namespace

void set_changes::insert(const char* set, bytes key, std::chrono::milliseconds timeout) {
  steps_.push_back({true, set, {key.begin(), key.end()}, timeout});
}

void set_changes::erase(const char* set, bytes key) {
  steps_.push_back({false, set, {key.begin(), key.end()}});
}

or_errno<gate_tables> gate_tables::open(const std::string& name) {
  auto requests = netlink::socket::open(NETLINK_NETFILTER);
  if (!requests) return std::unexpected(requests.error());
  auto notifications = netlink::socket::open(NETLINK_NETFILTER, {NFNLGRP_NFTABLES});
  if (!notifications) return std::unexpected(notifications.error());
  gate_tables out;
  out.name_ = name;
  out.requests_ = std::move(*requests);
  out.notifications_ = std::move(*notifications);
  return out;
}

or_errno<std::vector<gate_tables::element>> gate_tables::read(const char* set) {
  netlink::request what;
  nft::message(what, NFT_MSG_GETSETELEM, NLM_F_DUMP, NFPROTO_INET);
  what.put_text(NFTA_SET_ELEM_LIST_TABLE, name_).put_text(NFTA_SET_ELEM_LIST_SET, set);
  std::vector<element> out;
  const auto asked = requests_.ask(std::move(what), [&](const nlmsghdr& reply) { read_elements(reply, out); });
  if (!asked && asked.error() != ENOENT) return std::unexpected(asked.error());
  return out;
}

std::chrono::milliseconds gate_tables::least_remaining(const char* set, bytes key) {
  netlink::request what;
  for (const auto family : table_families) {
    nft::message(what, NFT_MSG_GETSETELEM, 0, family);
    what.put_text(NFTA_SET_ELEM_LIST_TABLE, name_).put_text(NFTA_SET_ELEM_LIST_SET, set);
    what.nest(NFTA_SET_ELEM_LIST_ELEMENTS, [&] {
      what.nest(NFTA_LIST_ELEM, [&] { what.nest(NFTA_SET_ELEM_KEY, [&] { what.put(NFTA_DATA_VALUE, key); }); });
    });
  }
  std::vector<element> found;
  const auto asked = requests_.ask(std::move(what), [&](const nlmsghdr& reply) { read_elements(reply, found); });
  if (!asked || found.size() != table_families.size()) return {};
  return std::ranges::min_element(found, {}, &element::remaining)->remaining;
}

or_errno<void> gate_tables::create_sets() {
  return requests_.ask(gate_rules::sets(name_));
}

or_errno<void> gate_tables::replace_rules(const gate_rules::renewal_rules& renewal) {
  return requests_.ask(gate_rules::rules(name_, renewal));
}

void gate_tables::append(netlink::request& batch, std::uint8_t family, const set_changes::step& one) const {
  nft::message(batch, one.inserts ? NFT_MSG_NEWSETELEM : NFT_MSG_DELSETELEM, one.inserts ? NLM_F_CREATE : 0, family);
  batch.put_text(NFTA_SET_ELEM_LIST_TABLE, name_).put_text(NFTA_SET_ELEM_LIST_SET, one.set);
  if (one.key.empty()) return;
  const std::uint64_t timeout = htobe64(static_cast<std::uint64_t>(one.timeout.count()));
  batch.nest(NFTA_SET_ELEM_LIST_ELEMENTS, [&] {
    batch.nest(NFTA_LIST_ELEM, [&] {
      batch.nest(NFTA_SET_ELEM_KEY, [&] { batch.put(NFTA_DATA_VALUE, one.key); });
      if (timeout != 0) batch.put(NFTA_SET_ELEM_TIMEOUT, netlink::bytes_of(timeout));
    });
  });
}

or_errno<void> gate_tables::commit(const set_changes& changes) {
  if (changes.empty()) return {};
  return requests_.ask(nft::transaction([&](netlink::request& batch) {
    for (const auto family : table_families)
      for (const auto& one : changes.steps_) append(batch, family, one);
  }));
}

or_errno<void> gate_tables::remove() {
  for (const auto family : table_families) {
    // Look first: a transaction that fails makes Linux wait for an RCU grace period.
    netlink::request lookup;
    auto done = requests_.ask(nft::message(lookup, NFT_MSG_GETTABLE, 0, family).put_text(NFTA_TABLE_NAME, name_));
    if (done)
      done = requests_.ask(nft::transaction([&](netlink::request& batch) {
        nft::message(batch, NFT_MSG_DELTABLE, 0, family).put_text(NFTA_TABLE_NAME, name_);
      }));
    if (!done && done.error() != ENOENT) return done;
  }
  return {};
}

bool gate_tables::were_changed() {
  bool changed = false;
  const bool complete = notifications_.drain([&](const nlmsghdr& one) {
    if (one.nlmsg_pid == requests_.port()) return;
    // Every kind of object names its table in attribute 1.
    if (NFNL_MSG_TYPE(one.nlmsg_type) != NFT_MSG_NEWGEN &&
        netlink::text_of(netlink::attributes_after<nfgenmsg>(one)[NFTA_TABLE_NAME]) == name_)
      changed = true;
  });
  return changed || !complete;
}

} // namespace troupe::agents::address
