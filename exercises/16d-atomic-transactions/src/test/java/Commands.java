import module java.base;

/// The command table.
class Commands {
    interface Gate {
        /// Throws a `CommandException` to refuse the request.
        void check(Client client, Command command, List<String> words);
    }

    private final Map<String, Command> table = new HashMap<>();
    private final List<Gate> gates = new ArrayList<>();

    void add(String syntax, Command.Handler handler, Command.Flag... flags) {
        Command command = new Command(List.of(syntax.split(" ")), handler, List.of(flags));
        for (String word : command.unknownArguments()) {
            IO.println("Warning: " + command.name() + " is not routed by " + word + ". Call it key, or add it to NOT_KEYS.");
        }
        table.put(command.name(), command);
    }

    /// Finds the row for a request, and checks the number of its words.
    Command find(List<String> words) {
        Command command = table.get(words.getFirst().toUpperCase(Locale.ROOT));
        if (command == null) {
            throw new CommandException("ERR unknown command");
        }
        if (!command.accepts(words.size())) {
            throw new CommandException("ERR wrong number of arguments for " + command.name());
        }
        return command;
    }

    String execute(Client client, List<String> words) {
        try {
            return admit(client, words).handler().run(client, words);
        } catch (CommandException mistake) {
            return Resp.error(mistake.getMessage());
        }
    }

    void addGate(Gate gate) {
        gates.add(gate);
    }

    /// Finds the row for a request, and takes the request through the gates.
    Command admit(Client client, List<String> words) {
        Command command = find(words);
        gates.forEach(gate -> gate.check(client, command, words));
        return command;
    }

    /// Gives an existing command another handler for some clients.
    void override(String name, Predicate<Client> applies, Command.Handler special) {
        Command row = table.get(name);
        Command.Handler handler = (client, words) -> (applies.test(client) ? special : row.handler()).run(client, words);
        table.put(name, new Command(row.syntax(), handler, row.flags()));
    }
}
