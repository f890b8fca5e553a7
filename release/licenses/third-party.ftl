<#--
  The template of THIRD-PARTY.txt.

  The BSD, ISC and MIT licenses require that a copy names the copyright holder, and many jars do not. The build stops
  if a library with such a license has no entry here. The key is the library's group, or its group and name.
-->
<#assign copyrights = {
  "com.github.luben": ["2015-present Luben Karavelov", "Meta Platforms, Inc. and affiliates, for Zstandard (BSD-3-Clause)"],
  "com.google.protobuf": ["2008 Google Inc."],
  "de.siegmar": ["2014-2025 Oliver Siegmar"],
  "io.grpc": ["2014 The gRPC Authors"],
  "io.netty": ["2014 The Netty Project"],
  "org.duckdb": ["2018-2026 Stichting DuckDB Foundation"],
  "org.locationtech.jts": ["2007 Eclipse Foundation, Inc. and its licensors"],
  "org.ow2.asm": ["2000-2011 INRIA, France Telecom"],
  "org.slf4j": ["2004-2023 QOS.ch"],
  "org.webjars.npm:d3-hierarchy": ["2010-2021 Mike Bostock"],
  "org.webjars.npm:uplot": ["2022 Leon Sorokin"],
  "org.xerial.snappy": ["2011 Taro L. Saito", "2011 Google Inc., for Snappy (BSD-3-Clause)", "2014 Kiyoshi Masui, for Bitshuffle (MIT)"]
}>
Jangada uses these libraries. Where a library offers several licenses, you may choose one.

The directory "libraries" has the licenses and notices that their jars contain. The directory "texts" has the standard
text of the licenses that jars omit. The source code of each library is on Maven Central, under the same coordinates.

<#list dependencyMap as entry>
  <#assign library = entry.getKey() licenses = entry.getValue()>
  <#assign holders = copyrights[library.groupId + ":" + library.artifactId]!copyrights[library.groupId]![]>
  <#if holders?size == 0 && licenses?join(" ")?matches(".*(BSD-|ISC|MIT(?!-0)).*")>
    <#stop "Add the copyright holder of ${library.groupId}:${library.artifactId} to release/licenses/third-party.ftl">
  </#if>
${library.groupId}:${library.artifactId}:${library.version}
    License: ${licenses?join(" or ")}
  <#list holders as holder>
    Copyright ${holder}
  </#list>
</#list>
