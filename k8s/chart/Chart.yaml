apiVersion: v2
name: gofka
description: A Kafka cluster with its dashboard and schema registry. See docs/kubernetes.md.
type: application
version: 0.5.0
appVersion: 0.5.0
# Admission policies, which guard the number of brokers, exist from 1.30 on.
kubeVersion: ">=1.30.0-0"
keywords: [kafka, streaming, schema-registry]
