# Secrets come first, because a new resource starts as soon as it is configured. The modules hide their own arguments.
- name: Set the secrets
  troupe_secrets: &secrets
    names: "{{ troupe_secrets.keys() | list }}"
    contents: "{{ troupe_secrets.values() | list }}"
  when: troupe_secrets | length > 0

- name: Apply the configuration
  troupe_config:
    content: "{{ troupe_config }}"
  when: troupe_config | length > 0
  register: troupe_applied

- name: Encrypt the secrets for nodes that need them now
  troupe_secrets: *secrets
  when: troupe_secrets | length > 0 and troupe_applied is changed and not ansible_check_mode

# Also without a change: a repeated run must not succeed during the outage that has failed the first.
- name: Wait until the resources run
  troupe_wait:
    timeout: "{{ troupe_wait_timeout }}"
  when: troupe_config | length > 0 and troupe_wait_timeout | int > 0
