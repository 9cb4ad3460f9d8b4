{{/* Memory that watchers have left goes back to the machine: the autoscaler looks at it. Whoever names a collector keeps it. */}}
{{- define "seatkeeper.gatewayEnvironment" -}}
{{- $options := .Values.jvmOptions -}}
{{- if not (regexMatch "-XX:\\+Use[A-Za-z0-9]+GC" $options) -}}
{{- $options = printf "-XX:+UseG1GC -XX:G1PeriodicGCInterval=30000 -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=30 %s" $options -}}
{{- end -}}
{{- include "seatkeeper.environment" (dict "Values" (set (deepCopy .Values) "jvmOptions" $options)) -}}
{{- end -}}
{{- if .Values.gateways.enabled }}
{{- $name := include "seatkeeper.name" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-gateway
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
    app.kubernetes.io/component: gateway
spec:
  # No replicas: the autoscaler decides.
  minReadySeconds: 5
  progressDeadlineSeconds: 300
  revisionHistoryLimit: 10
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      {{- include "seatkeeper.gatewaySelectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "seatkeeper.labels" . | nindent 8 }}
        app.kubernetes.io/component: gateway
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add 30 (div (int .Values.drainMillis) 1000) }}
      securityContext:
        {{- include "seatkeeper.podSecurityContext" . | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.gateways.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.gateways.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.gateways.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "seatkeeper.gatewaySelectorLabels" . | nindent 14 }}
      containers:
        - name: gateway
          image: {{ include "seatkeeper.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [serve, --config, /etc/seatkeeper/seatkeeper.yaml]
          env:
            {{- include "seatkeeper.gatewayEnvironment" . | nindent 12 }}
            # Not a setting, which older images would reject. No Service for clients leads to this port.
            - name: SEATKEEPER_METRICS_ADDRESS
              value: 0.0.0.0:{{ int .Values.ports.metrics }}
          ports:
            - name: http
              containerPort: {{ int .Values.ports.http }}
            - name: metrics
              containerPort: {{ int .Values.ports.metrics }}
          {{- include "seatkeeper.probes" . | nindent 10 }}
          # Three minutes without a response: restarting a gateway that is merely busy overloads the others.
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 15
            timeoutSeconds: 15
            failureThreshold: 12
          resources:
            {{- toYaml .Values.gateways.resources | nindent 12 }}
          securityContext:
            {{- include "seatkeeper.securityContext" . | nindent 12 }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: config
              mountPath: /etc/seatkeeper/seatkeeper.yaml
              subPath: seatkeeper.yaml
              readOnly: true
            {{- if .Values.tls.enabled }}
            - name: tls
              mountPath: /etc/seatkeeper/tls
              readOnly: true
            {{- end }}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 512Mi
        - name: config
          configMap:
            name: {{ include "seatkeeper.gatewayConfigMap" . }}
        {{- if .Values.tls.enabled }}
        - name: tls
          secret:
            secretName: {{ include "seatkeeper.tlsSecret" . }}
            defaultMode: 288 # 0440
        {{- end }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}-gateway
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ $name }}-gateway
  minReplicas: {{ int .Values.gateways.minReplicas }}
  maxReplicas: {{ int .Values.gateways.maxReplicas }}
  # The metric that asks for the most pods decides.
  metrics:
    {{- if .Values.gateways.targetWatchers }}
    - type: Pods
      pods:
        metric:
          name: seatkeeper_watchers
        target:
          type: AverageValue
          averageValue: {{ int .Values.gateways.targetWatchers | quote }}
    {{- else }}
    - type: Resource
      resource:
        name: memory
        target:
          type: Utilization
          averageUtilization: {{ int .Values.gateways.targetMemory }}
    {{- end }}
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ int .Values.gateways.targetCpu }}
  behavior:
    # A crowd comes in seconds and goes in an hour; each pod that goes sends its watchers elsewhere.
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: {{ dig "scaleDownDelaySeconds" 600 .Values.gateways | int }}
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-gateway
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "seatkeeper.gatewaySelectorLabels" . | nindent 6 }}
{{- end }}
