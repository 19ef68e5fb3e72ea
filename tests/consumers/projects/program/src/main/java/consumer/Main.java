package consumer;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.registry.SchemaRegistry;

/** Uses a cluster, its page and a registry. With the argument {@code true}, it closes them. */
public final class Main {
  public static void main(String[] arguments) {
    Deployment kafka = cluster("program").kraft().kafka(1).deployTo(EmbeddedTarget.create());
    var page = kafka.page();
    SchemaRegistry registry = SchemaRegistry.start();
    System.out.println(kafka.verify().orThrow());
    ProcessHandle.current().children().forEach(child -> System.out.println("child " + child.pid()));
    if (Boolean.parseBoolean(arguments[0])) {
      registry.close();
      page.close();
      kafka.close();
    }
  }
}
