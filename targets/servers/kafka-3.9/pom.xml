<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.slipway</groupId>
    <artifactId>slipway-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>slipway-kafka-server-3.9</artifactId>

  <name>Slipway Kafka Server 3.9</name>
  <description>The server jars of Kafka 3.9 and ZooKeeper 3.9 as nested resources: they reach no class path until they are unpacked for a child JVM.</description>

  <!-- The profile "server-bundle" of the parent builds this module. -->
  <properties>
    <automatic.module.name>dev.slipway.kafka.server</automatic.module.name>
    <bundle.path>META-INF/slipway/kafka-server-${kafka.version}</bundle.path>
    <bundle.descriptor>kafka.version=${kafka.version} zookeeper.version=${zookeeper.version} main.class=dev.slipway.node.NodeHost</bundle.descriptor>
    <!--
      What neither a broker nor a ZooKeeper server loads: command line tools (argparse4j, commons-cli, jackson-*csv/jdk8/scala, paranamer),
      what commons-validator needs for XML rules only, compile-time macros (scala-reflect, scala-collection-compat, annotations),
      and native transports and TLS engines of Netty (it falls back to NIO and to the JDK's TLS).
    -->
    <bundle.excludes>argparse4j,asm-tree,commons-cli,commons-beanutils,commons-digester,commons-collections,commons-logging,jackson-dataformat-csv,jackson-datatype-jdk8,jackson-module-scala_2.13,paranamer,scala-reflect,scala-collection-compat_2.13,error_prone_annotations,jspecify,netty-transport-native-epoll,netty-tcnative-boringssl-static</bundle.excludes>
  </properties>

  <dependencyManagement>
    <!-- Later patch releases than those that the servers name. -->
    <dependencies>
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>4.2.40</version>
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
      <groupId>org.apache.zookeeper</groupId>
      <artifactId>zookeeper</artifactId>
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
