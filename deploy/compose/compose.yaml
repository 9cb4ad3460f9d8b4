# One node with continuous and daily backups (docs/operators/install.md). The profile `monitoring` adds Prometheus and Grafana.
name: seatkeeper

x-seatkeeper: &seatkeeper
  image: ${SEATKEEPER_IMAGE:-seatkeeper:0.1.0}
  read_only: true
  # Libraries unpack native code there.
  tmpfs: [/tmp:exec]
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  volumes:
    - ./seatkeeper.yaml:/etc/seatkeeper/seatkeeper.yaml:ro
    - data:/var/lib/seatkeeper
    # Set SEATKEEPER_BACKUPS to a folder on another disk: the default volume is lost together with the data.
    - ${SEATKEEPER_BACKUPS:-backups}:/mnt/backup

services:
  node:
    <<: *seatkeeper
    restart: unless-stopped
    depends_on:
      backup-folders: {condition: service_completed_successfully}
    # Only the other containers reach this port. Not a setting, which older images would reject.
    environment:
      SEATKEEPER_METRICS_ADDRESS: 0.0.0.0:7301
    # Plain HTTP stays on this machine. Buyers come through HTTPS, or through a proxy of yours.
    ports:
      - ${SEATKEEPER_PORT:-127.0.0.1:8080}:8080
      - ${SEATKEEPER_ACME_PORT:-80}:80
      - ${SEATKEEPER_HTTPS_PORT:-443}:443
    mem_limit: ${SEATKEEPER_MEMORY:-4g}
    stop_grace_period: 60s
    healthcheck:
      interval: 10s

  backup-folders:
    <<: *seatkeeper
    user: "0"
    cap_add: [CHOWN, FOWNER, DAC_OVERRIDE]
    network_mode: none
    healthcheck: {disable: true}
    entrypoint: [install, -d, -o, "10001", -g, "10001", -m, "700", /mnt/backup/continuous, /mnt/backup/full]

  # A full backup at start-up and every 24 hours, kept for 14 days.
  backup:
    <<: *seatkeeper
    restart: unless-stopped
    depends_on:
      node: {condition: service_healthy}
    network_mode: service:node
    healthcheck: {disable: true}
    init: true
    # It exits after each attempt: only a restart attaches it to the network of a node that has restarted.
    entrypoint:
      - sh
      - -c
      - |
        seatkeeper admin backup --config /etc/seatkeeper/seatkeeper.yaml --to "/mnt/backup/full/$$(date -u +%Y-%m-%dT%H-%M-%S)" || exec sleep 1m
        find /mnt/backup/full -mindepth 1 -maxdepth 1 -name '20*' -mtime +14 -exec rm -rf {} +
        exec sleep 24h

  prometheus:
    profiles: [monitoring]
    image: ${PROMETHEUS_IMAGE:-docker.io/prom/prometheus:v3.5.0}
    restart: unless-stopped
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --web.user-assets=/docs]
    ports: [127.0.0.1:9090:9090]
    volumes:
      - ../monitoring:/etc/prometheus:ro
      - ./targets.yml:/etc/prometheus/targets.yml:ro
      - ../../docs:/docs:ro
      - prometheus:/prometheus

  grafana:
    profiles: [monitoring]
    image: ${GRAFANA_IMAGE:-docker.io/grafana/grafana:12.1.0}
    restart: unless-stopped
    environment:
      SEATKEEPER_PROMETHEUS: http://prometheus:9090
      SEATKEEPER_DASHBOARDS: /dashboards
    ports: [127.0.0.1:3000:3000]
    volumes:
      - ../monitoring/grafana/provisioning:/etc/grafana/provisioning:ro
      - ../monitoring/grafana/dashboards:/dashboards:ro
      - grafana:/var/lib/grafana

volumes:
  data:
  backups:
  prometheus:
  grafana:
