# meta/argument_specs.yml describes each variable.
troupe_group: troupe
troupe_package_files: []
troupe_cluster_name: "{{ troupe_group }}"
troupe_node_name: "{{ inventory_hostname_short }}"
troupe_node_type: full
troupe_addresses: []
troupe_site: ""
troupe_config: ""
troupe_secrets: {}
troupe_wait_timeout: 600
