# Packages the files that build.py has staged. The scriptlets use no distribution's macros, so that one set of RPMs
# serves RHEL and SLES.
%global debug_package %{nil}
%global __os_install_post %{nil}
%global _build_id_links none
%global _binary_payload w6.gzdio
%global _binary_filedigest_algorithm 8

Name: troupe
Version: %{troupe_version}
Release: %{troupe_release}
Summary: High-availability cluster manager - command-line client
License: Apache-2.0 and the licences in /usr/share/licenses/troupe
# The bundled libraries are private, and must not satisfy the dependencies of other packages.
AutoReqProv: no
Requires: libc.so.6(GLIBC_%{troupe_glibc})(64bit), libgcc_s.so.1()(64bit)

%description
Troupe is a cluster resource manager, an alternative to Pacemaker and Corosync.
This package contains the "troupe" command, the manual, the Ansible role and the
bundled libraries.

%package server
Summary: High-availability cluster manager - daemon
AutoReqProv: no
Requires: troupe = %{version}-%{release}, coreutils, gawk, grep, systemd
Requires(post): grep, systemd
Requires(preun): troupe, coreutils, gawk, grep, systemd
Recommends: /usr/bin/curl, resource-agents, (fence-agents-all or fence-agents)

%description server
The daemon that runs on each node, its systemd units, the Prometheus exporter,
the web view, and the commands that agents call.

%package simulator
Summary: High-availability cluster manager - simulator
AutoReqProv: no
Requires: troupe = %{version}-%{release}

%description simulator
Simulates whole clusters in virtual time. "troupe rehearse --simulate" requires it.

%package pacemaker-commands
Summary: High-availability cluster manager - Pacemaker's commands
AutoReqProv: no
Requires: troupe-server = %{version}-%{release}, /usr/bin/pgrep
Requires(post): troupe-server, /usr/bin/pgrep
Requires(preun): troupe-server, findutils
# For the ocf:pacemaker agents.
Recommends: pacemaker-cli

%description pacemaker-commands
Provides crm_mon, crm_attribute and related commands in /usr/sbin. Calls reach
Pacemaker while it runs on the node, and Troupe otherwise.

%install
mkdir -p "%{buildroot}"
cp -a "%{troupe_stage}"/*/. "%{buildroot}"

%post server
systemd-sysusers /usr/lib/sysusers.d/troupe.conf || :
if [ "$1" = 1 ]; then
  # The unit starts only when /etc/troupe/node.toml exists.
  systemctl --quiet enable trouped.service || :
else
  /usr/libexec/troupe/package-hook after-upgrade || :
fi

# At the end of the transaction, because it may also install the policy.
%posttrans server
/usr/libexec/troupe/package-hook add-selinux-module || :

%preun server
if [ "$1" = 0 ]; then
  /usr/libexec/troupe/package-hook before-removal || exit 1
  systemctl --quiet disable trouped.service troupe-metrics.service troupe-web.service || :
  /usr/libexec/troupe/package-hook remove-selinux-module || :
fi

%postun server
[ ! -d /run/systemd/system ] || systemctl daemon-reload || :

%post pacemaker-commands
/usr/sbin/troupe-pacemaker-commands enable

%preun pacemaker-commands
[ "$1" != 0 ] || /usr/sbin/troupe-pacemaker-commands disable

# rpm has no diversions. Installing Pacemaker overwrites the links, and removing it deletes them. Older versions have
# crm_attribute and crm_master in the main package.
%triggerin pacemaker-commands -- pacemaker-cli, pacemaker
/usr/sbin/troupe-pacemaker-commands enable

%triggerpostun pacemaker-commands -- pacemaker-cli, pacemaker
[ ! -x /usr/sbin/troupe-pacemaker-commands ] || /usr/sbin/troupe-pacemaker-commands enable

%files -f troupe.files
%files server -f troupe-server.files
%files simulator -f troupe-simulator.files
%files pacemaker-commands -f troupe-pacemaker-commands.files
