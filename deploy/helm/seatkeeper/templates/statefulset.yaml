{{- $name := include "seatkeeper.name" . }}
{{- if and .Values.nodes.found .Release.IsUpgrade }}
{{- fail "nodes.found is for the installation only: the cluster is there. Leave it out." }}
{{- end }}
{{- include "seatkeeper.checkCell" . }}
{{- include "seatkeeper.checkAllReady" . }}
{{- include "seatkeeper.checkBackupClaim" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
    app.kubernetes.io/component: node
spec:
  serviceName: {{ $name }}-peers
  replicas: {{ int .Values.nodes.replicas }}
  # All at once after a loss of power: a node is ready only once a majority is there, so none may wait for the one before.
  # Updates go one by one all the same, the highest number first, each when the one before is ready. They do not wait for
  # nodes of the old version that are down: seatkeeper.checkAllReady does.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    {{- if or .Values.nodes.updatePartition (semverCompare "<4.0.0-0" .Capabilities.HelmVersion.Version) }}
    rollingUpdate:
      partition: {{ int .Values.nodes.updatePartition }}
    {{- else }}
    # No partition: Helm 4 would own the field, and conflict with whoever pauses an update by patching it.
    rollingUpdate: {}
    {{- end }}
  minReadySeconds: 10
  revisionHistoryLimit: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      {{- include "seatkeeper.nodeSelectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "seatkeeper.labels" . | nindent 8 }}
        app.kubernetes.io/component: node
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The preStop hook has 30 seconds, draining its own time, and closing 30 more.
      terminationGracePeriodSeconds: {{ add 60 (div (int .Values.drainMillis) 1000) }}
      securityContext:
        {{- include "seatkeeper.podSecurityContext" . | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- include "seatkeeper.nodeScheduling" . | trim | nindent 6 }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "seatkeeper.nodeSelectorLabels" . | nindent 18 }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: {{ .Values.nodes.zoneTopologyKey }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "seatkeeper.nodeSelectorLabels" . | nindent 14 }}
      initContainers:
        # An empty node joins the cluster. The founder bootstraps one only if all seeds confirm that they are empty too.
        - name: enter
          image: {{ include "seatkeeper.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - admin
            - enter
            - --config
            - /etc/seatkeeper/seatkeeper.yaml
            {{- if .Values.nodes.found }}
            - --founder
            - {{ $name }}-0
            - --shards
            - {{ int .Values.nodes.shards | quote }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            {{- include "seatkeeper.environment" . | nindent 12 }}
            # Not an argument, which older images would reject.
            - name: SEATKEEPER_REQUIRE_EMPTY_SEEDS
              value: "true"
          resources:
            {{- toYaml .Values.nodes.resources | nindent 12 }}
          securityContext:
            {{- include "seatkeeper.securityContext" . | nindent 12 }}
          volumeMounts: &mounts
            - name: data
              mountPath: /var/lib/seatkeeper
            - name: tmp
              mountPath: /tmp
            - name: config
              mountPath: /etc/seatkeeper/seatkeeper.yaml
              subPathExpr: $(POD_NAME).yaml
              readOnly: true
            {{- if .Values.tls.enabled }}
            - name: tls
              mountPath: /etc/seatkeeper/tls
              readOnly: true
            {{- end }}
            {{- if .Values.nodes.backup.existingClaim }}
            - name: backup
              mountPath: /mnt/backup
            {{- end }}
      containers:
        - name: node
          image: {{ include "seatkeeper.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [serve, --config, /etc/seatkeeper/seatkeeper.yaml]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            {{- include "seatkeeper.environment" . | nindent 12 }}
            # Not a setting, which older images would reject. No Service for clients leads to this port.
            - name: SEATKEEPER_METRICS_ADDRESS
              value: 0.0.0.0:{{ int .Values.ports.metrics }}
            # Kubernetes 1.35 and later copy this label from the machine. Not a setting, which older images would reject.
            - name: SEATKEEPER_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
          ports:
            - name: http
              containerPort: {{ int .Values.ports.http }}
            - name: metrics
              containerPort: {{ int .Values.ports.metrics }}
            - name: peer
              containerPort: {{ int .Values.ports.peer }}
            # Open without gateways too, so that enabling them restarts no node.
            - name: gateway
              containerPort: {{ int .Values.ports.gateway }}
          # No liveness probe: under load it would restart several voters at once. A node that is stuck exits by itself.
          {{- include "seatkeeper.probes" . | nindent 10 }}
          lifecycle:
            preStop:
              exec:
                # Hands its leaderships over before it is told to stop. Where that fails the others elect new leaders.
                command:
                  - seatkeeper
                  - admin
                  - drain
                  - --config
                  - /etc/seatkeeper/seatkeeper.yaml
          resources:
            {{- toYaml .Values.nodes.resources | nindent 12 }}
          securityContext:
            {{- include "seatkeeper.securityContext" . | nindent 12 }}
          volumeMounts: *mounts
      volumes:
        {{- include "seatkeeper.nodeVolumes" . | nindent 8 }}
        {{- with .Values.nodes.backup.existingClaim }}
        - name: backup
          persistentVolumeClaim:
            claimName: {{ . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        {{- include "seatkeeper.dataClaim" . | nindent 8 }}
