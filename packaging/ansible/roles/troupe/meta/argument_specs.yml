argument_specs:
  main:
    short_description: Install Troupe, form a cluster and apply its configuration
    options:
      troupe_group:
        description: The inventory group that contains all nodes of this cluster.
      troupe_package_files:
        description: Debian packages, RPMs or one tarball on the control node. Empty if Troupe is installed already.
        type: list
        elements: path
      troupe_cluster_name:
        description: The name of a new cluster.
      troupe_node_name:
        description: The name of a new node.
      troupe_node_type:
        description: The type of a new node.
        choices: [full, witness, light]
      troupe_addresses:
        description: The addresses or host names of a new node, each with an optional port.
        type: list
        elements: str
      troupe_site:
        description: The site of a new node.
      troupe_wait_timeout:
        description: Seconds to wait until all resources are in their target state. 0 skips the wait.
        type: int
      # The modules check these two. A type error here would print their values.
      troupe_config:
        description: The text of cluster.toml. Nodes may be omitted. Empty to leave the configuration alone.
        type: raw
      troupe_secrets:
        description: The value of each secret, by name.
        type: raw
