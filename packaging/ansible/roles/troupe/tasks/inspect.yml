- name: Look for node.toml
  ansible.builtin.stat:
    path: /etc/troupe/node.toml
  register: troupe_node_file

- name: Start the daemon of an existing node
  ansible.builtin.systemd:
    name: trouped
    state: started
    enabled: true
  when: troupe_node_file.stat.exists
  register: troupe_daemon

- name: Read the node's status
  ansible.builtin.command: troupe status --json
  when: troupe_node_file.stat.exists
  register: troupe_status
  check_mode: false
  changed_when: false
  failed_when: troupe_status.rc not in [0, 1] and not (ansible_check_mode and troupe_daemon is changed)

- name: Record the node's state
  ansible.builtin.set_fact:
    troupe_state:
      host: "{{ inventory_hostname }}"
      type: "{{ troupe_node_type }}"
      configured: "{{ troupe_node_file.stat.exists }}"
      lineage: "{{ (troupe_status.stdout | default('{}', true) | from_json).cluster.lineage | default('') }}"

- name: Check that the nodes are in one cluster
  ansible.builtin.assert:
    that: troupe_members | map(attribute='lineage') | unique | length <= 1
    fail_msg: >-
      The hosts of group '{{ troupe_group }}' are in different clusters. Compare `troupe status` on them, and use one
      group for each cluster.
    quiet: true

# A second cluster beside an unreachable first one would run every resource twice.
- name: Check that no second cluster is formed
  ansible.builtin.assert:
    that:
      - troupe_candidates | length > 0
      - >-
        troupe_members | length > 0 or (troupe_states | length == troupe_hosts | length and
        troupe_states | selectattr('configured') | map(attribute='host') is subset([troupe_coordinator]))
    fail_msg: >-
      No full node of the cluster was found, and a new cluster cannot be formed safely. To change a cluster, include one
      of its running full nodes in this run. To form one, include all hosts of group '{{ troupe_group }}'; only the first
      full node may already have /etc/troupe/node.toml.
    quiet: true
