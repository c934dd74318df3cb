package readis.protocol;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a property of its law.
@Tag("ci")
class ProtocolPlantedBugsTest {

    @Test
    @Rejects("PRO-1")
    void aSetIsEncodedAsAnArrayInResp3() {
        PlantedBug.in(ReplyEncoder.class).replace("items('~', items", "items('*', items")
                .assertCaughtBy(RoundTripProperties.class, "repliesOfEveryTypeSurviveResp3");
    }

    @Test
    @Rejects("PRO-2")
    void eachChunkOverwritesTheStartOfABulkString() {
        PlantedBug.in(Payload.class).replace("input.get(bytes, filled, count)", "input.get(bytes, 0, count)")
                .assertCaughtBy(ChunkingProperties.class, "requestsAreTheSameInAnyPieces");
    }

    @Test
    @Rejects("PRO-3")
    void aBulkStringIsCompleteBeforeItsLineFeed() {
        PlantedBug.in(Payload.class).replace("lineEndLeft == 0;", "lineEndLeft <= 1;")
                .assertCaughtBy(PrefixProperties.class, "aBegunRequestIsIncomplete");
    }

    @Test
    @Rejects("PRO-4")
    void resp2HasOnlyOneNull() {
        PlantedBug.in(ReplyEncoder.class).replace("number('*', -1, out)", "number('$', -1, out)")
                .assertCaughtBy(DowngradeProperties.class, "everyReplyHasAResp2Form");
    }

    @Test
    @Rejects("PRO-5")
    void aDecoderContinuesAfterMalformedInput() {
        PlantedBug.in(ReplyDecoder.class).replace("outcome instanceof Decoded.Malformed", "false")
                .assertCaughtBy(NoiseProperties.class, "replyDecoderStaysCalm");
    }

    @Test
    @Rejects("PRO-6")
    void theDeclaredLengthIsAllocatedAtOnce() {
        PlantedBug.in(Payload.class).replace("needed >= length / TRUSTED_FRACTION", "true")
                .assertCaughtBy(MemoryProperties.class, "requestsTakeMemoryOnlyForBytesThatCame");
    }

    @Test
    @Rejects("PRO-7")
    void arityIgnoresTheKeywordBeforeAnArgument() {
        PlantedBug.in("command.Argument").replace("return own + switch", "return switch")
                .assertCaughtBy("SyntaxProperties#arityFollowsFromTheSyntax");
    }

    @Test
    @Rejects("PRO-8")
    void aKeyMayLieOnePastTheLastArgument() {
        PlantedBug.in("command.KeySpec").replace("last >= size", "last > size")
                .assertCaughtBy("KeySpecProperties#keysStandWhereTheSpecificationSays");
    }

    @Test
    @Rejects("PRO-9")
    void theTenthArgumentIsRefused() {
        PlantedBug.in(RequestDecoder.class).replace("> RequestLimits.STRANGERS_WORDS", ">= RequestLimits.STRANGERS_WORDS")
                .assertCaughtBy(StrangerProperties.class, "strangersGetTenWordsOf16KiB");
    }

    @Test
    @Rejects("PRO-10")
    void aCharacterClassIgnoresItsNegation() {
        PlantedBug.in(Glob.class).replace("return found != negated;", "return found;")
                .assertCaughtBy(GlobProperties.class, "matchesWhatTheRecursiveReadingMatches");
    }
}
