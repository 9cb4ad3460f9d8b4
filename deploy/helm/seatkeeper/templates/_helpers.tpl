{{/* Node names have 32 letters at most, and a dash and a number come behind this. */}}
{{- define "seatkeeper.name" -}}
{{- .Values.nameOverride | default .Release.Name | trunc 28 | trimSuffix "-" -}}
{{- end -}}

{{- define "seatkeeper.labels" -}}
app.kubernetes.io/name: seatkeeper
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end -}}

{{- define "seatkeeper.nodeSelectorLabels" -}}
app.kubernetes.io/name: seatkeeper
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: node
{{- end -}}

{{- define "seatkeeper.gatewaySelectorLabels" -}}
app.kubernetes.io/name: seatkeeper
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: gateway
{{- end -}}

{{- define "seatkeeper.backupSelectorLabels" -}}
app.kubernetes.io/name: seatkeeper
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: backup
{{- end -}}

{{- define "seatkeeper.image" -}}
{{- if .Values.image.digest -}}
{{ .Values.image.repository }}@{{ .Values.image.digest }}
{{- else -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end -}}

{{/* The domain in which every node has its name. */}}
{{- define "seatkeeper.peerDomain" -}}
{{ .Values.nodes.peerDomain | default (printf "%s-peers.%s.svc.%s" (include "seatkeeper.name" .) .Release.Namespace .Values.clusterDomain) }}
{{- end -}}

{{/* Where gateways reach every node. */}}
{{- define "seatkeeper.gatewayNodes" -}}
{{- range $ordinal := until (int .Values.nodes.replicas) }}
- {{ include "seatkeeper.name" $ }}-{{ $ordinal }}.{{ include "seatkeeper.peerDomain" $ }}:{{ int $.Values.ports.gateway }}
{{- end }}
{{- end -}}

{{- define "seatkeeper.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-peers" (include "seatkeeper.name" .)) }}
{{- end -}}

{{/* How nodes, or gateways and nodes, know each other. */}}
{{- define "seatkeeper.tlsSettings" -}}
{{- if .Values.tls.enabled -}}
tls:
  certificate: /etc/seatkeeper/tls/tls.crt
  key: /etc/seatkeeper/tls/tls.key
  authorities: /etc/seatkeeper/tls/ca.crt
{{- else -}}
plain-text: true
{{- end -}}
{{- end -}}

{{/* Whom a node asks when it knows no others: the first three. More of them would not restart with each one that comes. */}}
{{- define "seatkeeper.seeds" -}}
{{- range $ordinal := until (min 3 (int .Values.nodes.replicas) | int) }}
- {{ include "seatkeeper.name" $ }}-{{ $ordinal }}.{{ include "seatkeeper.peerDomain" $ }}:{{ int $.Values.ports.peer }}
{{- end }}
{{- range .Values.nodes.remoteSeeds }}
- {{ quote . }}
{{- end }}
{{- end -}}

{{/* What the chart itself decides; it goes before what nodes.config says. */}}
{{- define "seatkeeper.nodeSettings" -}}
data: /var/lib/seatkeeper/data
host: 0.0.0.0
port: {{ int .root.Values.ports.http }}
keys-file: /var/lib/seatkeeper/keys
node:
  name: {{ .name }}
  region: {{ .root.Values.nodes.region }}
  {{- with .root.Values.nodes.cell }}
  cell: {{ quote . }}
  {{- end }}
cluster:
  address: {{ .name }}.{{ include "seatkeeper.peerDomain" .root }}:{{ int .root.Values.ports.peer }}
  listen: 0.0.0.0
  seeds:
    {{- include "seatkeeper.seeds" .root | nindent 4 }}
  voters: {{ int .root.Values.nodes.voters }}
  gateway-port: {{ int .root.Values.ports.gateway }}
  {{- include "seatkeeper.tlsSettings" .root | nindent 2 }}
http:
  drain-millis: {{ int .root.Values.drainMillis }}
{{- if .root.Values.nodes.backup.existingClaim }}
backup:
  folder: /mnt/backup
{{- end }}
{{- end -}}

{{/* The whole configuration file of a node; takes a dictionary of root and name. */}}
{{- define "seatkeeper.nodeConfiguration" -}}
{{- mergeOverwrite (deepCopy .root.Values.nodes.config) (include "seatkeeper.nodeSettings" . | fromYaml) | toYaml -}}
{{- end -}}

{{/* Named by its content: by the first node's file, from which the others' differ in names alone. A node more is no new name. */}}
{{- define "seatkeeper.nodeConfigMap" -}}
{{- $name := include "seatkeeper.name" . -}}
{{ $name }}-nodes-{{ include "seatkeeper.nodeConfiguration" (dict "root" . "name" (printf "%s-0" $name)) | sha256sum | trunc 10 }}
{{- end -}}

{{- define "seatkeeper.gatewaySettings" -}}
host: 0.0.0.0
port: {{ int .Values.ports.http }}
node:
  roles: [gateway]
gateway:
  nodes:
    {{- include "seatkeeper.gatewayNodes" . | nindent 4 }}
  {{- include "seatkeeper.tlsSettings" . | nindent 2 }}
http:
  drain-millis: {{ int .Values.drainMillis }}
{{- end -}}

{{/* The whole configuration file of a gateway. */}}
{{- define "seatkeeper.gatewayConfiguration" -}}
{{- mergeOverwrite (deepCopy .Values.gateways.config) (include "seatkeeper.gatewaySettings" . | fromYaml) | toYaml -}}
{{- end -}}

{{- define "seatkeeper.gatewayConfigMap" -}}
{{ include "seatkeeper.name" . }}-gateways-{{ include "seatkeeper.gatewayConfiguration" . | sha256sum | trunc 10 }}
{{- end -}}

{{/* "true" if the Service includes the nodes. An upgrade that enables gateways keeps them in it until a gateway is ready. */}}
{{- define "seatkeeper.nodesServeClients" -}}
{{- if or (not .Values.gateways.enabled) .Values.service.includeNodes -}}
true
{{- else if .Release.IsUpgrade -}}
{{- $name := include "seatkeeper.name" . -}}
{{- $service := lookup "v1" "Service" .Release.Namespace $name -}}
{{- $switched := eq "gateway" (dig "spec" "selector" "app.kubernetes.io/component" "" $service) -}}
{{- $gateways := lookup "apps/v1" "Deployment" .Release.Namespace (printf "%s-gateway" $name) -}}
{{- if and $service (not $switched) (not (dig "status" "readyReplicas" 0 $gateways)) -}}
true
{{- end -}}
{{- end -}}
{{- end -}}
