{{- define "seatkeeper.backupVolumePod" -}}
{{ include "seatkeeper.jobPod" . }}
containers:
  - name: check
    {{- include "seatkeeper.jobContainer" . | nindent 4 }}
    command: [test, -w, /backup]
    resources:
      {{- toYaml .Values.backup.resources | nindent 6 }}
    volumeMounts:
      - name: backup
        mountPath: /backup
volumes:
  - name: backup
    persistentVolumeClaim:
      claimName: {{ include "seatkeeper.name" . }}-backups
{{- end -}}
{{- if .Values.backup.enabled }}
{{- $name := include "seatkeeper.name" . }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-backups
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
  annotations:
    # They stay when the release goes, as the nodes' disks do.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backup.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.storage.size }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
    app.kubernetes.io/component: backup
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # It is refused while a placement group moves: later it is not.
      backoffLimit: 4
      template:
        metadata:
          labels:
            {{- include "seatkeeper.backupSelectorLabels" . | nindent 12 }}
        spec:
          {{- include "seatkeeper.jobPod" . | nindent 10 }}
          containers:
            - name: backup
              {{- include "seatkeeper.jobContainer" . | nindent 14 }}
              # Old ones go only when a new one is whole.
              command:
                - sh
                - -ec
                - |
                  seatkeeper admin backup --config /etc/seatkeeper/seatkeeper.yaml --to "/backup/$(date -u +%Y-%m-%dT%H-%M-%S)"
                  find /backup -mindepth 1 -maxdepth 1 -name '20*' -mtime +{{ int .Values.backup.keepDays }} -exec rm -rf {} +
              resources:
                {{- toYaml .Values.backup.resources | nindent 16 }}
              volumeMounts:
                - name: backup
                  mountPath: /backup
                {{- include "seatkeeper.adminMounts" . | nindent 16 }}
          volumes:
            - name: backup
              persistentVolumeClaim:
                claimName: {{ $name }}-backups
            {{- include "seatkeeper.nodeVolumes" . | nindent 12 }}
{{- $claim := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "%s-backups" $name) }}
{{- if ne "Bound" (dig "status" "phase" "" $claim) }}
{{- $pod := include "seatkeeper.backupVolumePod" . }}
---
# WaitForFirstConsumer storage binds a claim only when a pod uses it. Until then `helm upgrade --wait` would wait, and fail.
apiVersion: batch/v1
kind: Job
metadata:
  # A Job's pod cannot be changed.
  name: {{ $name }}-backup-volume-{{ $pod | sha256sum | trunc 10 }}
  labels:
    {{- include "seatkeeper.labels" . | nindent 4 }}
    app.kubernetes.io/component: backup
spec:
  backoffLimit: 0
  template:
    spec:
      {{- $pod | nindent 6 }}
{{- end }}
{{- end }}
