package readis.security;

import java.util.Map;
import readis.protocol.command.CommandTable;
import readis.protocol.command.UserRule;

/// The server state that is needed to interpret a rule.
///
/// @param table the commands that rules can name
/// @param allChannels whether a new user or selector may use every channel: `acl-pubsub-default`
/// @param moduleRules those that modules have added, by name
record RuleContext(CommandTable table, boolean allChannels, Map<String, UserRule> moduleRules) {
}
