package consumer

import dev.slipway.spring.SlipwayKafka
import dev.slipway.testkit.TestTopic
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.kafka.core.KafkaTemplate

@SpringBootApplication(proxyBeanMethods = false)
class OrdersApplication

@SpringBootTest(properties = ["logging.level.root=warn"])
@SlipwayKafka
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrdersTest(@param:Autowired val template: KafkaTemplate<String, String>) {
    @Test
    fun `sends an order`(orders: TestTopic<String, String>) {
        template.send(orders.name(), "tea")

        assertEquals(listOf("tea"), orders.awaitValues(1))
    }
}
