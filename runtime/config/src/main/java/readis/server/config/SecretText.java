package readis.server.config;

import java.util.regex.Pattern;

/// Removes passwords from the text that an error quotes, since startup errors end up in logs and bug reports.
///
/// The text could not be parsed or applied, so this matches loosely: a misspelled `requirpass` still hides its value.
/// Redis prints the line as it is.
final class SecretText {

    /// A word that announces a secret, and the rest of the line. `user` is followed by a name and then by ACL rules, any of
    /// which may be a mistyped password. `-a` is redis-cli's option.
    private static final Pattern ANNOUNCED = Pattern.compile("""
            (?isx) (?<![^\\s"'{,\\[]) (
                (?!tls-auth-clients) [\\w.-]* (?:pass|auth|token|secret) [\\w.-]*+ ["']?+ :?+
              | -a ["']?+ (?=\\s)
              | user ["']?+ [:\\s] [\\s\\[]*+ \\S++
            ) .+""");
    private static final Pattern URI_CREDENTIALS = Pattern.compile("(?i)(rediss?:/++).*@");

    private SecretText() {
    }

    /// A line of configuration, up to the first word that announces a secret.
    static String redactLine(String text) {
        return ANNOUNCED.matcher(redactUris(text)).replaceFirst("$1 (redacted)");
    }

    static String redactUris(String text) {
        return URI_CREDENTIALS.matcher(text).replaceAll("$1(redacted)@");
    }
}
