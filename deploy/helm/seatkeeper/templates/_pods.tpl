{{- define "seatkeeper.podSecurityContext" -}}
runAsNonRoot: true
runAsUser: 10001
runAsGroup: 10001
fsGroup: 10001
fsGroupChangePolicy: OnRootMismatch
seccompProfile:
  type: RuntimeDefault
{{- end -}}

{{- define "seatkeeper.securityContext" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
privileged: false
capabilities:
  drop: [ALL]
{{- end -}}

{{- define "seatkeeper.environment" -}}
- name: JDK_JAVA_OPTIONS
  value: {{ printf "-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError %s" .Values.jvmOptions | trim | quote }}
{{- if .Values.logLevel }}
- name: SEATKEEPER_LOG_LEVEL
  value: {{ .Values.logLevel | quote }}
{{- end }}
{{- end -}}

{{- define "seatkeeper.probes" -}}
startupProbe:
  httpGet:
    path: /health/live
    port: http
  periodSeconds: 5
  timeoutSeconds: 3
  failureThreshold: {{ mul (int .Values.startupMinutes) 12 }}
readinessProbe:
  httpGet:
    path: /health/ready
    port: http
  periodSeconds: 1
  # Generous: load slows all pods at once, and would empty the Service.
  timeoutSeconds: 10
  failureThreshold: 2
{{- end -}}

{{- define "seatkeeper.nodeScheduling" -}}
{{- with .Values.nodes.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .Values.nodes.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.nodes.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "seatkeeper.nodeVolumes" -}}
- name: tmp
  emptyDir:
    sizeLimit: 512Mi
# A changed configuration is a new ConfigMap, so it rolls out and rolls back as an image does.
- name: config
  configMap:
    name: {{ include "seatkeeper.nodeConfigMap" . }}
{{- if .Values.tls.enabled }}
- name: tls
  secret:
    secretName: {{ include "seatkeeper.tlsSecret" . }}
    defaultMode: 288 # 0440
{{- end }}
{{- end -}}

{{- define "seatkeeper.dataClaim" -}}
accessModes: [ReadWriteOnce]
{{- with .Values.nodes.storage.className }}
storageClassName: {{ . }}
{{- end }}
resources:
  requests:
    storage: {{ .Values.nodes.storage.size }}
{{- end -}}

{{/* The common part of the pods that back up and restore. */}}
{{- define "seatkeeper.jobPod" -}}
restartPolicy: Never
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  {{- include "seatkeeper.podSecurityContext" . | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "seatkeeper.jobContainer" -}}
image: {{ include "seatkeeper.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  {{- include "seatkeeper.securityContext" . | nindent 2 }}
{{- end -}}

{{/* What `seatkeeper admin` needs to act as the first node. */}}
{{- define "seatkeeper.adminMounts" -}}
- name: tmp
  mountPath: /tmp
- name: config
  mountPath: /etc/seatkeeper/seatkeeper.yaml
  subPath: {{ include "seatkeeper.name" . }}-0.yaml
  readOnly: true
{{- if .Values.tls.enabled }}
- name: tls
  mountPath: /etc/seatkeeper/tls
  readOnly: true
{{- end }}
{{- end -}}
