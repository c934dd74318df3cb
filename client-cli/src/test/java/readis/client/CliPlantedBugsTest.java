package readis.client;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class CliPlantedBugsTest {

    @Test
    @Rejects("CLI-1")
    void aBackslashIsNotEscaped() {
        PlantedBug.in(Quoted.class).replace("case '\\\\', '\"' ->", "case '\"' ->")
                .assertCaughtBy(QuotedProperties.class, "aShownValueCanBeTypedInAgain");
    }

    @Test
    @Rejects("CLI-1")
    void aControlCharacterIsShownAsItIs() {
        PlantedBug.in(Quoted.class).replace("letter >= ' ' && letter < 127", "letter >= 0")
                .assertCaughtBy(QuotedProperties.class, "aShownValueCanBeTypedInAgain");
    }

    @Test
    @Rejects("CLI-2")
    void theIndentIgnoresTheWidthOfTheNumber() {
        PlantedBug.in(TerminalFormat.class).replace("\" \".repeat(width + 2)", "\" \".repeat(3)")
                .assertCaughtBy(TerminalFormatProperties.class, "everyLineOfAnItemStandsUnderItsNumber");
    }

    @Test
    @Rejects("CLI-3")
    void aTypedOptionIsOfferedAgain() {
        PlantedBug.in(Expectation.class).replace("parts.subList(0, index)", "parts.subList(0, index + 1)")
                .assertCaughtBy(ExpectationProperties.class, "aHintIsWhatIsMissing");
    }

    @Test
    @Rejects("CLI-3")
    void aRepetitionIsRequired() {
        PlantedBug.in(Expectation.class).replace("!argument.optional() && !again", "!argument.optional() || again")
                .assertCaughtBy(ExpectationProperties.class, "aHintIsWhatIsMissing");
    }

    @Test
    @Rejects("CLI-4")
    void resetKeepsTheDatabase() {
        PlantedBug.in(Prompt.class).replace("return of(address);", "return outsideTransaction();")
                .assertCaughtBy(PromptProperties.class, "thePromptTellsTheTruth");
    }

    @Test
    @Rejects("CLI-4")
    void aSelectInsideATransactionIsMissed() {
        PlantedBug.in(Prompt.class).replace("-> ran(queued, results);", "-> outsideTransaction();")
                .assertCaughtBy(PromptProperties.class, "thePromptTellsTheTruth");
    }

    @Test
    @Rejects("CLI-4")
    void aReconnectForgetsSelect() {
        PlantedBug.in(Dialogue.class).replace("int database = prompt.database();", "int database = target.database();")
                .assertCaughtBy(DialogueProperties.class, "aNewConnectionSelectsTheSameDatabase");
    }

    @Test
    @Rejects("CLI-5")
    void aRepeatedCommandIsSaved() {
        PlantedBug.in(Secrets.class).replace("isRepetition(words.getFirst()) && mayBeIn(rest)", "false")
                .assertCaughtBy(SecretsProperties.class, "noLineWithAPasswordIsRemembered");
    }

    @Test
    @Rejects("CLI-5")
    void aLineWithAnOpenQuoteIsSaved() {
        PlantedBug.in(Secrets.class).replace("(auth|pass|", "(pass|")
                .assertCaughtBy(SecretsProperties.class, "noLineWithAPasswordIsRemembered");
    }

    @Test
    @Rejects("CLI-6")
    void aLostRequestIsSentAgain() {
        PlantedBug.in(Dialogue.class)
                .replace("reply = askHere(request);", "reply = askHere(request).or(() -> askHere(request));")
                .assertCaughtBy(DialogueProperties.class, "aRequestIsSentAtMostOnce");
    }

    @Test
    @Rejects("CLI-7")
    void aQueryUsesUpAsking() {
        PlantedBug.in(ReplSession.class).replace("!open.mayHaveOneShotFlag()", "true")
                .assertCaughtBy(ReplSessionProperties.class, "noOwnRequestFollowsACommandThatAffectsTheNext");
    }

    @Test
    @Rejects("CLI-8")
    void aLostWatchIsForgotten() {
        PlantedBug.in(SessionGuard.class).replace("lostWatches.addAll(watched);", "")
                .assertCaughtBy(LostTransactionProperties.class, "everyKeyMustBeWatchedAgain");
    }

    @Test
    @Rejects("CLI-8")
    void aFailedLoginHoldsNothingBack() {
        PlantedBug.in(SessionGuard.class).replace("!actual.user().equals(wanted.user())", "false")
                .assertCaughtBy(RestoredStateProperties.class, "aCommandIsSentExactlyIfItHasItsUserAndDatabase");
    }

    @Test
    @Rejects("CLI-9")
    void onlyATransactionReconnects() {
        PlantedBug.in(Dialogue.class).replace("if (isInTransaction()) { end(lost);", "if (!isInTransaction()) { end(lost);")
                .assertCaughtBy(ReconnectProperties.class, "aClosedConnectionIsReopenedOutsideATransaction");
    }

    /// The bug cannot be planted in the process that [TypingProperties] starts.
    @Test
    @Rejects("CLI-10")
    void anUnknownEscapeSequenceEndsAsText() {
        PlantedBug.in(KeyReader.class).replace("!SEQUENCE.matcher(key).matches() &&", "")
                .assertCaughtBy(ReplTest.class, "noKeyIsLostOrReadAsAnother");
    }

    @Test
    @Rejects("CLI-11")
    void onlyTheChangedHalfOfAnEmojiIsDrawn() {
        PlantedBug.in(KeyReader.class).replace("display.update(List.of(), 0, false);", "")
                .assertCaughtBy(LineEditorTest.class, "upDrawsBothHalvesOfAnEmoji");
    }

    @Test
    @Rejects("CLI-12")
    void aRedirectionDropsResp3() {
        PlantedBug.in(Dialogue.class).replace("0, target.version());", "0, Target.DEFAULT.version());")
                .assertCaughtBy(RestoredStateProperties.class, "aCommandRunsAsIfTheConnectionHadLasted");
    }

    @Test
    @Rejects("CLI-13")
    void aSubscriptionIsNotRedirected() {
        PlantedBug.in(Dialogue.class).replace("redirectionsLeft > 0", "false")
                .assertCaughtBy(RedirectionProperties.class, "eachNodeOfTheRouteGetsTheRequestOnce");
    }

    @Test
    @Rejects("CLI-14")
    void theFirstOptionWins() {
        PlantedBug.in(Arguments.class).replace("(_, later) -> later", "(earlier, _) -> earlier")
                .assertCaughtBy(OptionProperties.class, "theLastSettingOfEachPartChoosesTheTarget");
    }

    @Test
    @Rejects("CLI-15")
    void anEmptyArgumentIsSkipped() {
        PlantedBug.in(TypedWords.class).replace("commandLine[i] == 0", "commandLine[i] == 0 && i > start")
                .assertCaughtBy(InputProperties.class, "argumentsArriveAsTheShellPassedThem");
    }

    @Test
    @Rejects("CLI-16")
    void csvOmitsTheKeysOfAMap() {
        PlantedBug.in(CsvFormat.class).replace("entry.key(), entry.value()", "entry.value()")
                .assertCaughtBy(OutputProperties.class, "csvHasOneFlatLinePerReply");
    }

    @Test
    @Rejects("CLI-17")
    void aScanEndsAtAnEmptyPage() {
        PlantedBug.in(ScanMode.class).replace("found += keys.size();", "if (keys.isEmpty()) { break; }")
                .assertCaughtBy(ScanProperties.class, "scanPrintsTheKeysOfEveryPage");
    }

    @Test
    @Rejects("CLI-18")
    void aFailedDownloadReplacesTheBackup() {
        PlantedBug.in(OutputFile.class).replace("Files.deleteIfExists(temporary.get());", "commit();")
                .assertCaughtBy(RdbDownloadProperties.class, "aFailedDownloadChangesNoFile");
    }

    @Test
    @Rejects("CLI-19")
    void aPipeIgnoresErrors() {
        PlantedBug.in(PipeMode.class).replace("errors.get() == 0 ? 0 : 1", "0")
                .assertCaughtBy(ExitStatusProperties.class, "aPipeSucceedsOnlyIfEveryCommandDoes");
    }

    @Test
    @Rejects("CLI-20")
    void aSharedHistoryIsOverwritten() {
        PlantedBug.in(SharedHistory.class).replace("StandardOpenOption.APPEND", "StandardOpenOption.WRITE")
                .assertCaughtBy(HistoryProperties.class, "aSharedFileGrowsByTheLinesAsTyped");
    }

    @Test
    @Rejects("CLI-21")
    void aPublicCertificateOfAnyHostIsAccepted() {
        PlantedBug.in(TlsOptions.class).replace("verification.checksName()", "false")
                .assertCaughtBy(TrustProperties.class, "onlyATrustedServerGetsARequest");
    }
}
