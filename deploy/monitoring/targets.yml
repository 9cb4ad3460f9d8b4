# Every node and gateway of every cluster: its metrics.address, the cluster's name, and the node's own (node.name in its
# configuration). Alerts and dashboards call nodes by `instance`, so it is the node's name and not its address.
# In a cluster with cells, also give each target its cell: {cluster: main, cell: eu, instance: n1}.
- targets: ["127.0.0.1:7301"]
  labels: {cluster: main, instance: n1}
