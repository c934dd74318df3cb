package readis.security;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Each law's property must catch these edits to the real source within its normal number of tries.
@Tag("ci")
class SecurityPlantedBugsTest {

    @Test
    @Rejects("SEC-1")
    void onlyTheFirstSelectorCounts() {
        PlantedBug.in(User.class).replace("selector : rules.selectors()", "selector : rules.selectors().subList(0, 1)")
                .assertCaughtBy(PermissionProperties.class, "oneSelectorAllowsAllOfACommand");
    }

    @Test
    @Rejects("SEC-1")
    void aReaderMayWrite() {
        PlantedBug.in(KeyAccess.class).replace("&& (writes || !wanted.writes)", "")
                .assertCaughtBy(PermissionProperties.class, "oneSelectorAllowsAllOfACommand");
    }

    @Test
    @Rejects("SEC-1")
    void aFirstArgumentSurvivesTheRemovalOfItsCommand() {
        PlantedBug.in(CommandRules.class).replace("arguments.remove(command.number());", "")
                .assertCaughtBy(PermissionProperties.class, "everyPairOfRules");
    }

    @Test
    @Rejects("SEC-2")
    void readAccessIsSavedAsFullAccess() {
        PlantedBug.in(KeyAccess.class).replace("reads ? \"%R~\"", "reads ? \"~\"")
                .assertCaughtBy(UserTextProperties.class, "aRestartKeepsTheRules");
    }

    @Test
    @Rejects("SEC-3")
    void aScriptIsOnlyLogged() {
        PlantedBug.in(PermissionGates.class).replace("Context.LUA); return", "Context.LUA); return true ? Verdict.PASS :")
                .assertCaughtBy(PermissionProperties.class, "dryRunAndEveryGateAgree");
    }

    @Test
    @Rejects("SEC-4")
    void writeAccessReplacesReadAccess() {
        PlantedBug.in(KeyAccess.class).replace("reads || more.reads, writes || more.writes", "reads, writes")
                .assertCaughtBy(PermissionProperties.class, "aGrantRevokesNothing");
    }

    @Test
    @Rejects("SEC-5")
    void rulesApplyOneByOne() {
        PlantedBug.in(Users.class)
                .replace("rules.with(rule, context());", "rules.with(rule, context()); declare(name, rules);")
                .assertCaughtBy(UserTextProperties.class, "anInvalidRuleChangesNothing");
    }

    @Test
    @Rejects("SEC-6")
    void anySelectorLendsItsKeys() {
        PlantedBug.in(User.class).replace("selector.check(command.get(), request).isEmpty()", "true")
                .assertCaughtBy(PermissionProperties.class, "anUnnamedKeyIsCheckedAsIfItWereNamed");
    }

    @Test
    @Rejects("SEC-7")
    void aDisabledUserLogsIn() {
        PlantedBug.in(Security.class).replace("|| !user.orElseThrow().rules().enabled()", "")
                .assertCaughtBy(AuthenticationProperties.class, "onlyAnEnabledUserWithItsPasswordLogsIn");
    }

    @Test
    @Rejects("SEC-7")
    void nopassSurvivesANewPassword() {
        PlantedBug.in(Passwords.class).replace("Passwords(false, List.copyOf", "Passwords(any, List.copyOf")
                .assertCaughtBy(AuthenticationProperties.class, "onlyAnEnabledUserWithItsPasswordLogsIn");
    }

    @Test
    @Rejects("SEC-7")
    void aDisabledDefaultUserNeedsNoLogin() {
        PlantedBug.in(Security.class).replace("|| !users.defaultUser().rules().enabled()", "")
                .assertCaughtBy(AuthenticationProperties.class, "aNewOrResetClientIsTheDefaultUser");
    }

    @Test
    @Rejects("SEC-8")
    void aPatternIsMatchedLikeAChannel() {
        PlantedBug.in(Users.class).replace("remaining::allowPattern", "remaining::allow")
                .assertCaughtBy(RevocationProperties.class, "aSubscriberStaysOnlyWhileItsChannelIsAllowed");
    }

    @Test
    @Rejects("SEC-8")
    void aDeletedUsersClientBecomesTheDefaultUser() {
        PlantedBug.in(Users.class).replace("session.deauthenticate();", "")
                .assertCaughtBy(RevocationProperties.class, "aRemovedUserLosesItsClients");
    }

    @Test
    @Rejects("SEC-9")
    void differentDenialsAreMerged() {
        PlantedBug.in(AccessLog.class).replace("entry.refusal().equals(refusal) &&", "")
                .assertCaughtBy(AccessLogProperties.class, "everyDenialIsLoggedAndCounted");
    }
}
