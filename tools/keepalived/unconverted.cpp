#include "tools/keepalived/unconverted.hpp"

#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::keepalived {

namespace keyword_table {

struct row {
  note_kind kind;
  const char* text;
  std::string_view keywords; // separated by spaces; a final * matches any ending
};

constexpr row rows[] = {
    {note_kind::not_needed, "it concerns only VRRP",
     "accept authentication check_unicast_src disable_local_igmp down_timer_adverts higher_prio_send_advert "
     "kernel_rx_buf_size log_unknown_vrids lower_prio_no_advert mcast_dst_ip mcast_src_ip native_ipv6 "
     "old_unicast_checksum router_id skip_check_adv_addr unicast_* version vmac_xmit_base vrrp_check_unicast_src "
     "vrrp_down_timer_adverts vrrp_higher_prio_send_advert vrrp_lower_prio_no_advert vrrp_mcast_group* vrrp_rx_bufs_* "
     "vrrp_skip_check_adv_addr vrrp_startup_delay vrrp_version"},
    {note_kind::not_needed, "Troupe has its own schedule for gratuitous ARP",
     "garp_* vrrp_garp_* vrrp_gna_interval vrrp_min_garp"},
    {note_kind::not_needed, "it concerns only Keepalived's own processes",
     "bfd_no_swap bfd_priority checker_no_swap checker_priority child_wait_time config_save_dir data_use_instance "
     "debug "
     "dynamic_interfaces include_check instance max_auto_priority min_auto_priority_delay nftables nftables_counters "
     "nftables_ifindex nftables_priority process_name* random_seed reload_* tmp_config_directory use_pid_dir "
     "vrrp_cpu_affinity vrrp_ipsets vrrp_iptables vrrp_netlink_* vrrp_no_swap vrrp_priority vrrp_process_name "
     "vrrp_rlimit_rttime vrrp_rt_priority"},
    {note_kind::remark, "Troupe does not check who can write a script. Keep scripts writable only by root",
     "enable_script_security"},
    {note_kind::differs, "Troupe writes to no FIFO. Add a `hook` that runs a program at each change of state",
     "notify_fifo* notify_priority_changes vrrp_notify_* fifo_write_vrrp_states_on_reload"},
    {note_kind::differs, "not converted. The `active` hooks run again after the peer has also served the address",
     "notify_master_rx_lower_pri"},
    {note_kind::differs, "not converted. The removal of an address runs its `stopped` hooks", "notify_deleted"},
    {note_kind::differs, "not converted. Set `fall` and `rise` of the track instead",
     "delay fork_delay terminate_delay"},
    {note_kind::differs, "not converted. Use an alert to send mail", "notification_email* smtp_* no_email_faults"},
    {note_kind::differs, "Troupe does not balance load. Keep Keepalived for IPVS, or use a proxy",
     "virtual_server* lvs_*"},
    {note_kind::differs, "not converted. Add a `track` with a command that tests the same",
     "track_file vrrp_track_file track_bfd bfd_instance"},
    {note_kind::differs, "Troupe puts the address on the interface itself, with that interface's MAC address",
     "use_vmac* use_ipvlan"},
    {note_kind::differs, "not converted. Use a resource such as ocf:heartbeat:Route", "virtual_routes virtual_rules"},
    {note_kind::differs, "not converted. Move it to the node's network configuration", "static_* promote_secondaries"},
    {note_kind::differs, "Troupe always accepts packets for the address", "no_accept vrrp_strict strict_mode"},
    {note_kind::differs, "not converted. Use troupe-metrics or `troupe status --json`",
     "enable_snmp* enable_traps snmp_socket enable_dbus dbus_*"},
};

bool lists(std::string_view keywords, std::string_view keyword) {
  for (const auto entry : split_fields(keywords, " "))
    if (entry.ends_with('*') ? keyword.starts_with(entry.substr(0, entry.size() - 1)) : keyword == entry) return true;
  return false;
}

} // namespace keyword_table

void report_unconverted(const statement& s, notes& found) {
  if (s.has_block && s.block.empty() && s.arguments.empty())
    return found.add(note_kind::remark, s.at, s.keyword, "ignored, because it is empty");
  for (const auto& row : keyword_table::rows)
    if (keyword_table::lists(row.keywords, s.keyword)) return found.add(row.kind, s.at, s.keyword, row.text);
  found.add(note_kind::differs, s.at, s.keyword, "not converted");
}

} // namespace troupe::keepalived
