# The AOT caches are valid only for unchanged jars and libraries.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w6.gzdio
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1

Name: stackctl
Version: %{package_version}
Release: 1
Summary: Deploy compose stacks to a cluster of Docker Engines
License: NOASSERTION
# The bundled runtime must not provide its libraries to other packages.
AutoReqProv: no
Requires: glibc >= %{glibc_version}
Requires: coreutils, findutils, iproute, iptables, kmod, libgcc, libstdc++, nftables, sed, tar, util-linux, libz.so.1()(64bit)
# RHEL has restic only in EPEL.
Recommends: restic >= 0.14, rsync >= 3.2, wireguard-tools

%description
The stackctl CLI and the stackd daemon form a cluster from hosts that run
Docker Engine. They accept the compose files and command lines of Docker
Swarm mode. The package includes its own Java runtime.

%install
mkdir -p %{buildroot}
mv %{_topdir}/files/usr %{buildroot}/

%pre
(
set -- upgrade
%include %{version_check}
) || exit 1
# Stop the daemon before its files change. Containers keep running.
if [ -d /run/systemd/system ] && systemctl is-active --quiet stackd.service; then
  touch /run/stackd.was-active
  systemctl stop stackd.service || true
fi

%post
[ "$1" != 1 ] || systemctl enable --quiet stackd.service || true

%preun
if [ "$1" = 0 ]; then
  systemctl disable --quiet stackd.service || true
  [ ! -d /run/systemd/system ] || systemctl stop stackd.service || true
  [ ! -d /run/systemd/system ] || systemctl stop 'stackd-standby-*' || true
fi

%posttrans
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload || true
  if [ -e /run/stackd.was-active ] || systemctl is-enabled --quiet stackd.service; then
    timeout 30 systemctl start stackd.service || echo "stackd is not running yet; see: journalctl -u stackd" >&2
  fi
  rm -f /run/stackd.was-active
fi

%files
%defattr(-,root,root,-)
/usr/bin/*
/usr/lib/stackctl
/usr/lib/systemd/system/*.d
/usr/lib/systemd/system/stackd-containers.target
/usr/lib/systemd/system/stackd.service
/usr/share/bash-completion/completions/*
/usr/share/doc/stackctl
/usr/share/fish/vendor_completions.d/*
/usr/share/man/man?/*
/usr/share/zsh/site-functions/*
