# The manual as a site. .ci/site builds it.
site_name: Gofka
site_description: A Kafka for the JVM
docs_dir: ../../docs
site_dir: ../../target/site
strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
hooks: [hooks.py]
plugins: [search, offline]
extra_css: [assets/site.css]
extra:
  # The search needs this script in a folder without a server. By default it comes from another host.
  polyfills: [assets/iframe-worker.js]

theme:
  name: material
  font: false
  logo: assets/mark.svg
  favicon: assets/mark.svg
  features: [content.code.copy, navigation.footer, navigation.sections, search.highlight, toc.follow]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: white
      toggle: {icon: material/weather-night, name: Switch to dark}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black
      toggle: {icon: material/weather-sunny, name: Switch to light}

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
  - Overview: index.md
  - Contents: contents.md
  - Tutorials: [getting-started.md, learn-kafka.md, glossary.md]
  - Look into a cluster: [command-line.md, dashboard.md, connect.md]
  - Write Java programs: [dependencies.md, client.md, streams.md, frameworks.md]
  - Use any Kafka client: [test-clusters.md, groups.md, share-groups.md, streams-groups.md, transactions.md, schemas.md, validation.md, data-in-and-out.md]
  - Set a cluster up: [production.md, deploy.md, kubernetes.md, configuration.md, security.md, identity-providers.md, kerberos.md, topic-rules.md, cluster-file.md, tiered.md]
  - Operate it: [guarantees.md, cluster.md, monitoring.md, durability.md, troubleshooting.md, backup.md, cold-copy.md, disaster-recovery.md, upgrade.md]
  - Migrate: [coming-from-kafka.md, mirror.md]
  - Reference:
      - commands.md
      - settings.md
      - client-settings.md
      - http-api.md
      - Javadoc: javadoc/index.html
      - protocol.md
      - performance.md
      - changelog.md
  - Work on Gofka: [contributing.md, architecture.md, testing.md]
