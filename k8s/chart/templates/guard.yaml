{{- if .Values.guard }}
{{- $name := include "gofka.name" . -}}
# Refuses what bypasses the hooks: kubectl scale, kubectl edit, --no-hooks, or applying the output of helm template.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "gofka.clusterWideName" . }}
  labels:
    {{- include "gofka.labels" (list . "") | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: {{ quote .Release.Namespace }}
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets, statefulsets/scale]
        resourceNames: [{{ $name }}, {{ $name }}-controller]
  matchConditions:
    # Deployment tools try a change before they run its hooks.
    - {name: real, expression: "!request.?dryRun.orValue(false)"}
  variables:
    - {name: isScale, expression: "request.?subResource.orValue('') == 'scale'"}
    - {name: before, expression: "oldObject.spec.?replicas.orValue(0)"}
    - {name: after, expression: "object.spec.?replicas.orValue(0)"}
    - {name: notes, expression: "oldObject.metadata.?annotations.orValue({})"}
    # A Scale object has no annotations, so it is compared with the count in the values.
    - name: stopped
      expression: >-
        !variables.isScale ? int(variables.notes[?'gofka.io/declared-replicas'].orValue('0'))
        : request.name == '{{ $name }}' ? {{ int .Values.brokers.count }} : {{ int .Values.controllers.count }}
  # Stopping all pods loses nothing, so 0 is always allowed.
  validations:
    - expression: >-
        object.metadata.?annotations[?'gofka.io/layout'] == oldObject.metadata.?annotations[?'gofka.io/layout']
      message: The controllers and TLS can't change while the cluster runs. See docs/kubernetes.md.
    - expression: variables.before != 0 || variables.after == 0 || variables.after >= variables.stopped
      messageExpression: >-
        'Start all ' + string(variables.stopped) + ' pods first, with kubectl scale. Then lower brokers.count, so that a hook removes the last brokers.'
    - expression: >-
        !variables.isScale || variables.after == variables.before || variables.after == 0 || variables.before == 0
      message: Change brokers.count in the chart's values instead, so that its hooks add or remove the brokers.
    - expression: >-
        variables.isScale || variables.after >= variables.before || variables.after == 0
        || variables.notes[?'gofka.io/allowed-replicas'].orValue('') == string(variables.after) + '@' + string(oldObject.metadata.generation)
      message: The brokers in the last pods are not removed yet. The chart's Job {{ $name }}-before-change does that. Let it end, then apply the change again.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "gofka.clusterWideName" . }}
  labels:
    {{- include "gofka.labels" (list . "") | nindent 4 }}
spec:
  policyName: {{ include "gofka.clusterWideName" . }}
  validationActions: [Deny]
{{- end }}
