- name: Report the new node
  ansible.builtin.debug:
    msg: "{{ troupe_node_name }} would {{ 'form' if inventory_hostname == troupe_coordinator else 'join' }} the cluster."
  changed_when: true
  when: ansible_check_mode

- name: Form the cluster
  ansible.builtin.command:
    argv: "{{ ['troupe', 'setup', '--no-token', '--cluster', troupe_cluster_name] + troupe_node_options }}"
  register: troupe_setup
  changed_when: troupe_setup.rc == 0 and (troupe_setup.stdout | from_json).changed
  when: inventory_hostname == troupe_coordinator and not ansible_check_mode

- name: Join with a token for this node only
  when: inventory_hostname != troupe_coordinator and not ansible_check_mode
  vars:
    troupe_type_option: "{{ [] if troupe_node_type == 'full' else ['--' ~ troupe_node_type] }}"
  block:
    - name: Create the token
      ansible.builtin.command:
        argv: "{{ ['troupe', 'token', 'create', '--json', '--node', troupe_node_name] + troupe_type_option }}"
      delegate_to: "{{ troupe_coordinator }}"
      register: troupe_token
      no_log: true

    - name: Join the cluster
      ansible.builtin.command:
        argv: "{{ ['troupe', 'join', '-'] + troupe_node_options + troupe_type_option }}"
        stdin: "{{ (troupe_token.stdout | from_json).token }}"
      register: troupe_join
      changed_when: troupe_join.rc == 0 and (troupe_join.stdout | from_json).changed
      no_log: true

  rescue:
    - name: Show the error that no_log has hidden
      ansible.builtin.fail:
        msg: >-
          {{ troupe_node_name }} cannot join: {{ ansible_failed_result.stdout | default('')
             or ansible_failed_result.stderr | default('') or ansible_failed_result.msg }}

  always:
    - name: Revoke the token
      ansible.builtin.command:
        argv: [troupe, token, revoke, "{{ (troupe_token.stdout | from_json).id }}"]
      delegate_to: "{{ troupe_coordinator }}"
      when: troupe_token is succeeded
