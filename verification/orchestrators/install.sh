#!/usr/bin/env bash
# install.sh SUITE...: puts what those suites need into $TOOLS: the orchestrators, a build of the release to upgrade from, and a
# Debian system with systemd. Keeps what is there.
set -euo pipefail
repository=$(readlink -f "$(dirname "$0")/../..")

fail() { echo "$1" >&2; exit 2; }
((EUID == 0)) || fail "Run this as root: it creates namespaces and cgroups."
[[ -f /sys/fs/cgroup/memory/cgroup.procs ]] || fail "This needs cgroup v1. Boot with systemd.unified_cgroup_hierarchy=0."
grep -qs '^JAVA_VERSION="25' "${JAVA_HOME:-}/release" || fail "Set JAVA_HOME to a JDK 25: it goes into the base image."
for program in micromamba node mvn; do
  command -v "$program" >/dev/null || fail "Install $program."
done

packages=(iproute2 nftables iptables openssl curl jq prometheus debootstrap)
if [[ ! -d $TOOLS/debian ]] || ! dpkg -s "${packages[@]}" &>/dev/null; then
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "${packages[@]}" >/dev/null
fi

# Unpacked, not installed, so that no service starts.
if [[ ! -d $TOOLS/debian ]]; then
  mkdir -p "$TOOLS/debs"
  (cd "$TOOLS/debs" && apt-get download -qq docker.io containerd runc tini containernetworking-plugins libdevmapper1.02.1)
  for package in "$TOOLS"/debs/*.deb; do dpkg -x "$package" "$TOOLS/debian.new"; done
  ln -sf tini-static "$TOOLS/debian.new/usr/bin/docker-init"
  mv "$TOOLS/debian.new" "$TOOLS/debian"
fi

if [[ " $* " == *' systemd '* ]]; then
  [[ -f /sys/fs/cgroup/unified/cgroup.procs ]] || fail "The suite systemd needs cgroup v2 beside v1, in /sys/fs/cgroup/unified."
  if [[ ! -d $TOOLS/system ]]; then
    rm -rf "$TOOLS/system.new"
    unshare --mount debootstrap --variant=minbase --include=systemd,systemd-sysv,dbus,procps,iproute2,curl bookworm "$TOOLS/system.new" >/dev/null
    rm -rf "$TOOLS"/system.new/var/{cache/apt,lib/apt/lists}/* "$TOOLS"/system.new/etc/{resolv.conf,apt/sources.list}
    mv "$TOOLS/system.new" "$TOOLS/system"
  fi
fi
[[ $* != systemd ]] || exit 0

# micromamba refuses a folder that holds anything else.
if [[ ! -x $TOOLS/conda/bin/nomad ]]; then
  rm -rf "$TOOLS/conda"
  micromamba create --yes --quiet --prefix "$TOOLS/conda" --override-channels --channel conda-forge nomad=1.11.3 \
    kubernetes-server=1.34.3 kubernetes-client=1.34.3 kubernetes-helm=4.2.0 etcd=3.4.16 coredns=1.8.4 docker-compose
fi

previous=19c300ae
if [[ ! -f $TOOLS/previous/$previous ]]; then
  rm -rf "$TOOLS/previous" "$TOOLS/previous.new"
  mkdir -p "$TOOLS/previous.new"
  git -C "$repository" archive "$previous" | tar -x -C "$TOOLS/previous.new"
  (cd "$TOOLS/previous.new" && mvn -B -q package -Dmaven.test.skip=true -P'!with-java' -pl distribution -am)
  touch "$TOOLS/previous.new/$previous"
  mv "$TOOLS/previous.new" "$TOOLS/previous"
fi
