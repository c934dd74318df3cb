package readis.site.recording;

import static readis.site.recording.Bytecode.isIn;

import com.sun.jdi.Location;
import com.sun.jdi.Method;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.ExceptionEvent;
import com.sun.jdi.event.MethodExitEvent;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.EventRequestManager;
import com.sun.jdi.request.ExceptionRequest;
import com.sun.jdi.request.MethodExitRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import readis.site.recording.Invocation.Call;
import readis.site.recording.Recording.Step;
import readis.site.recording.Statements.Statement;

/// Follows an example's thread with a breakpoint on each line of the moments and of the path's methods, and
/// where these read variables.
///
/// Events are slow, so they are on only while needed: the path's breakpoints during a moment, and the returns of methods
/// while a method of the path runs.
final class Tracer {

    /// These end the recording of an endless loop, on the path or below it.
    private static final int MOST_STEPS = 1500;
    private static final int MOST_EVENTS_PER_STEP = 20_000;
    private static final Pattern RETURNS_A_CONSTANT =
            Pattern.compile("return (true|false|null|-?\\d+|Optional\\.empty\\(\\)|(\\w+\\.)+[A-Z_]+);");
    private static final List<String> LIBRARIES = List.of("java.*", "jdk.*", "sun.*", "org.*");
    /// Suspending the whole JVM is slower: each time, it pins all objects and classes known to the debugger.
    /// Other threads keep running, so they must not change the values that are shown.
    private static final int SUSPEND_POLICY = EventRequest.SUSPEND_EVENT_THREAD;

    private final Example example;
    private final Bytecode bytecode;
    private final ThreadReference thread;
    private final EventRequestManager requests;
    private final List<EventRequest> pathBreakpoints = new ArrayList<>();
    private final Set<Location> lineStarts = new HashSet<>();
    private final Map<Location, Set<String>> reads = new HashMap<>();
    private final List<EventRequest> exits;
    private final Inspector inspector;
    private final Deque<Invocation> stack = new ArrayDeque<>();
    private final List<Step> steps = new ArrayList<>();
    private Optional<Lines> statementOfTest = Optional.empty();
    private String lastException = "";
    private boolean isInMoment;
    private int moment;
    private int eventsInStep;

    /// @param thread the main thread of a JVM that is suspended at its start
    Tracer(Example example, Bytecode bytecode, ThreadReference thread) {
        this.example = example;
        this.bytecode = bytecode;
        this.thread = thread;
        requests = thread.virtualMachine().eventRequestManager();
        MethodExitRequest returns = requests.createMethodExitRequest();
        returns.addThreadFilter(thread);
        LIBRARIES.forEach(returns::addClassExclusionFilter);
        ExceptionRequest exceptions = requests.createExceptionRequest(null, true, true);
        exceptions.addThreadFilter(thread);
        exits = List.of(returns, exceptions);
        exits.forEach(request -> request.setSuspendPolicy(SUSPEND_POLICY));
        inspector = new Inspector(thread, exits);
        for (String name : bytecode.sources().keySet()) {
            awaitClasses(name);
            awaitClasses(name + "$*");
        }
    }

    private void awaitClasses(String pattern) {
        ClassPrepareRequest request = requests.createClassPrepareRequest();
        request.addClassFilter(pattern);
        request.setSuspendPolicy(SUSPEND_POLICY);
        request.enable();
    }

    /// Runs the example until its JVM exits. At a limit it runs on without the debugger, to its end or to [EndlessLoop]'s.
    Recording run() throws InterruptedException {
        try {
            thread.virtualMachine().resume();
            while (steps.size() < MOST_STEPS && eventsInStep++ < MOST_EVENTS_PER_STEP) {
                EventSet events = thread.virtualMachine().eventQueue().remove();
                events.forEach(event -> {
                    switch (event) {
                        case ClassPrepareEvent loaded -> setBreakpoints(loaded.referenceType());
                        case BreakpointEvent hit when pathBreakpoints.contains(hit.request()) -> onPath(hit.location());
                        case BreakpointEvent hit -> onTest(hit.location());
                        case MethodExitEvent exit -> onReturn(exit);
                        case ExceptionEvent thrown -> onException(thrown);
                        default -> { }
                    }
                });
                events.resume();
            }
            thread.virtualMachine().dispose();
            return new Recording(steps, Optional.of("Only the first %s steps were recorded.".formatted(steps.size())));
        } catch (VMDisconnectedException exited) {
            return new Recording(steps, Optional.empty());
        }
    }

    private void setBreakpoints(ReferenceType type) {
        Set<Location> stops = new HashSet<>();
        for (Location location : Bytecode.linesOf(type)) {
            if (example.moments().stream().anyMatch(lines -> isIn(lines, location)) && !location.method().isSynthetic()) {
                breakpoint(location).enable();
            } else if (example.methods().stream().anyMatch(lines -> isIn(lines, location))) {
                stops.add(location);
                bytecode.restOfLine(location).ifPresent(stops::add);
            }
        }
        lineStarts.addAll(stops);
        for (Method method : stops.stream().map(Location::method).distinct().toList()) {
            Map<Location, Set<String>> ofMethod = bytecode.reads(method);
            reads.putAll(ofMethod);
            stops.addAll(ofMethod.keySet());
        }
        stops.forEach(this::addPathBreakpoint);
    }

    private void addPathBreakpoint(Location location) {
        pathBreakpoints.add(breakpoint(location));
        pathBreakpoints.getLast().setEnabled(isInMoment);
    }

    private BreakpointRequest breakpoint(Location location) {
        BreakpointRequest request = requests.createBreakpointRequest(location);
        request.addThreadFilter(thread);
        request.setSuspendPolicy(SUSPEND_POLICY);
        return request;
    }

    /// A moment ends at its closing brace. Its own statements are steps without values.
    private void onTest(Location location) {
        Lines method = example.moments().stream().filter(lines -> isIn(lines, location)).findFirst().orElseThrow();
        moment = example.moments().indexOf(method);
        isInMoment = location.lineNumber() < method.last();
        pathBreakpoints.forEach(request -> request.setEnabled(isInMoment));
        Optional<Lines> statement = bytecode.source(location).at(location.lineNumber()).map(Statement::lines);
        if (!statement.equals(statementOfTest)) {
            statement.ifPresent(lines -> steps.add(new Step(moment, lines, false, "", List.of())));
        }
        statementOfTest = statement;
    }

    private void onPath(Location location) {
        if (lineStarts.contains(location)) {
            onLine(location);
        }
        if (!stack.isEmpty()) {
            stack.peek().addReads(reads.getOrDefault(location, Set.of()));
        }
    }

    private void onLine(Location location) {
        int depth = inspector.frames().size();
        // In a recursion, only the handler's line shows which of the method's calls has caught an exception.
        if (!stack.isEmpty() && stack.peek().depth() > depth) {
            unwindTo(depth);
        }
        if (stack.isEmpty() || stack.peek().depth() < depth) {
            enter(location, depth);
        }
        Optional<Statement> statement = bytecode.source(location).at(location.lineNumber());
        if (bytecode.endsBlock(location)) {
            stack.element().endStatement();
        } else if (statement.isPresent() && stack.element().moveTo(statement.get(), location.codeIndex())) {
            addStep(statement.get());
        }
    }

    private void enter(Location location, int depth) {
        boolean isLambda = location.method().isSynthetic();
        Lines method = example.methods().stream().filter(lines -> isIn(lines, location)).findFirst().orElseThrow();
        String node = stack.isEmpty() ? inspector.node() : stack.peek().call().node();
        Call call = stack.stream().map(Invocation::call).filter(outer -> isLambda && outer.method().equals(method))
                .findFirst().orElseGet(() -> new Call(steps.size(), method, node, new HashMap<>()));
        stack.push(new Invocation(inspector, depth, isLambda, call));
        exits.forEach(EventRequest::enable);
        if (!isLambda) {
            bytecode.source(location).headerAbove(location.lineNumber()).ifPresent(header -> {
                stack.element().moveTo(header, -1);
                addStep(header);
            });
        }
    }

    private void addStep(Statement statement) {
        Invocation running = stack.element();
        eventsInStep = 0;
        steps.add(new Step(moment, statement.lines(), statement.isMethodHeader(), running.call().node(),
                running.begin(statement), running.call().id(), stack.size()));
    }

    private void onReturn(MethodExitEvent exit) {
        String method = exit.method().name();
        if (stack.isEmpty() || !stack.peek().calls(method) && !bytecode.hasSource(exit.location())) {
            return;
        }
        int depth = inspector.frames().size();
        if (stack.peek().depth() == depth) {
            String line = bytecode.source(exit.location()).strippedLine(exit.location().lineNumber());
            leave().endByReturn(inspector.text(exit.returnValue()).filter(_ -> !RETURNS_A_CONSTANT.matcher(line).matches()));
        }
        if (!stack.isEmpty() && stack.peek().depth() == depth - 1 && stack.peek().calls(method)) {
            stack.peek().addResult(method, exit.returnValue());
        }
    }

    /// A method that an exception ends reports no return.
    private void onException(ExceptionEvent thrown) {
        Location handler = thrown.catchLocation();
        long depthOfHandler = inspector.frames().stream().map(StackFrame::location)
                .dropWhile(frame -> handler == null || !frame.method().equals(handler.method())).count();
        lastException = thrown.exception().referenceType().name().replaceFirst(".*[.$]", "");
        unwindTo(depthOfHandler);
    }

    private void unwindTo(long depth) {
        while (!stack.isEmpty() && stack.peek().depth() > depth) {
            leave().endByException(lastException);
        }
        if (!stack.isEmpty() && stack.peek().depth() == depth) {
            stack.peek().endByException(lastException);
        }
    }

    private Invocation leave() {
        exits.forEach(request -> request.setEnabled(stack.size() > 1));
        return stack.pop();
    }
}
