package readis.expiration;

import readis.kit.Task;

/// Laws EXP-1 and EXP-7 on your database: no command sees an expired key, and no key expires early.
@Task(value = 6, only = {"noCommandSeesTheDead", "aKeyLivesInTheMillisecondOfItsDeadline"})
class InvisibleProperties extends DeathProperties {
}
