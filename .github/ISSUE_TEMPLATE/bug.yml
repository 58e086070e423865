name: Bug
description: Gofka fails, or behaves differently from its manual or from Apache Kafka.
body:
  - type: markdown
    attributes:
      value: |
        Issues are public. Remove passwords, keys and records from what you paste.
        For a vulnerability, follow SECURITY.md instead. docs/troubleshooting.md has remedies for many messages.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Quote the whole error message. If Apache Kafka behaves differently, name its version.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Commands or code, from an empty data directory if possible.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `gofka version`, and the name and version of the client.
    validations:
      required: true
  - type: textarea
    id: cluster
    attributes:
      label: Cluster and settings
      description: The output of `gofka cluster`, how the nodes run (archive, container, Kubernetes, embedded), and the settings that you changed.
      render: text
  - type: textarea
    id: bundle
    attributes:
      label: Bundle
      description: Attach the archive of `gofka doctor --bundle report.zip`. It has no secrets or records, but the names of hosts, users, topics and groups.
  - type: textarea
    id: logs
    attributes:
      label: Logs
      description: The lines of each node from shortly before the problem.
      render: text
