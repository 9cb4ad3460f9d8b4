{{/* Whom nobody named is not let in: an upgrade of a release that went by the former default must not shut its buyers out. */}}
{{- define "seatkeeper.checkIngress" -}}
{{- if kindIs "invalid" .Values.networkPolicy.ingressFrom -}}
{{- $former := ternary " Until now it was ingress-nginx: name that to leave all as it is." "" .Release.IsUpgrade -}}
{{- fail (printf "networkPolicy.ingressFrom: name the namespace that buyers come from, that of your ingress controller: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}}].%s" $former) -}}
{{- end -}}
{{- end -}}

{{/* Behind a proxy that it does not know, a live workspace takes all buyers for one address and refuses most of them. */}}
{{- define "seatkeeper.checkProxies" -}}
{{- $live := eq "live" (dig "workspace" "mode" "test" .Values.nodes.config) -}}
{{- $behindIngress := and .Values.networkPolicy.enabled .Values.networkPolicy.ingressFrom -}}
{{- $serving := dict "gateways" .Values.gateways.enabled "nodes" (include "seatkeeper.nodesServeClients" .) -}}
{{- range $kind, $serves := $serving -}}
{{- if and $serves $live $behindIngress (not (dig "http" "trusted-proxies" list (get $.Values $kind).config)) -}}
{{- $why := ternary " Nodes serve buyers until a gateway is ready." "" (and (eq $kind "nodes") $.Values.gateways.enabled) -}}
{{- fail (printf "%s.config.http.trusted-proxies: name the network of the ingress controller's pods, such as [\"10.244.0.0/16\"]. Without it all buyers are one address to the rate limits.%s" $kind $why) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Kubernetes begins an update although a node is down, and stops another one: of three voters one would be left. */}}
{{- define "seatkeeper.checkAllReady" -}}
{{- $nodes := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "seatkeeper.name" .) -}}
{{- if and $nodes .Release.IsUpgrade (not .Values.nodes.updateWhileDown) -}}
{{- $ready := dig "status" "readyReplicas" 0 $nodes | int -}}
{{- $all := dig "spec" "replicas" 0 $nodes | int -}}
{{- if lt $ready $all -}}
{{- fail (printf "%d of %d nodes are ready, and an upgrade may stop one more. Bring them back first; where this upgrade is what mends them: --set nodes.updateWhileDown=true." $ready $all) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* An update would stop nodes that cannot start again: each is on another machine, and all mount this claim. */}}
{{- define "seatkeeper.checkBackupClaim" -}}
{{- $name := .Values.nodes.backup.existingClaim -}}
{{- $nodes := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "seatkeeper.name" .) -}}
{{- if and $name $nodes .Release.IsUpgrade (gt (int .Values.nodes.replicas) 1) -}}
{{- $claim := lookup "v1" "PersistentVolumeClaim" .Release.Namespace $name -}}
{{- if not (has "ReadWriteMany" (dig "spec" "accessModes" list $claim)) -}}
{{- fail (printf "nodes.backup.existingClaim: %s has no claim %s that several machines can write to (ReadWriteMany). Nodes would not start again." .Release.Namespace $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Each of these mistakes would otherwise show only once the volumes are initialised. */}}
{{- define "seatkeeper.checkCell" -}}
{{- range .Values.nodes.remoteSeeds -}}
{{- if contains (printf ".%s:" (include "seatkeeper.peerDomain" $)) . -}}
{{- fail (printf "nodes.remoteSeeds: %s is a name of this release. Give each cell its own namespace, release name or nodes.peerDomain." .) -}}
{{- end -}}
{{- end -}}
{{- if .Values.nodes.remoteSeeds -}}
{{- if .Values.nodes.found -}}
{{- fail "nodes.found would bootstrap a separate cluster. Leave it out: with nodes.remoteSeeds, the first node founds its cell by itself." -}}
{{- end -}}
{{- if not .Values.nodes.cell -}}
{{- fail "nodes.remoteSeeds needs nodes.cell. Without it, these nodes would join the primary cell and copy its buyers' data." -}}
{{- end -}}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.cellsFrom) -}}
{{- fail "networkPolicy.cellsFrom: name the nodes of the other cells, such as [{ipBlock: {cidr: 10.244.0.0/16}}]. Cells connect in both directions." -}}
{{- end -}}
{{- end -}}
{{- end -}}
