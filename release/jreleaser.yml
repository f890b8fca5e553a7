# Signs the files that "mvn -Prelease" has built, checks the rules of Maven Central, and uploads both. It builds nothing.
# The repository, the key and the accounts come from the environment. See release/RELEASING.md.
project:
  name: jangada
  copyright: The Jangada authors
  authors: [The Jangada authors]

signing:
  pgp:
    active: ALWAYS
    armored: true

# The build has written SHA256SUMS, which install.sh reads.
checksum:
  files: false
  artifacts: false

files:
  globs:
    - pattern: release/target/files/jangada*
  artifacts:
    - path: release/target/files/install.sh
    - path: release/target/files/SHA256SUMS

deploy:
  maven:
    mavenCentral:
      central:
        active: ALWAYS
        stagingRepositories: [release/target/files/maven]
        # A release on Maven Central cannot be withdrawn, so an owner confirms it in the portal.
        stage: UPLOAD

release:
  github:
    # The tag starts the workflow.
    skipTag: true
    prerelease:
      pattern: .*-rc\..*
    changelog:
      formatted: ALWAYS
      content: See [the changelog]({{repoUrl}}/blob/{{tagName}}/CHANGELOG.md).
