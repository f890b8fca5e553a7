# The documentation site. .ci/docs builds it; "mkdocs serve" previews it.
site_name: Jangada
site_description: A batch processing engine whose jobs survive the loss of any process
site_dir: target/site
# Lets a reader browse the site from the file system, without a web server.
use_directory_urls: false

theme:
  name: material
  logo: logo.svg
  favicon: logo.svg
  # Use the system's fonts, so that pages load none from other sites.
  font: false
  features:
    - navigation.tabs
    - navigation.top
    - search.highlight
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      toggle:
        icon: material/weather-night
        name: Switch to dark mode
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      toggle:
        icon: material/weather-sunny
        name: Switch to light mode

extra_css:
  - assets/site.css
extra_javascript:
  - assets/diagrams.js
hooks:
  - .ci/docs_hooks.py

markdown_extensions:
  - tables
  - toc:
      permalink: true
  - pymdownx.highlight
  - pymdownx.superfences:
      preserve_tabs: true
      custom_fences:
        - name: mermaid
          # assets/diagrams.js draws these.
          class: diagram
          format: !!python/name:pymdownx.superfences.fence_code_format

nav:
  - Home: index.md
  - Install: install.md
  - Tutorials:
      - tutorials/first-job.md
      - tutorials/python.md
      - tutorials/python-corpus.md
      - tutorials/python-inference.md
      - tutorials/growing-directory.md
      - tutorials/nightly-table.md
      - tutorials/csv-to-parquet.md
      - tutorials/sql.md
      - tutorials/joins-and-iteration.md
      - tutorials/failover.md
      - tutorials/replace-everything.md
      - tutorials/first-cluster.md
  - Guides:
      - Write jobs:
          - guides/write-a-job.md
          - guides/project.md
          - guides/test-a-job.md
          - guides/joins.md
          - guides/iteration.md
          - guides/recipes.md
          - guides/sql.md
          - guides/dataframes.md
          - guides/streaming.md
          - guides/node.md
      - Read and write data:
          - guides/tables.md
          - guides/partitions.md
          - guides/s3.md
          - guides/hdfs.md
          - guides/data-sets.md
          - guides/iceberg.md
          - guides/databases.md
          - guides/secrets.md
      - Keep finished work:
          - guides/resume.md
          - guides/cache.md
      - Fix a job:
          - guides/debugging.md
          - guides/bad-records.md
          - guides/slow-jobs.md
          - guides/skew.md
      - Run jobs:
          - guides/submit-a-job.md
          - guides/schedulers.md
          - guides/resources.md
          - guides/share-a-cluster.md
          - guides/slurm.md
          - guides/chaos-testing.md
      - Come from another system:
          - guides/from-spark.md
          - guides/hadoop.md
          - guides/from-hadoop.md
          - guides/course.md
      - Extend Jangada:
          - guides/add-an-operator.md
          - guides/add-a-format.md
          - guides/add-a-type.md
          - guides/add-a-storage.md
          - guides/add-an-engine.md
  - Operations:
      - operations/deployment.md
      - operations/field-trial.md
      - operations/processes.md
      - security.md
      - operations/monitoring.md
      - operations/console.md
      - Routines:
          - Overview: operations/routines/README.md
          - operations/routines/renew.md
          - operations/routines/upgrade.md
          - operations/routines/replace-a-master.md
          - operations/routines/backup.md
      - operations/troubleshooting.md
      - operations/recovery.md
  - Concepts:
      - architecture.md
      - concepts/execution-model.md
      - concepts/fault-tolerance.md
      - concepts/comparison.md
      - performance.md
      - concepts/glossary.md
  - Reference:
      - reference/operators.md
      - reference/python.md
      - reference/java-and-python.md
      - reference/types.md
      - reference/table-options.md
      - reference/table-values.md
      - reference/schema.md
      - reference/inputs-and-outputs.md
      - Formats:
          - reference/formats/csv.md
          - reference/formats/json.md
          - reference/formats/parquet.md
          - reference/formats/avro.md
          - reference/formats/text.md
          - reference/formats/tsv.md
          - reference/formats/fixed-length.md
          - reference/formats/whole-files.md
          - reference/formats/compression.md
      - reference/counters.md
      - reference/built-in-jobs.md
      - reference/cli.md
      - reference/exit-codes.md
      - reference/settings.md
      - reference/metrics.md
      - reference/limits.md
      - reference/platforms.md
      - reference/compatibility.md
      - reference/undetected.md
      - reference/javadoc.md
  - Internals:
      - internals/core.md
      - internals/states.md
      - internals/master.md
      - internals/ratis.md
      - internals/timers.md
      - internals/worker.md
      - internals/hadoop.md
      - internals/sql.md
      - internals/external-tables.md
      - internals/planner.md
      - internals/engine.md
      - internals/security.md
      - internals/simulator.md
      - internals/verification.md
      - Storage and wire formats:
          - internals/formats/log.md
          - internals/formats/snapshot.md
          - internals/formats/artifacts.md
          - internals/formats/run-file.md
          - internals/formats/data-port.md
          - internals/formats/stored-outputs.md
          - internals/formats/output.md
          - internals/formats/output-s3.md
          - internals/formats/table.md
          - internals/formats/data-set.md
          - internals/formats/cache.md
          - internals/formats/scripts.md
          - internals/formats/session.md
      - internals/dependencies.md
