- name: Set up a Troupe cluster
  hosts: troupe
  become: true
  gather_facts: false
  roles: [troupe]
