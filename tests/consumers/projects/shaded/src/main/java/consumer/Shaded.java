package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import java.io.IOException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Base64;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.embedded.EmbeddedTarget;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Writes what other processes get to a file, and runs both versions of Kafka. */
public class Shaded {
public static void main(String[] args) throws IOException {
 System.out.println("client: " + KafkaProducer.class.getName());
 StringBuilder texts = new StringBuilder(Credentials.jaasConfig("billing", "secret"));
 for (ClusterSpec spec : List.of(secured("4.3.1"), cluster("old").zookeeper(3).kafka(3).secured().build())) {
  Manifests manifests = KubernetesResources.manifests(spec, "1.31");
  texts.append(manifests.toYaml());
  for (Map<String, String> files : Stream.concat(manifests.objects(ConfigMap.class).map(ConfigMap::getBinaryData), manifests.objects(Secret.class).map(Secret::getData)).toList()) {
   for (String file : files.values()) { texts.append(content(Base64.getDecoder().decode(file))); }
  }
 }
 Files.writeString(Path.of("target/rendered.txt"), texts);

 for (ClusterSpec spec : List.of(cluster("plain").kraft().kafka(1).build(), secured("4.3.1"))) {
  try (var kafka = EmbeddedTarget.create().deploy(spec)) {
   kafka.verify().orThrow();
   System.out.println("verified: " + kafka.spec().kafka().version());
  }
 }
}

private static ClusterSpec secured(String version) {
 return cluster("orders").kraft().kafka(k -> k.brokers(1).version(version).topic("bills"))
  .secured(s -> s.listener("client", Authentication.SCRAM_SHA_512).user("billing", u -> u.produce("bills"))).build();
}

/** Returns a file as text, followed by its entries if it is a jar. */
private static String content(byte[] file) throws IOException {
 StringBuilder text = new StringBuilder(new String(file, StandardCharsets.ISO_8859_1));
 try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(file))) {
  while (jar.getNextEntry() != null) { text.append(new String(jar.readAllBytes(), StandardCharsets.ISO_8859_1)); }
 }
 return text.toString();
}}
