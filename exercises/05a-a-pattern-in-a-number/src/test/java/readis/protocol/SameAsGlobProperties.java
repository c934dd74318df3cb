package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.kit.Task;
import readis.pubsub.ChannelPattern;

/// Law PRO-10 on your class: it agrees with `Glob` on every pattern and text.
@Task(value = 3, only = "saysWhatGlobSays")
class SameAsGlobProperties extends GlobProperties {

    @Property(tries = 4000)
    void saysWhatGlobSays(@ForAll("tries") Try tried) {
        Bytes pattern = Bytes.ofLatin1(tried.pattern());
        Bytes text = Bytes.ofLatin1(tried.text());
        assertThat(ChannelPattern.of(pattern).orElseThrow().matches(text))
                .as("does '%s' match '%s'?", tried.pattern(), tried.text()).isEqualTo(Glob.of(pattern).matches(text));
    }
}
