# What the Compose file's Prometheus scrapes.
- targets: ["node:8080"]
  labels: {cluster: main, instance: node}
