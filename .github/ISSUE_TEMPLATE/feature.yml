name: Feature request
description: Gofka or its manual lacks something that you need.
body:
  - type: textarea
    id: need
    attributes:
      label: What do you want to do?
      description: Describe the task, and how you do it today.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: What should Gofka offer?
      description: If Apache Kafka has the feature, name its KIP, setting or tool.
