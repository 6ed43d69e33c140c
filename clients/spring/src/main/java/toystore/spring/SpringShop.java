package toystore.spring;

import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import toystore.client.ToyStore;

/** Starts the shop, and connects it to the store. */
@SpringBootApplication
@EnableScheduling
public class SpringShop {
  public static void main(String[] arguments) {
    SpringApplication.run(SpringShop.class, arguments);
  }

  /** All threads share this client, and Spring closes it. */
  @Bean
  ToyStore store(
      @Value("${store.front-ends}") List<String> frontEnds,
      @Value("${store.time-limit}") Duration timeLimit) {
    return new ToyStore(frontEnds, timeLimit);
  }

  @Bean
  HealthIndicator storeHealth(ToyStore store) {
    return () -> {
      try {
        String reason = store.health().reason();
        return (reason == null ? Health.up() : Health.down().withDetail("reason", reason)).build();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Health.down(e).build();
      }
    };
  }
}
