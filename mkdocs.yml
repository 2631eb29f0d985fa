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
plugins: [search]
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
      - Concepts: concepts.md
      - Production checklist: production.md
      - Example gallery: examples/gallery/README.md
      - Playground: playground.md
  - Configuration:
      - Sizing and fault tolerance: survival.md
      - Scheduling: scheduling.md
      - Bookie storage: bookie-storage.md
      - Long-term storage: storage.md
      - Networking: network.md
      - ServiceAccounts: service-accounts.md
      - Authentication and TLS: secrets.md
      - Plugins, init containers and sidecars: plugins.md
      - Images: images.md
      - RenderConfig: hardened.md
      - Platforms: platforms.md
      - Standalone ZooKeeper: zookeeper.md
      - Jsonnet: jsonnet.md
  - Operations:
      - Status: status.md
      - Applying changes: day-two.md
      - Upgrades and rollback: upgrades.md
      - Scaling and replacing servers: scaling.md
      - Scale-down guard: guard.md
      - Sharing a namespace: ownership.md
      - Backup, restore and uninstalling: backup.md
      - Monitoring and alerts: monitoring.md
      - Troubleshooting: troubleshooting.md
      - The operator: operator.md
  - GitOps and CI:
      - Deployment tools: integrations.md
      - Pull request checks: pull-requests.md
      - Argo CD: argocd.md
      - Flux: flux.md
      - Helm: helm.md
      - Kustomize and kpt: kustomize.md
      - Many clusters: fleet.md
  - Migration:
      - From the upstream operators: migration.md
      - From v1alpha1: v1alpha1.md
  - Libraries:
      - C and C++: embedding.md
      - Go: go.md
      - Python: python.md
      - JavaScript: javascript.md
      - Writing an operator: embedding-operators.md
      - Call protocol and WebAssembly: embedding-protocol.md
      - Compatibility: abi.md
  - Reference:
      - CLI: cli.md
      - Commands and flags: commands.md
      - Fields: fields.md
      - v1alpha1 field mapping: tests/unit/program/v1alpha1_fields.md
      - Diagnostics: diagnostics.md
      - Change checks: change-checks.md
      - Lint rules: lint.md
      - Mode differences: modes.md
      - Performance: performance.md
      - Changelog: CHANGELOG.md
  - Development:
      - Contributing: CONTRIBUTING.md
      - Architecture: architecture.md
      - Extending pravegagen: extending.md
