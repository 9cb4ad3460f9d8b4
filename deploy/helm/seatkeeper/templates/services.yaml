{{- $name := include "seatkeeper.name" . }}
# Where nodes find each other, also those that are not ready: they must meet to become so.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-peers
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
  {{- with .Values.nodes.peerAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "seatkeeper.nodeSelectorLabels" . | nindent 4 }}
  ports:
    - name: peer
      port: {{ int .Values.ports.peer }}
      targetPort: peer
    {{- if .Values.gateways.enabled }}
    - name: gateway
      port: {{ int .Values.ports.gateway }}
      targetPort: gateway
    {{- end }}
---
# Where clients are served: by the nodes, by the gateways, or by both while gateways are being enabled.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- with .Values.service.externalTrafficPolicy }}
  {{- if eq $.Values.service.type "ClusterIP" }}
  {{- fail "service.externalTrafficPolicy needs service.type NodePort or LoadBalancer. Leave it out: nobody outside reaches a ClusterIP." }}
  {{- end }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  selector:
    {{- if not .Values.gateways.enabled }}
    {{- include "seatkeeper.nodeSelectorLabels" . | nindent 4 }}
    {{- else if include "seatkeeper.nodesServeClients" . }}
    app.kubernetes.io/name: seatkeeper
    app.kubernetes.io/instance: {{ .Release.Name }}
    {{- else }}
    {{- include "seatkeeper.gatewaySelectorLabels" . | nindent 4 }}
    {{- end }}
  ports:
    - name: http
      port: 80
      targetPort: http
---
# What Prometheus asks: every process by itself.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-metrics
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: seatkeeper
    app.kubernetes.io/instance: {{ .Release.Name }}
  ports:
    - name: metrics
      port: {{ int .Values.ports.metrics }}
      targetPort: metrics
