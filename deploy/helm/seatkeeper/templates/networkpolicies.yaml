{{- if .Values.networkPolicy.enabled }}
{{- include "seatkeeper.checkIngress" . }}
{{- $name := include "seatkeeper.name" . }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-nodes
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "seatkeeper.nodeSelectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "seatkeeper.nodeSelectorLabels" . | nindent 14 }}
        {{- if .Values.backup.enabled }}
        - podSelector:
            matchLabels:
              {{- include "seatkeeper.backupSelectorLabels" . | nindent 14 }}
        {{- end }}
        {{- with .Values.networkPolicy.cellsFrom }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - protocol: TCP
          port: peer
    {{- if .Values.gateways.enabled }}
    - from:
        - podSelector:
            matchLabels:
              {{- include "seatkeeper.gatewaySelectorLabels" . | nindent 14 }}
      ports:
        - protocol: TCP
          port: gateway
    {{- end }}
    {{- if and (include "seatkeeper.nodesServeClients" .) .Values.networkPolicy.ingressFrom }}
    - from:
        {{- toYaml .Values.networkPolicy.ingressFrom | nindent 8 }}
      ports:
        - protocol: TCP
          port: http
    {{- end }}
    {{- with .Values.networkPolicy.monitoringFrom }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - protocol: TCP
          port: metrics
    {{- end }}
{{- if .Values.gateways.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-gateways
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "seatkeeper.gatewaySelectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- with .Values.networkPolicy.ingressFrom }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - protocol: TCP
          port: http
    {{- end }}
    {{- with .Values.networkPolicy.monitoringFrom }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - protocol: TCP
          port: metrics
    {{- end }}
{{- end }}
{{- end }}
