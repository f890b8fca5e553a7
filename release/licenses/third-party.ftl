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
  "org.duckdb": [
    "2018-2026 Stichting DuckDB Foundation",
    "2009-2016 the Brotli Authors, for Brotli (MIT)",
    "2013-2016 Cameron Desrochers, for concurrentqueue (BSD-2-Clause)",
    "the fast_float authors, for fast_float (MIT)",
    "2012-present Victor Zverovich, for fmt (MIT)",
    "2018-2020 CWI, TU Munich and FSU Jena, for FSST (MIT)",
    "2017 yhirose, for cpp-httplib (MIT)",
    "2012 Art.sy, Inc. (MIT), 2006-2015 Salvatore Sanfilippo and 2015 Oran Agra (BSD-3-Clause), for HyperLogLog",
    "2022 Max Bachmann, for jaro_winkler (MIT)",
    "2002-present Jason Evans, 2007-2012 Mozilla Foundation and 2009-present Facebook, Inc., for jemalloc (BSD-2-Clause)",
    "2011-2020 Yann Collet, for LZ4 (BSD-2-Clause)",
    "2013-2014 RAD Game Tools and Valve Software, and 2010-2014 Rich Geldreich and Tenacious Software LLC, for miniz (MIT)",
    "2014-2017 Melissa O'Neill and PCG Project contributors, for PCG (MIT)",
    "2021 Orson Peters, for pdqsort (Zlib)",
    "2009 The RE2 Authors, for RE2 (BSD-3-Clause)",
    "2016 Malte Skarupke, for ska_sort (BSL-1.0)",
    "2017-2023 Paul Ross, for SkipList (MIT)",
    "2011 Google Inc., for Snappy (BSD-3-Clause)",
    "2014-2019 Steven G. Johnson and others, and 2009-2013 Public Software Group e. V., for utf8proc (MIT)",
    "2015 Morwenn, for vergesort (MIT)",
    "2020 YaoYuan, for yyjson (MIT)",
    "2016-present Facebook, Inc., for Zstandard (BSD-3-Clause)",
    "Unicode, Inc., for the data of characters, collations and time zones (Unicode license)",
    "the authors of FastPFor, Mbed TLS, t-digest, Apache Parquet and Apache Thrift (Apache-2.0)"
  ],
  "org.jsoup": ["2009-2026 Jonathan Hedley"],
  "org.locationtech.jts": ["2007 Eclipse Foundation, Inc. and its licensors"],
  "org.ow2.asm": ["2000-2011 INRIA, France Telecom"],
  "org.postgresql": ["1997 PostgreSQL Global Development Group", "2017 OnGres, Inc., for SCRAM and Stringprep (BSD-2-Clause)"],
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
