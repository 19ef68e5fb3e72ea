package consumer;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.registry.SchemaRegistry;

/** Uses a cluster, its page and a registry. The argument is close, leave or kill. */
public final class Main {
  public static void main(String[] arguments) {
    Deployment kafka = cluster("program").kraft().kafka(1).deployTo(EmbeddedTarget.create());
    var page = kafka.page();
    SchemaRegistry registry = SchemaRegistry.start();
    System.out.println(kafka.verify().orThrow());
    ProcessHandle.current().children().forEach(child -> System.out.println("child " + child.pid()));
    if (arguments[0].equals("close")) {
      registry.close();
      page.close();
      kafka.close();
    } else if (arguments[0].equals("kill")) {
      ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
    }
  }
}
