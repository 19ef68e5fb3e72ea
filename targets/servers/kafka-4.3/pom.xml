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

  <properties>
    <automatic.module.name>dev.slipway.kafka.server.four</automatic.module.name>
    <kafka.version>4.3.1</kafka.version>
    <!-- Those that Kafka 4.3.1 was released with. -->
    <jackson.version>2.21.2</jackson.version>
    <scala.version>2.13.18</scala.version>
    <bundle.path>META-INF/slipway/kafka-server-${kafka.version}</bundle.path>
    <shared.notice>none</shared.notice>
  </properties>

  <!-- All are provided, so that projects with this artifact do not get the servers on their class path. -->
  <dependencies>
    <dependency>
      <groupId>dev.slipway</groupId>
      <artifactId>slipway-node-host</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>org.apache.zookeeper</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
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
  </dependencies>

  <build>
    <plugins>
      <!-- Jars of an earlier build must not stay beside those of this one when a version has changed. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>no-stale-jars</id>
            <phase>process-resources</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.outputDirectory}/META-INF/slipway</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>declared-is-used</id>
            <configuration>
              <!-- There is no bytecode here that could use a dependency. -->
              <skip>true</skip>
            </configuration>
          </execution>
          <execution>
            <id>server-jars</id>
            <phase>compile</phase>
            <goals>
              <!-- Sets a property with the path of each dependency. -->
              <goal>properties</goal>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <outputDirectory>${project.build.outputDirectory}/${bundle.path}</outputDirectory>
              <!-- The node host is a folder of classes in "mvn test". BundleIndex makes its jar. -->
              <excludeGroupIds>dev.slipway,org.apiguardian,org.immutables</excludeGroupIds>
              <!--
                What no node loads: command line tools (argparse4j, jackson-*csv/jdk8/yaml, snakeyaml), what commons-validator needs for XML
                rules only, and compile-time macros (scala-reflect, annotations).
              -->
              <excludeArtifactIds>argparse4j,commons-beanutils,commons-digester,commons-collections,commons-logging,jackson-dataformat-csv,jackson-dataformat-yaml,snakeyaml,jackson-datatype-jdk8,scala-reflect,error_prone_annotations,jspecify</excludeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>bundle-index</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>${project.basedir}/../kafka-3.9/src/build/BundleIndex.java</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${bundle.path}</argument>
                <argument>${project.basedir}/src/build/classes.lst</argument>
                <argument>${dev.slipway:slipway-node-host:jar}</argument>
                <argument>${dev.slipway:slipway-verify:jar}</argument>
                <argument>${dev.slipway:slipway-core:jar}</argument>
                <argument>kafka.version=${kafka.version}</argument>
                <argument>main.class=dev.slipway.node.NodeHost</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- Jars do not get smaller by being compressed again; stored they unpack faster. -->
            <compress>false</compress>
          </archive>
        </configuration>
        <executions>
          <!-- Maven Central requires a javadoc jar. This module has no classes, so it has only the notices. -->
          <execution>
            <id>documentation</id>
            <phase>package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>javadoc</classifier>
              <includes>
                <include>META-INF/LICENSE</include>
                <include>META-INF/NOTICE</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
