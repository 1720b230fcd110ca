galaxy_info:
  author: Troupe maintainers
  description: Install Troupe, form a cluster and apply its configuration
  license: Apache-2.0
  min_ansible_version: "2.14"
dependencies: []
