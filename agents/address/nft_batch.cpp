#include "agents/address/nft_batch.hpp"

#include <netinet/in.h>

// These depend on glibc's header above.
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>

namespace troupe::agents::address::nft {

namespace {

// The user data of a set, from which nft learns the byte order of the keys.
struct [[gnu::packed]] key_order_note {
  static constexpr std::uint32_t host = 1, network = 2;

  std::uint8_t type = 0;
  std::uint8_t length = sizeof(std::uint32_t);
  std::uint32_t order = 0;
};

} // namespace

netlink::request& message(netlink::request& to, int type, int flags, std::uint8_t family) {
  return to.message(NFNL_SUBSYS_NFTABLES << 8 | type, flags, netlink::bytes_of(nfgenmsg{family, NFNETLINK_V0, 0}));
}

netlink::request transaction(const std::function<void(netlink::request&)>& fill) {
  const nfgenmsg header{AF_UNSPEC, NFNETLINK_V0, htons(NFNL_SUBSYS_NFTABLES)};
  netlink::request out;
  fill(out.message(NFNL_MSG_BATCH_BEGIN, 0, netlink::bytes_of(header)));
  out.message(NFNL_MSG_BATCH_END, 0, netlink::bytes_of(header));
  return out;
}

void table_writer::create() {
  message(batch_, NFT_MSG_NEWTABLE, NLM_F_CREATE, family_);
  batch_.put_text(NFTA_TABLE_NAME, name_).put_be32(NFTA_TABLE_FLAGS, 0);
}

void table_writer::delete_rules() {
  message(batch_, NFT_MSG_DELRULE, 0, family_).put_text(NFTA_RULE_TABLE, name_);
}

void table_writer::clear(const std::string& set) {
  message(batch_, NFT_MSG_DELSETELEM, 0, family_);
  batch_.put_text(NFTA_SET_ELEM_LIST_TABLE, name_).put_text(NFTA_SET_ELEM_LIST_SET, set);
}

void table_writer::set(const std::string& name, key_type key, std::uint32_t flags) {
  new_set(name, key, flags, key == key_type::mark);
}

void table_writer::unsaved_flag(const std::string& name) {
  message(batch_, NFT_MSG_DELSET, 0, family_).put_text(NFTA_SET_TABLE, name_).put_text(NFTA_SET_NAME, name);
  new_set(name, key_type::mark, 0, false);
  message(batch_, NFT_MSG_NEWSETELEM, NLM_F_CREATE, family_);
  batch_.put_text(NFTA_SET_ELEM_LIST_TABLE, name_).put_text(NFTA_SET_ELEM_LIST_SET, name);
  batch_.nest(NFTA_SET_ELEM_LIST_ELEMENTS, [&] {
    batch_.nest(NFTA_LIST_ELEM, [&] {
      batch_.nest(NFTA_SET_ELEM_KEY, [&] { batch_.put(NFTA_DATA_VALUE, netlink::bytes_of(std::uint32_t{1})); });
    });
  });
}

void table_writer::new_set(const std::string& name, key_type key, std::uint32_t flags, bool in_host_order) {
  const key_order_note note{.order = in_host_order ? key_order_note::host : key_order_note::network};
  message(batch_, NFT_MSG_NEWSET, NLM_F_CREATE, family_).put_text(NFTA_SET_TABLE, name_).put_text(NFTA_SET_NAME, name);
  batch_.put_be32(NFTA_SET_ID, ++sets_); // Linux requires one, although the rules use the names
  batch_.put_be32(NFTA_SET_KEY_TYPE, static_cast<std::uint32_t>(key));
  batch_.put_be32(NFTA_SET_KEY_LEN, key == key_type::ipv6_addr ? 16 : 4);
  batch_.put_be32(NFTA_SET_FLAGS, flags).put(NFTA_SET_USERDATA, netlink::bytes_of(note));
}

netlink::request& table_writer::begin_chain(const std::string& name) {
  message(batch_, NFT_MSG_NEWCHAIN, NLM_F_CREATE, family_);
  return batch_.put_text(NFTA_CHAIN_TABLE, name_).put_text(NFTA_CHAIN_NAME, name);
}

void table_writer::append(const std::string& chain, const std::vector<rule>& rules) {
  for (const auto& each : rules) {
    message(batch_, NFT_MSG_NEWRULE, NLM_F_CREATE | NLM_F_APPEND, family_);
    each.put_into(batch_.put_text(NFTA_RULE_TABLE, name_).put_text(NFTA_RULE_CHAIN, chain));
  }
}

void table_writer::chain(const std::string& name, const std::vector<rule>& rules) {
  begin_chain(name);
  append(name, rules);
}

void table_writer::chain(const std::string& name, hook at, const std::vector<rule>& rules) {
  begin_chain(name).put_text(NFTA_CHAIN_TYPE, "filter").put_be32(NFTA_CHAIN_POLICY, NF_ACCEPT);
  batch_.nest(NFTA_CHAIN_HOOK, [&] {
    batch_.put_be32(NFTA_HOOK_HOOKNUM, at.number).put_be32(NFTA_HOOK_PRIORITY, static_cast<std::uint32_t>(at.priority));
  });
  append(name, rules);
}

} // namespace troupe::agents::address::nft
