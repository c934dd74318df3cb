package readis.security;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import readis.protocol.Bytes;

/// A user's passwords, stored as SHA-256 hashes of 64 hexadecimal digits.
///
/// @param any whether every password is accepted: `nopass`
record Passwords(boolean any, List<String> hashes) {

    static final Passwords NONE = new Passwords(false, List.of());
    static final Passwords ANY = new Passwords(true, List.of());
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    static String hash(Bytes password) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password.lend()));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Returns a copy with that hash added, which ends `nopass`.
    Passwords with(String hash) {
        List<String> result = new ArrayList<>(hashes);
        if (!result.contains(checked(hash))) {
            result.add(hash);
        }
        return new Passwords(false, List.copyOf(result));
    }

    /// Returns a copy with that hash removed.
    Passwords without(String hash) {
        List<String> result = new ArrayList<>(hashes);
        if (!result.remove(checked(hash))) {
            throw new InvalidRuleException("The password you are trying to remove from the user does not exist");
        }
        return new Passwords(any, List.copyOf(result));
    }

    private static String checked(String hash) {
        if (!HASH.matcher(hash).matches()) {
            throw new InvalidRuleException("The password hash must be exactly 64 characters and contain only lowercase "
                    + "hexadecimal characters");
        }
        return hash;
    }

    /// Whether `password` is accepted. Every hash is compared in constant time, to prevent a timing attack.
    boolean accept(Bytes password) {
        byte[] given = hash(password).getBytes(StandardCharsets.US_ASCII);
        boolean right = any;
        for (String hash : hashes) {
            right |= MessageDigest.isEqual(given, hash.getBytes(StandardCharsets.US_ASCII));
        }
        return right;
    }
}
