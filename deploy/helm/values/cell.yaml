# An added cell. The primary cell is the release sk in the namespace sale-eu of another Kubernetes cluster.
nodes:
  cell: us
  region: us-east
  remoteSeeds:
    - sk-0.sk-peers.sale-eu.svc.cluster.local:7101
    - sk-1.sk-peers.sale-eu.svc.cluster.local:7101
    - sk-2.sk-peers.sale-eu.svc.cluster.local:7101
  config:
    http:
      trusted-proxies: ["10.245.0.0/16"]
tls:
  certManager:
    enabled: true
    issuer:
      # Signs with the same CA as in the primary cell.
      name: seatkeeper-peers
serviceMonitor:
  enabled: true
networkPolicy:
  cellsFrom:
    - ipBlock:
        cidr: 10.244.0.0/16
  ingressFrom:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: traefik
