package shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;

/** An application with a listener. */
@SpringBootApplication
class Shop {
  final BlockingQueue<String> received = new LinkedBlockingQueue<>();

  @KafkaListener(topics = "orders", groupId = "shop", properties = "auto.offset.reset=earliest")
  void receive(String order) {
    received.add(order);
  }
}
