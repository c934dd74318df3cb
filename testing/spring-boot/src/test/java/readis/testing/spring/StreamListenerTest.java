package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import readis.build.Await;
import readis.testing.TestRedis;

/// Spring's stream listener stops for good if one of its polls outlasts the client's timeout.
class StreamListenerTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RedisAutoConfiguration.class, TestRedisAutoConfiguration.class));

    @Test
    void itPollsOnAfterTheClockHasBeenReset() {
        application.run(context -> {
            TestRedis redis = context.getBean(TestRedis.class);
            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            StreamMessageListenerContainer<String, MapRecord<String, String, String>> listener =
                    StreamMessageListenerContainer.create(context.getBean(RedisConnectionFactory.class),
                            StreamMessageListenerContainerOptions.builder().pollTimeout(Duration.ofMillis(50)).build());
            listener.receive(StreamOffset.fromStart("orders"), message -> received.add(message.getValue().get("item")));
            redis.advance(Duration.ofHours(2));
            redis.freezeTime();
            listener.start();
            try {
                awaitPoll(redis);
                redis.reset();
                awaitPoll(redis);
                redis.call("XADD", "orders", "*", "item", "tea");
                assertThat(received.poll(30, TimeUnit.SECONDS)).isEqualTo("tea");
            } finally {
                listener.stop();
            }
        });
    }

    private static void awaitPoll(TestRedis redis) {
        Await.await(() -> redis.commands().stream().anyMatch(command -> command.startsWith("XREAD")));
    }
}
