# The node that `systemctl enable --now seatkeeper@n1` runs. /usr/share/doc/seatkeeper/docs/operators/configuration.md has every setting.

data: /var/lib/seatkeeper/n1/data

# The first start writes the keys of the workspace here, once. Keep them where you keep secrets, then delete the file.
keys-file: /var/lib/seatkeeper/n1/keys

# Who reaches it: 127.0.0.1 is this machine only, 0.0.0.0 everybody, without encryption. Buyers come by HTTPS:
# give the node its address in the box office, or put a proxy in front of it.
host: 127.0.0.1
port: 8080

# What the first start founds. test: a trial with test cards, from which the box office leads to real tickets. live: real tickets.
workspace:
  mode: test

# Behind a load balancer:
# http:
#   drain-millis: 5000
#   trusted-proxies: ["10.0.0.100"]

# One of several nodes: see /usr/share/doc/seatkeeper/docs/operators/cluster.md before the first start.
# node:
#   name: n1
# cluster:
#   address: 10.0.0.1:7101
#   seeds: ["10.0.0.1:7101", "10.0.0.2:7101", "10.0.0.3:7101"]
#   tls:
#     certificate: /etc/seatkeeper/n1.pem
#     key: /etc/seatkeeper/n1.key
#     authorities: /etc/seatkeeper/ca.pem
