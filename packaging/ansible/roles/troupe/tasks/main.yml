- name: Check the inventory
  ansible.builtin.assert:
    that:
      - ansible_play_hosts is subset(groups[troupe_group] | default([]))
      - troupe_secrets is mapping
      - troupe_config is string
    fail_msg: >-
      The inventory is invalid. Use one play for each cluster, with all its hosts in the group '{{ troupe_group }}'
      (troupe_group). Set troupe_secrets to a dictionary, and troupe_config to a string.
    quiet: true

- name: Manage the cluster
  environment:
    # sudo on RHEL omits /usr/local, where the tarball is installed.
    PATH: /usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  vars:
    troupe_hosts: "{{ groups[troupe_group] }}"
    troupe_states: "{{ troupe_hosts | map('extract', hostvars) | map(attribute='troupe_state', default={}) | select }}"
    troupe_members: "{{ troupe_states | selectattr('lineage') }}"
    # The node that runs the commands for the whole cluster. A restricted node would be refused.
    troupe_candidates: "{{ (troupe_members or troupe_states) | selectattr('type', 'eq', 'full') | map(attribute='host') }}"
    troupe_coordinator: "{{ troupe_candidates | first }}"
    troupe_node_options: >-
      {{ ['--json', '--name', troupe_node_name] + ['--address'] | product(troupe_addresses) | flatten
         + (['--site', troupe_site] if troupe_site else []) }}
  block:
    - name: Install Troupe
      ansible.builtin.import_tasks: install.yml
      when: troupe_package_files | length > 0

    - name: Inspect the nodes
      ansible.builtin.import_tasks: inspect.yml

    - name: Add the node to the cluster
      ansible.builtin.import_tasks: join.yml
      when: not troupe_state.lineage

    - name: Configure the cluster
      ansible.builtin.import_tasks: configure.yml
      # In check mode, the configuration may refer to nodes that do not exist yet.
      when:
        - inventory_hostname == troupe_coordinator
        - not ansible_check_mode or troupe_members | length == troupe_states | length
