#!/usr/bin/env bash
# Simulated machines on one Linux host. Each has its own processes, mounts, network and cgroups, and no route outside.
#   machine.sh boot NAME | on NAME COMMAND... | start NAME LOG COMMAND... | crash NAME | down
# hub is 10.0.0.100 and has the bridge; mN is 10.0.0.N. A machine's /var/lib is $LAB/NAME/lib.
# If there is a Debian system in $LAB/NAME/root, the machine sees only that, and boots its systemd.
set -eu
self=$(readlink -f "$0")
controllers='cpu cpuacct cpuset memory devices freezer blkio pids'
action=$1
name=${2:-}
disk=$LAB/$name

# No variable of the caller's, such as a proxy or a real cluster's address, gets in.
environment=(env -i "LAB=$LAB" "TOOLS=$TOOLS" "HOME=$LAB" "KUBECONFIG=$LAB/kubeconfig" LANG=C.UTF-8
  NOMAD_ADDR=http://10.0.0.100:4646 CHECKPOINT_DISABLE=1 NOMAD_CLI_SHOW_HINTS=0
  "LD_LIBRARY_PATH=$TOOLS/debian/lib/x86_64-linux-gnu"
  "PATH=$TOOLS/conda/bin:$TOOLS/debian/usr/bin:$TOOLS/debian/usr/sbin:/usr/sbin:/usr/bin")

# The shell of an operator on a machine with systemd. It lacks the capabilities that would reach the host's kernel, clock or devices.
as_operator=(setpriv --bounding-set '-sys_module,-sys_rawio,-sys_time,-sys_boot,-syslog,-wake_alarm,-audit_control,-audit_read,-audit_write'
  env -i -C /root HOME=/root LANG=C.UTF-8 PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin)

create_cgroup() {
  mkdir -p "$1"
  if [[ -f $1/cpuset.cpus ]]; then
    for file in cpus mems; do cat "$1/../cpuset.$file" >"$1/cpuset.$file"; done
  fi
}

enter_cgroups() {
  while read -r group; do echo $BASHPID >"$group/$name/cgroup.procs"; done <"$LAB/cgroups"
}

remove_cgroups() {
  while read -r group; do
    [[ ! -d $group/$name ]] || find "$group/$name" -depth -type d -exec rmdir {} +
  done <"$LAB/cgroups"
}

boot() {
  mkdir -p "$disk"/{lib,log,etc,etc.work}
  # Below the caller's own cgroups, so that their limits still apply.
  [[ -f $LAB/cgroups ]] || for controller in $controllers ''; do
    # The hierarchy without a name is cgroup v2.
    hierarchy=/sys/fs/cgroup/${controller:-unified}
    [[ -n $controller || -d $hierarchy ]] || continue
    echo "$hierarchy$(sed -n "s/^[0-9]*:$controller://p" /proc/self/cgroup)/lab-$$"
  done >"$LAB/cgroups"
  while read -r group; do
    create_cgroup "$group"
    create_cgroup "$group/$name"
  done <"$LAB/cgroups"

  rm -f "$disk/up"
  (
    enter_cgroups
    exec setsid "${environment[@]}" unshare --net --mount --pid --uts --ipc --cgroup --fork --propagation private \
      "$self" init "$name"
  ) </dev/null &>"$disk/log/init.log" &
  for _ in {1..200}; do [[ -f $disk/up ]] || sleep 0.1; done
  [[ -f $disk/up ]] || { cat "$disk/log/init.log" >&2; exit 1; }

  if [[ $name == hub ]]; then
    "$self" on hub sh -ec 'ip link add eth0 address 02:00:00:00:01:00 type bridge
      ip addr add 10.0.0.100/24 dev eth0; ip link set eth0 up'
  else
    nsenter -t "$(<"$LAB/hub/pid")" -n ip link add "$name" type veth \
      peer name eth0 address "02:00:00:00:00:0${name#m}" netns "$(<"$disk/pid")"
    "$self" on hub ip link set "$name" master eth0 up
    "$self" on "$name" sh -ec "ip addr add 10.0.0.${name#m}/24 dev eth0; ip link set eth0 up"
  fi
}

init() {
  (($$ == 1)) || { echo 'Only boot calls this.' >&2; exit 2; }
  read -r outer_pid _ </proc/self/stat
  echo "$outer_pid" >"$disk/pid"
  hostname "$name"
  [[ ! -d $disk/root ]] || become_systemd
  mount -t proc proc /proc
  umount -l /sys
  mount -t sysfs sysfs /sys
  mount -o remount,bind,ro /sys
  mount -t tmpfs tmpfs /sys/fs/cgroup
  for controller in $controllers; do
    mkdir "/sys/fs/cgroup/$controller"
    mount -t cgroup -o "$controller" cgroup "/sys/fs/cgroup/$controller"
  done
  mount -t tmpfs -o mode=755 tmpfs /run
  mount --bind "$disk/lib" /var/lib
  mount --bind "$disk/log" /var/log
  mount -t overlay -o "lowerdir=/etc,upperdir=$disk/etc,workdir=$disk/etc.work" overlay /etc
  rm -f /etc/resolv.conf /etc/hosts
  echo 'nameserver 127.0.0.1' >/etc/resolv.conf
  echo "127.0.0.1 localhost $name" >/etc/hosts

  # Host-wide settings are read-only here. The three that a kubelet would change are plain files.
  for folder in vm kernel fs; do mount --bind -o ro "/proc/sys/$folder" "/proc/sys/$folder"; done
  for setting in vm/overcommit_memory=1 kernel/panic=10 kernel/panic_on_oops=1; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" >"$file"
    mount --bind "$file" "/proc/sys/${setting%=*}"
  done
  mount --bind /dev/null /dev/kmsg
  mount --make-rshared /
  ip link set lo up
  touch "$disk/up"
  exec tini-static -- sleep 7200 # A forgotten machine ends by itself.
}

become_systemd() {
  mount --bind "$disk/root" "$disk/root"
  cd "$disk/root"
  echo "$name" >etc/hostname
  echo "127.0.0.1 localhost $name" >etc/hosts
  mount -t proc proc proc
  for path in proc/{sys,sysrq-trigger,irq,bus}; do [[ ! -e $path ]] || mount --bind -o ro "$path" "$path"; done
  mount -t sysfs -o ro sysfs sys
  mount -t cgroup2 cgroup2 sys/fs/cgroup
  mount -t tmpfs -o mode=755 tmpfs run
  mount -t tmpfs -o mode=755 tmpfs dev
  cp -a /dev/{null,zero,full,random,urandom,tty} dev/
  mkdir dev/pts
  mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
  ln -s pts/ptmx dev/ptmx
  # These would show parts of the host's kernel.
  for unit in sys-fs-fuse-connections sys-kernel-{config,debug,tracing} dev-hugepages; do ln -sf /dev/null "etc/systemd/system/$unit.mount"; done

  pivot_root . mnt
  touch "/mnt$disk/up"
  umount -l /mnt
  mount --make-rshared /
  exec "${as_operator[@]}" container=other /lib/systemd/systemd
}

# As in a power failure: the link goes first, so that nobody sees connections close.
crash() {
  pid=$(<"$disk/pid")
  [[ $name == hub ]] || "$self" on hub ip link del "$name" || true
  if grep -qx "$pid" "$(head -n 1 "$LAB/cgroups")/$name/cgroup.procs"; then
    kill -KILL "$pid"
    while [[ -e /proc/$pid ]]; do sleep 0.2; done
  fi
  rm "$disk/pid"
  for _ in {1..50}; do
    ! remove_cgroups 2>/dev/null || break
    sleep 0.2
  done
}

case $action in
  boot | init | crash) "$action" ;;
  on)
    enter_cgroups
    shell=(env -C "$PWD")
    [[ ! -d $disk/root ]] || shell=("${as_operator[@]}")
    exec "${environment[@]}" nsenter -t "$(<"$disk/pid")" -n -m -p -u -i -C "${shell[@]}" "${@:3}"
    ;;
  start) "$self" on "$name" setsid -f "${@:4}" </dev/null &>>"$disk/log/$3.log" ;;
  down)
    [[ -f $LAB/cgroups ]] || exit 0
    for file in "$LAB"/m?/pid "$LAB/hub/pid"; do
      [[ ! -f $file ]] || "$self" crash "$(basename "$(dirname "$file")")"
    done
    remove_cgroups
    rm "$LAB/cgroups"
    ;;
esac
