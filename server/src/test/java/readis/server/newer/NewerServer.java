package readis.server.newer;

import readis.build.RedisPrograms;
import readis.server.Oracle;

/// The successors of Redis 7.2, as black-box oracles.
enum NewerServer {
    REDIS_8_6("redis-server", "Redis server v=8.6."),
    REDIS_8_8("redis-server", "Redis server v=8.8."),
    VALKEY_9_1("valkey-server", "Valkey server v=9.1.");

    private final String program;
    private final String banner;

    NewerServer(String program, String banner) {
        this.program = program;
        this.banner = banner;
    }

    Oracle start(String... directives) {
        return Oracle.startProgram(RedisPrograms.newer(program, banner), directives);
    }
}
