package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

/** The test of both sides. A subclass adds the annotation for Kafka. */
@SpringBootTest
abstract class ShopTestBase {
  @Autowired KafkaTemplate<String, String> template;
  @Autowired Shop shop;

  @Test
  void receivesAnOrder() throws Exception {
    template.send("orders", "tea").get();
    assertEquals("tea", shop.received.poll(1, TimeUnit.MINUTES));
  }
}
