# The site that scripts/site builds of docs/.
site_name: pravegagen
site_description: Generates Kubernetes manifests for Pravega, BookKeeper and ZooKeeper from custom resources
docs_dir: docs
site_dir: build/site
# Links lead to files, so that the site can be read from a folder too.
use_directory_urls: false
exclude_docs: |
  Doxyfile
theme:
  name: material
  font: false
  features: [navigation.sections, navigation.top, content.code.copy]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
extra:
  generator: false
extra_css: [site.css]
hooks: [scripts/lib/site.py]
plugins:
  # A search also finds an option without the prefix of its server, and a diagnostic by its number.
  - search: {separator: '[\s\-,:/=()\[\]"`]+|\.(?!\w)|(?<=pravegaservice|controller|bookkeeper|spec)\.|(?<=PVG|pvg)(?=\d)'}
markdown_extensions:
  - tables
  - toc: {permalink: true, toc_depth: 3}
  - pymdownx.superfences
  - pymdownx.highlight
validation:
  links: {anchors: warn, absolute_links: warn, unrecognized_links: warn}
  nav: {omitted_files: warn, not_found: warn}
nav:
  - Overview: index.md
  - Getting started:
      - Installation: packaging.md
      - Quickstart: tutorial.md
      - Connect an application: clients.md
      - Concepts and RenderConfig: concepts.md
      - Production checklist and sizing: production.md
      - Example gallery: examples/gallery/README.md
      - Playground: playground.md
  - Configuration:
      - Environments: environments.md
      - Scheduling: scheduling.md
      - Storage: storage.md
      - Scopes and streams: streams.md
      - Networking: network.md
      - ServiceAccounts: service-accounts.md
      - Authentication and Secrets: secrets.md
      - Permissions: permissions.md
      - TLS: tls.md
      - Plugins, init containers and sidecars: plugins.md
      - Images: images.md
      - Platforms: platforms.md
      - Standalone ZooKeeper: zookeeper.md
      - Jsonnet: jsonnet.md
  - Operations:
      - Applying changes: day-two.md
      - Cluster identity: identity.md
      - Upgrades and rollback: upgrades.md
      - Scaling and replacing servers: scaling.md
      - Node failures and maintenance: maintenance.md
      - Sharing a namespace: ownership.md
      - Backup, restore and uninstalling: backup.md
      - Disaster recovery: disaster-recovery.md
      - Monitoring and alerts: monitoring.md
      - Status and troubleshooting: troubleshooting.md
      - The operator: operator.md
  - GitOps and CI:
      - Helm, Kustomize and other tools: integrations.md
      - Pull request checks and fleets: pull-requests.md
      - Argo CD and Flux: gitops.md
  - Migration:
      - From the upstream operators: migration.md
  - Reference:
      - CLI: cli.md
      - Commands and flags: commands.md
      - Fields: fields.md
      - v1alpha1 field mapping: tests/unit/program/v1alpha1_fields.md
      - Diagnostics: diagnostics.md
      - Alerts: alerts.md
      - Status reasons: status-reasons.md
      - Change checks: change-checks.md
      - The agent's patches: patches.md
      - Lint rules: lint.md
      - Mode differences: modes.md
      - Performance: performance.md
      - Security: SECURITY.md
      - Changelog: CHANGELOG.md
  - Developer guide:
      - C and C++: embedding.md
      - Go, Python and JavaScript: bindings.md
      - Writing an operator: embedding-operators.md
      - The object graph: object-graph.md
      - Contributing: CONTRIBUTING.md
      - Architecture: ARCHITECTURE.md
      - Design notes: design.md
