# shellcheck shell=bash disable=SC2154,SC2034 # suite.sh sets and reads the variables
# The units under Debian's systemd, on machines without Java. From the package: a standalone node (m1), and three nodes with a gateway
# (m1 to m4). From the archive: a standalone node, which then grows into three.

steps=(install first-sale kill backups wrong-setting power-failure upgrade remove cluster restarts archive conversion)

node=seatkeeper@n1
gateway=seatkeeper-gateway@g1
architecture=$(dpkg --print-architecture)
package=seatkeeper_VERSION_$architecture.deb

members() { on m1 runuser -u seatkeeper -- seatkeeper admin members --config /etc/seatkeeper/n1.yaml; }
all_ready() { is_ready m1 && is_ready m2 && is_ready m3; }

install_package() { follow "$1" install 'apt install ./' "/^apt/!d; s/amd64/$architecture/"; }

# install_archive MACHINE: on a new machine, and without the optional class cache, which the package has covered.
install_archive() {
  new_machine "$1" "$TOOLS/system"
  cp "$packages"/seatkeeper-*-linux-"$architecture".tar.gz "$1/root/root/seatkeeper-VERSION-linux-$architecture.tar.gz"
  follow "$1" install 'mkdir -p /opt/seatkeeper' "/ prepare$/d; s/amd64/$architecture/"
}

# sell MACHINE TARGET: with the keys that n1 has written there.
sell() {
  on "$1" cat /var/lib/seatkeeper/n1/keys >keys
  start_buyers "$2"
  begin
}

# configure MACHINE INSTANCE: the manual's configuration for production, followed by standard input.
configure() {
  { manual_block install 'workspace: {mode: live}' "s/\bn1\b/$2/" && cat; } | write "$1" "/etc/seatkeeper/$2.yaml"
  spare_processors "$1" "$2"
}

# cluster_settings NUMBER: the manual's, for that node, with a port for gateways.
cluster_settings() {
  manual_block cluster 'node: {name: n1}' "s/\bn1\b/n$1/g; s/address: 10.0.0.1(.*)/address: 10.0.0.$1\1\n  gateway-port: 7201/"
}

# certify MACHINE INSTANCE
certify() {
  certificate "$2" "IP:10.0.0.${1#m}"
  upload "$1" "$2".{pem,key} ca.pem
  follow "$1" cluster "-g seatkeeper n1.pem" "/^install/!d; s/\bn1\b/$2/g"
}

# back_up MACHINE: a continuous and a full backup of n1, and a drill of each.
back_up() {
  follow "$1" backups 'install -d -o seatkeeper -g seatkeeper -m 700 /mnt/backup'
  manual_block backups 'folder: /mnt/backup/seatkeeper' >>"$1/root/etc/seatkeeper/n1.yaml"
  manual_block backups ReadWritePaths | write "$1" "/etc/systemd/system/$node.service.d/override.conf"
  on "$1" systemctl daemon-reload
  on "$1" systemctl restart "$node"
  buyers resumed

  on "$1" install -d -o seatkeeper -g seatkeeper -m 700 /var/lib/seatkeeper-backups{,/2020-01-01T04-00-00}
  on "$1" touch -d '16 days ago' /var/lib/seatkeeper-backups/2020-01-01T04-00-00
  follow "$1" backups seatkeeper-backup@n1.timer '/^systemctl/!d'
  fire "$1" seatkeeper-backup@n1
  local full
  full=$(on "$1" find /var/lib/seatkeeper-backups -mindepth 1 -maxdepth 1)
  expect on "$1" test -f "$full/manifest"

  follow "$1" backups seatkeeper-drill@mnt-backup-seatkeeper.timer
  fire "$1" seatkeeper-drill@mnt-backup-seatkeeper
  on "$1" systemctl start "$(on "$1" systemd-escape --path --template seatkeeper-drill@.service "$full")"
}

step_install() {
  machine boot hub
  new_machine m1 "$TOOLS/system"
  on m1 systemctl --version | sed -n 1p
  cp "$packages"/seatkeeper_*_"$architecture".deb "$package"
  upload m1 "$package"
  install_package m1
  # The cluster's machines begin as copies, which saves preparing the class cache on each.
  cp -a m1/root installed
}

step_first_sale() {
  follow m1 install 'apt install ./' '/^apt/d' >keys
  # systemctl has waited for the node's notification.
  expect is_ready m1
  expect on m1 curl -fsLo /dev/null http://localhost:8080/admin
  expect says AOTCache= on m1 ps -o args= "$(main_pid m1 "$node")"
  is_confined m1 "$node" 400
  sed -i 's/^host: .*/host: 0.0.0.0/' m1/root/etc/seatkeeper/n1.yaml
  spare_processors m1 n1
  on m1 runuser -u seatkeeper -- seatkeeper serve --check --config /etc/seatkeeper/n1.yaml
  on m1 systemctl restart "$node"
  expect says Xmx1g on m1 ps -o args= "$(main_pid m1 "$node")"
  sell m1 10.0.0.1:8080
  finish first-sale planned
}

step_kill() {
  begin
  on m1 kill -KILL "$(main_pid m1 "$node")"
  await 60 has m1 "$node" NRestarts 1
  await 60 has m1 "$node" ActiveState active
  finish kill outage
}

step_backups() {
  begin
  back_up m1
  finish backups outage
}

step_wrong_setting() {
  write m1 /etc/seatkeeper/wrong.yaml <<<'prot: 8081'
  for unit in seatkeeper@wrong seatkeeper-gateway@wrong; do
    on m1 systemctl start "$unit" 2>/dev/null && fail "$unit started"
    expect has m1 "$unit" ExecMainStatus 2
    # Not "activating", as it would be before another attempt.
    expect has m1 "$unit" ActiveState failed
  done
}

step_power_failure() {
  begin
  machine crash m1
  power_on m1
  await 60 has m1 "$node" ActiveState active
  expect on m1 systemctl --quiet is-active seatkeeper-backup@n1.timer seatkeeper-drill@mnt-backup-seatkeeper.timer
  finish power-failure outage
}

# The new package is this build under a later version.
step_upgrade() {
  dpkg-deb --raw-extract "$package" next
  sed -i 's/^Version: .*/&+next/' next/DEBIAN/control
  dpkg-deb -Znone --build next m1/root/root/next.deb >/dev/null
  begin
  local pid
  pid=$(main_pid m1 "$node")
  on m1 apt-get install -qq ./next.deb </dev/null
  buyers resumed
  expect has m1 "$node" MainPID "$pid"
  on m1 systemctl restart "$node"
  expect says AOTCache= on m1 ps -o args= "$(main_pid m1 "$node")"
  finish upgrade outage
}

step_remove() {
  begin
  # A backup that has failed, and waits for its next attempt.
  on m1 systemctl --no-block start seatkeeper-backup@wrong
  await 60 has m1 seatkeeper-backup@wrong SubState auto-restart
  on m1 apt-get remove -qq seatkeeper </dev/null
  expect prints '' on m1 ps -o args= -u seatkeeper
  expect prints '' on m1 systemctl list-units --no-legend --state active,activating 'seatkeeper*'
  expect on m1 test ! -e /usr/share/seatkeeper
  cp m1/root/etc/seatkeeper/n1.yaml .
  on m1 apt-get purge -qq seatkeeper </dev/null
  expect prints '' on m1 find /etc/systemd/system -type l -name 'seatkeeper*'

  install_package m1
  write m1 /etc/seatkeeper/n1.yaml <n1.yaml
  on m1 systemctl enable --now "$node"
  finish remove outage
  stop_buyers
  machine crash m1
  mv m1 standalone
}

step_cluster() {
  for n in 1 2 3; do
    new_machine "m$n" installed
    certify "m$n" "n$n"
    cluster_settings "$n" | configure "m$n" "n$n"
  done
  follow m1 cluster 'admin init'
  follow m2 cluster 'admin join'
  follow m3 cluster 'admin join' 's/\bn2\b/n3/g'

  new_machine m4 installed
  certify m4 g1
  manual_block install 'roles: [gateway]' | write m4 /etc/seatkeeper/g1.yaml
  spare_processors m4 g1
  on m4 systemctl enable --now "$gateway"
  is_confined m4 "$gateway" 0
  await 60 says 'main, s1, s2, people: sells on when one voter is lost' members
  sell m1 10.0.0.4:8080
  on m2 systemctl start seatkeeper-backup@n2
  finish cluster planned
}

step_restarts() {
  begin
  # n1 goes through the steps of an upgrade.
  follow m1 upgrade 'apt install ./' '/^apt/d'
  for n in 2 3; do
    await 60 all_ready
    on "m$n" systemctl restart "seatkeeper@n$n"
  done
  await 60 all_ready
  finish restart-nodes planned
  # Its watchdog has not fired.
  expect has m4 "$gateway" NRestarts 0
  begin
  on m4 systemctl restart "$gateway"
  finish restart-gateway outage
  stop_buyers
  for name in m{1..4}; do
    machine crash "$name"
    mv "$name" "cluster-$name"
  done
}

step_archive() {
  install_archive m1
  configure m1 n1 </dev/null
  on m1 systemctl enable --now "$node"
  is_confined m1 "$node" 400
  sell m1 10.0.0.1:8080
  back_up m1
  finish archive outage
}

step_conversion() {
  begin
  certify m1 n1
  cluster_settings 1 >>m1/root/etc/seatkeeper/n1.yaml
  follow m1 install 'serve --check'
  on m1 systemctl restart "$node"
  for n in 2 3; do
    install_archive "m$n"
    certify "m$n" "n$n"
    cluster_settings "$n" | configure "m$n" "n$n"
    follow "m$n" cluster 'admin join' "s/\bn2\b/n$n/g"
  done
  await 60 says 'main, .*people: sells on when one voter is lost' members
  finish conversion outage
}
