# What the Compose file's Prometheus scrapes.
- targets: ["node:7301"]
  labels: {cluster: main, instance: node}
