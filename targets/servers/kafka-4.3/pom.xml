<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.slipway</groupId>
    <artifactId>slipway-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>slipway-kafka-server-4.3</artifactId>

  <name>Slipway Kafka Server 4.3</name>
  <description>The server jars of Kafka 4.3, which needs no ZooKeeper, as nested resources: they reach no class path until they are unpacked for a child JVM.</description>

  <!-- The profile "server-bundle" of the parent builds this module. -->
  <properties>
    <automatic.module.name>dev.slipway.kafka.server.four</automatic.module.name>
    <kafka.version>4.3.1</kafka.version>
    <!-- The one Kafka was compiled with. -->
    <scala.version>2.13.18</scala.version>
    <bundle.path>META-INF/slipway/kafka-server-${kafka.version}</bundle.path>
    <bundle.descriptor>kafka.version=${kafka.version} main.class=dev.slipway.node.NodeHost file=META-INF/slipway/server-bundle-4.3.properties</bundle.descriptor>
    <!--
      What no node loads: command line tools (argparse4j, jackson-*csv/jdk8/yaml, snakeyaml), what commons-validator needs for XML
      rules only, and compile-time macros (scala-reflect, annotations).
    -->
    <bundle.excludes>argparse4j,asm-tree,commons-beanutils,commons-digester,commons-collections,commons-logging,jackson-dataformat-csv,jackson-dataformat-yaml,snakeyaml,jackson-datatype-jdk8,scala-reflect,error_prone_annotations,jspecify</bundle.excludes>
  </properties>

  <dependencyManagement>
    <!-- Later patch releases than those that the servers name. -->
    <dependencies>
      <dependency>
        <groupId>org.apache.logging.log4j</groupId>
        <artifactId>log4j-bom</artifactId>
        <version>2.26.1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>3.3.1</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- All are provided, so that projects with this artifact do not get the servers on their class path. -->
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The node host adapts Kafka's classes to Windows. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
