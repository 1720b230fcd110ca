#include "agents/address/nft_rule.hpp"

#include "messages/types/assert.hpp"

#include <endian.h>
#include <netinet/in.h>

// These depend on glibc's headers above.
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/rtnetlink.h>

namespace troupe::agents::address::nft {

using netlink::request;

namespace {

template <class T>
void put_data(request& to, std::uint16_t type, T value) {
  to.nest(type, [&] { to.put(NFTA_DATA_VALUE, netlink::bytes_of(value)); });
}

} // namespace

rule& rule::add(std::string name, writer put_attributes) {
  expressions_.push_back({std::move(name), std::move(put_attributes)});
  return *this;
}

rule& rule::load_meta(std::uint32_t key) {
  return add("meta", [=](request& to) { to.put_be32(NFTA_META_KEY, key).put_be32(NFTA_META_DREG, NFT_REG_1); });
}

rule& rule::load_payload(std::uint32_t header, std::uint32_t offset, std::uint32_t length) {
  return add("payload", [=](request& to) {
    to.put_be32(NFTA_PAYLOAD_BASE, header).put_be32(NFTA_PAYLOAD_OFFSET, offset).put_be32(NFTA_PAYLOAD_LEN, length);
    to.put_be32(NFTA_PAYLOAD_DREG, NFT_REG_1);
  });
}

// The size of T is the length of the comparison.
template <class T>
rule& rule::equals(T value) {
  return add("cmp", [=](request& to) {
    to.put_be32(NFTA_CMP_SREG, NFT_REG_1).put_be32(NFTA_CMP_OP, NFT_CMP_EQ);
    put_data(to, NFTA_CMP_DATA, value);
  });
}

rule& rule::lookup(const std::string& set, std::uint32_t flags) {
  return add("lookup", [=](request& to) {
    to.put_be32(NFTA_LOOKUP_SREG, NFT_REG_1).put_text(NFTA_LOOKUP_SET, set);
    if (flags != 0) to.put_be32(NFTA_LOOKUP_FLAGS, flags);
  });
}

rule& rule::change_set(std::uint32_t operation, const std::string& set, std::chrono::milliseconds timeout) {
  TROUPE_ASSERT(timeout >= longest_tick, "Linux would round the timeout to 0, and the element would never expire");
  const std::uint64_t length = htobe64(static_cast<std::uint64_t>(timeout.count()));
  return add("dynset", [=](request& to) {
    to.put_text(NFTA_DYNSET_SET_NAME, set).put_be32(NFTA_DYNSET_OP, operation);
    to.put_be32(NFTA_DYNSET_SREG_KEY, NFT_REG_1).put(NFTA_DYNSET_TIMEOUT, netlink::bytes_of(length));
  });
}

rule& rule::verdict(int code, const std::string& chain) {
  return add("immediate", [=](request& to) {
    to.put_be32(NFTA_IMMEDIATE_DREG, NFT_REG_VERDICT).nest(NFTA_IMMEDIATE_DATA, [&] {
      to.nest(NFTA_DATA_VERDICT, [&] {
        to.put_be32(NFTA_VERDICT_CODE, static_cast<std::uint32_t>(code));
        if (!chain.empty()) to.put_text(NFTA_VERDICT_CHAIN, chain);
      });
    });
  });
}

rule& rule::ip_version_of(address_field field) {
  return load_meta(NFT_META_NFPROTO).equals<std::uint8_t>(field.is_v6 ? NFPROTO_IPV6 : NFPROTO_IPV4);
}

rule& rule::icmpv6_type(std::uint8_t type) {
  load_meta(NFT_META_NFPROTO).equals<std::uint8_t>(NFPROTO_IPV6);
  load_meta(NFT_META_L4PROTO).equals<std::uint8_t>(IPPROTO_ICMPV6);
  return load_payload(NFT_PAYLOAD_TRANSPORT_HEADER, 0, sizeof type).equals(type);
}

rule& rule::is_in(address_field field, const std::string& set) {
  return load_payload(NFT_PAYLOAD_NETWORK_HEADER, field.offset, ip_address{field.is_v6}.bits() / 8).lookup(set);
}

rule& rule::is_local(address_field field) {
  add("fib", [=](request& to) {
    to.put_be32(NFTA_FIB_FLAGS, field.is_source ? NFTA_FIB_F_SADDR : NFTA_FIB_F_DADDR);
    to.put_be32(NFTA_FIB_RESULT, NFT_FIB_RESULT_ADDRTYPE).put_be32(NFTA_FIB_DREG, NFT_REG_1);
  });
  return equals<std::uint32_t>(RTN_LOCAL);
}

// nft has no syntax for the lookup of a constant. `meta mark & 0` is 0 for every packet.
rule& rule::load_constant(std::uint32_t value) {
  return load_meta(NFT_META_MARK).add("bitwise", [=](request& to) {
    to.put_be32(NFTA_BITWISE_SREG, NFT_REG_1).put_be32(NFTA_BITWISE_DREG, NFT_REG_1);
    to.put_be32(NFTA_BITWISE_LEN, sizeof(std::uint32_t));
    put_data<std::uint32_t>(to, NFTA_BITWISE_MASK, 0);
    put_data(to, NFTA_BITWISE_XOR, value);
  });
}

rule& rule::has_key(const std::string& set, std::uint32_t key) {
  return load_constant(key).lookup(set);
}

rule& rule::lacks_one(const std::string& set) {
  return load_constant(1).lookup(set, NFT_LOOKUP_F_INV);
}

rule& rule::comes_from_loopback() {
  return load_meta(NFT_META_IIF).equals(loopback_index);
}

rule& rule::protocol(std::uint8_t number) {
  return load_meta(NFT_META_L4PROTO).equals(number);
}

rule& rule::is(address_field field, const ip_address& ip) {
  TROUPE_ASSERT(!field.is_v6 && !ip.is_v6, "only IPv4 addresses are compared");
  return load_payload(NFT_PAYLOAD_NETWORK_HEADER, field.offset, 4).equals(netlink::value_of<std::uint32_t>(ip.raw()));
}

rule& rule::add_to(const std::string& set, address_field field, std::chrono::milliseconds timeout) {
  load_payload(NFT_PAYLOAD_NETWORK_HEADER, field.offset, ip_address{field.is_v6}.bits() / 8);
  return change_set(NFT_DYNSET_OP_ADD, set, timeout);
}

rule& rule::restart(const std::string& set, std::uint32_t key, std::chrono::milliseconds timeout) {
  return load_constant(key).change_set(NFT_DYNSET_OP_UPDATE, set, timeout);
}

rule& rule::then(const rule& more) {
  expressions_.insert(expressions_.end(), more.expressions_.begin(), more.expressions_.end());
  return *this;
}

rule& rule::drop() {
  return verdict(NF_DROP);
}

rule& rule::return_to_caller() {
  return verdict(NFT_RETURN);
}

rule& rule::jump(const std::string& chain) {
  return verdict(NFT_JUMP, chain);
}

rule& rule::go_to(const std::string& chain) {
  return verdict(NFT_GOTO, chain);
}

void rule::put_into(request& message) const {
  message.nest(NFTA_RULE_EXPRESSIONS, [&] {
    for (const auto& each : expressions_)
      message.nest(NFTA_LIST_ELEM, [&] {
        message.put_text(NFTA_EXPR_NAME, each.name).nest(NFTA_EXPR_DATA, [&] { each.put_attributes(message); });
      });
  });
}

} // namespace troupe::agents::address::nft
