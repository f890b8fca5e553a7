# Proposes updates every week. A security update gets a pull request of its own at once.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      minor-and-patch:
        update-types: [minor, patch]
    ignore:
      # Later versions need a newer JDK or Maven than the README asks for.
      - dependency-name: com.google.errorprone:error_prone_core
      - dependency-name: io.github.ascopes:protobuf-maven-plugin
        update-types: [version-update:semver-major]
      - dependency-name: org.codehaus.mojo:flatten-maven-plugin
      # Later versions need Xtext, and do not declare it.
      - dependency-name: org.eclipse.elk:*
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
