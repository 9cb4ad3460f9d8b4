{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "seatkeeper.name" . }}
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: seatkeeper
      app.kubernetes.io/instance: {{ .Release.Name }}
      app.kubernetes.io/component: metrics
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
        # By these the alert rules know them (deploy/monitoring).
        - targetLabel: job
          replacement: seatkeeper
        - targetLabel: cluster
          replacement: {{ .Values.serviceMonitor.cluster | default .Release.Name | quote }}
        {{- with .Values.nodes.cell }}
        - targetLabel: cell
          replacement: {{ quote . }}
        {{- end }}
{{- end }}
