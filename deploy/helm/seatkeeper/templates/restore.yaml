{{- /* Only for `helm template --show-only` (docs/operators/kubernetes.md): a release must not own a node's volume. */}}
{{- $restore := .Values.restore | default dict }}
{{- if $restore.from }}
{{- $name := include "seatkeeper.name" . }}
{{- if lookup "v1" "ServiceAccount" .Release.Namespace "default" }}
{{- fail "restore.from is only for `helm template`: see docs/operators/kubernetes.md. Leave it out." }}
{{- end }}
{{- $continuous := eq $restore.from "continuous" }}
{{- if and $continuous (not .Values.nodes.backup.existingClaim) }}
{{- fail "restore.from=continuous needs nodes.backup.existingClaim. For a full backup, set restore.from to latest or to its name." }}
{{- end }}
{{- if and $restore.until (not $continuous) }}
{{- fail "restore.until needs restore.from=continuous: a full backup has only one point in time." }}
{{- end }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-{{ $name }}-0
  labels:
    {{- include "seatkeeper.nodeSelectorLabels" . | nindent 4 }}
spec:
  {{- include "seatkeeper.dataClaim" . | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restore
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
    app.kubernetes.io/component: restore
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "seatkeeper.jobPod" . | nindent 6 }}
      # The new volume is bound where this pod runs, and the first node must be able to follow.
      {{- include "seatkeeper.nodeScheduling" . | trim | nindent 6 }}
      containers:
        - name: restore
          {{- include "seatkeeper.jobContainer" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              case $FROM in
                continuous) from=/backup ;;
                latest) from=$(dirname "$(printf '%s\n' /backup/20*/manifest | tail -n 1)") ;;
                *) from=/backup/$FROM ;;
              esac
              {{- if $restore.existingSecret }}
              keys=/etc/seatkeeper/restore
              [ ! -e $keys/identity ] || set -- "$@" --identity $keys/identity
              [ ! -e $keys/sealing.keys ] || set -- "$@" --sealing-keys $keys/sealing.keys
              [ $# -gt 0 ] || { echo "The Secret in restore.existingSecret has neither identity nor sealing.keys." >&2; exit 2; }
              {{- end }}
              exec seatkeeper admin restore --config /etc/seatkeeper/seatkeeper.yaml --from "$from" "$@" ${UNTIL:+--until "$UNTIL"}{{ if $restore.acceptLoss }} --accept-loss{{ end }}
          env:
            - name: FROM
              value: {{ $restore.from | quote }}
            - name: UNTIL
              value: {{ $restore.until | default "" | quote }}
          resources:
            {{- toYaml .Values.nodes.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/seatkeeper
            - name: backup
              mountPath: /backup
              readOnly: true
            {{- if $restore.existingSecret }}
            - name: keys
              mountPath: /etc/seatkeeper/restore
              readOnly: true
            {{- end }}
            {{- include "seatkeeper.adminMounts" . | nindent 12 }}
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data-{{ $name }}-0
        - name: backup
          persistentVolumeClaim:
            claimName: {{ ternary .Values.nodes.backup.existingClaim (printf "%s-backups" $name) $continuous }}
        {{- with $restore.existingSecret }}
        - name: keys
          secret:
            secretName: {{ . | quote }}
            defaultMode: 288 # 0440
        {{- end }}
        {{- include "seatkeeper.nodeVolumes" . | nindent 8 }}
{{- end }}
