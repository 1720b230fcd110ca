- name: Copy the packages
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: /var/cache/troupe-ansible/
    mode: "0644"
    directory_mode: "0755"
  loop: "{{ troupe_package_files }}"
  diff: false
  register: troupe_copied

- name: Install the packages
  troupe_packages:
    directory: /var/cache/troupe-ansible
    files: "{{ troupe_package_files | map('basename') }}"
  when: not (ansible_check_mode and troupe_copied is changed)
