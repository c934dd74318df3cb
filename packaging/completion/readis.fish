# Completion for fish: the commands of readis, then file names.
complete -c readis -n __fish_use_subcommand -f
complete -c readis -n __fish_use_subcommand -a server -d 'start a server in the foreground'
complete -c readis -n __fish_use_subcommand -a sentinel -d 'monitor masters and fail over to replicas'
complete -c readis -n __fish_use_subcommand -a failover-demo -d 'kill a master and watch the failover'
complete -c readis -n __fish_use_subcommand -a cluster -d 'start a local cluster'
complete -c readis -n __fish_use_subcommand -a cli -d 'open the REPL, or run one command'
complete -c readis -n __fish_use_subcommand -a bench -d 'benchmark against the redis-server on the PATH'
complete -c readis -n __fish_use_subcommand -a rdb -d 'inspect an RDB file'
complete -c readis -n __fish_use_subcommand -a aof -d 'inspect an AOF file'
complete -c readis -n __fish_use_subcommand -a check -d 'check a Redis server of your own, stage by stage'
complete -c readis -n __fish_use_subcommand -a help -d 'list the commands'
