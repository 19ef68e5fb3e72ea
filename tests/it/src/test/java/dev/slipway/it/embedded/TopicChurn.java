package dev.slipway.it.embedded;

import dev.slipway.core.target.Deployment;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** A client that creates and deletes topics in the background, each under a new name. */
final class TopicChurn implements AutoCloseable {
  private final Admin admin;
  private final AtomicInteger deleted = new AtomicInteger();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> task;
  private int created;

  TopicChurn(Deployment kafka) {
    admin = Admin.create(kafka.clientSettings());
    task = thread.scheduleWithFixedDelay(this::replaceTopic, 0, 20, TimeUnit.MILLISECONDS);
  }

  private void replaceTopic() {
    created++;
    try {
      admin
          .createTopics(
              List.of(
                  new NewTopic("churn-" + created, 1, (short) 1)
                      .configs(Map.of("retention.ms", "123456789"))))
          .all()
          .get();
      // A broker with ZooKeeper learns of a topic after the controller has written it there.
      // A client that doesn't wait for this can be faster, so that ZooKeeper never catches up.
      Until.met(() -> admin.listTopics().names().get().contains("churn-" + created));
      admin.deleteTopics(List.of("churn-" + (created - 1))).all().get();
      deleted.incrementAndGet();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception missingOrWithoutController) {
      // The next topic is independent of this one.
    }
  }

  /** Waits until another topic has been deleted. */
  void awaitMore() throws Exception {
    int before = deleted.get();
    Until.met(() -> deleted.get() > before);
  }

  @Override
  public void close() {
    task.cancel(true);
    thread.shutdownNow();
    admin.close(Duration.ZERO);
  }
}
