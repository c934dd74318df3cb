/// Automatic failover. Sentinels monitor a master, agree that it is down, and elect a leader that promotes a replica.
/// Start with [SentinelNode][readis.sentinel.SentinelNode]; the module's README has the reading order and the laws.
///
/// The protocol consists of ordinary commands: PING, INFO, PUBLISH of a [hello][readis.sentinel.HelloMessage], a
/// [transaction][readis.sentinel.RoleChanges] that changes a server's role, and one request between sentinels:
///
///     SENTINEL is-master-down-by-addr IP PORT CURRENT-EPOCH CANDIDATE      CANDIDATE is * unless a vote is requested
///     1) 1 if the master is subjectively down, otherwise 0
///     2) the candidate of the receiver's latest vote, or *
///     3) the epoch of that vote
///
/// All classes are owned by the command thread. Times are Unix milliseconds, and durations are milliseconds.
package readis.sentinel;
