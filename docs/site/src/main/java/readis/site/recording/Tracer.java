package readis.site.recording;

import com.sun.jdi.AbsentInformationException;
import com.sun.jdi.Location;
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
import java.lang.classfile.Opcode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import readis.site.recording.Recording.Step;
import readis.site.recording.Statements.Statement;

/// Follows an example's thread with a breakpoint on each line of the moments and of the path's methods.
///
/// Events are slow, so they are on only while needed: the path's breakpoints during a moment, and the returns of methods
/// while a method of the path runs.
final class Tracer {

    /// These end the recording of an endless loop, on the path or below it.
    private static final int MOST_STEPS = 1500;
    private static final int MOST_EVENTS_PER_STEP = 20_000;
    private static final List<String> LIBRARIES = List.of("java.*", "jdk.*", "sun.*", "org.*");
    /// Suspending the whole JVM is slower: each time, it pins all objects and classes known to the debugger.
    /// Other threads keep running, so they must not change the values that are shown.
    private static final int SUSPEND_POLICY = EventRequest.SUSPEND_EVENT_THREAD;

    private final Example example;
    private final Map<String, Statements> sources;
    private final ThreadReference thread;
    private final EventRequestManager requests;
    private final List<EventRequest> pathBreakpoints = new ArrayList<>();
    private final List<EventRequest> exits;
    private final Inspector inspector;
    private final Deque<Invocation> stack = new ArrayDeque<>();
    private final List<Step> steps = new ArrayList<>();
    private Optional<Lines> statementOfTest = Optional.empty();
    private String lastException = "";
    private boolean isInMoment;
    private int moment;
    private int eventsInStep;

    /// @param sources of the test and the path, by the name of their class
    /// @param thread the main thread of a JVM that is suspended at its start
    Tracer(Example example, Map<String, Statements> sources, ThreadReference thread) {
        this.example = example;
        this.sources = sources;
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
        for (String name : sources.keySet()) {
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
        for (Location location : linesOf(type)) {
            if (example.moments().stream().anyMatch(lines -> isIn(lines, location)) && !location.method().isSynthetic()) {
                breakpoint(location).enable();
            } else if (example.methods().stream().anyMatch(lines -> isIn(lines, location))) {
                addPathBreakpoint(location);
                restOfLine(location).ifPresent(this::addPathBreakpoint);
            }
        }
    }

    private void addPathBreakpoint(Location location) {
        pathBreakpoints.add(breakpoint(location));
        pathBreakpoints.getLast().setEnabled(isInMoment);
    }

    /// Where a line's own statement begins, if the line begins with the [end of a block][#endsBlock].
    private Optional<Location> restOfLine(Location start) {
        if (!endsBlock(start) || text(start).equals("}")) {
            return Optional.empty();
        }
        Opcode first = beginsWith(start, Opcode.GOTO) ? Opcode.GOTO : Opcode.IINC;
        return Optional.ofNullable(start.method().locationOfCodeIndex(start.codeIndex() + first.sizeIfFixed()))
                .filter(rest -> rest.lineNumber() == start.lineNumber() && !linesOf(start.declaringType()).contains(rest));
    }

    /// javac's own classes, such as the table of a `switch`, have lines but are not in the source.
    private static List<Location> linesOf(ReferenceType type) {
        try {
            return type.allLineLocations().stream().filter(line -> !line.method().isStaticInitializer()).toList();
        } catch (AbsentInformationException generated) {
            return List.of();
        }
    }

    private BreakpointRequest breakpoint(Location location) {
        BreakpointRequest request = requests.createBreakpointRequest(location);
        request.addThreadFilter(thread);
        request.setSuspendPolicy(SUSPEND_POLICY);
        return request;
    }

    private static String outerClass(Location location) {
        return location.declaringType().name().replaceFirst("\\$.*", "");
    }

    private static boolean isIn(Lines lines, Location location) {
        return lines.contains(location.lineNumber()) && lines.className().equals(outerClass(location));
    }

    private Statements source(Location location) {
        return sources.get(outerClass(location));
    }

    /// The jump at the end of a block has the line of its brace. In `} else if (...) {`, that condition does not run.
    /// The increment of a `for` counts as the end of its block too, so that its header shows the value that it compares.
    private boolean endsBlock(Location location) {
        String line = text(location);
        return line.equals("}") || line.startsWith("}") && beginsWith(location, Opcode.GOTO)
                || line.startsWith("for (") && beginsWith(location, Opcode.IINC);
    }

    private String text(Location location) {
        return source(location).strippedLine(location.lineNumber());
    }

    private static boolean beginsWith(Location location, Opcode opcode) {
        return Byte.toUnsignedInt(location.method().bytecodes()[(int) location.codeIndex()]) == opcode.bytecode();
    }

    /// A moment ends at its closing brace. Its own statements are steps without values.
    private void onTest(Location location) {
        Lines method = example.moments().stream().filter(lines -> isIn(lines, location)).findFirst().orElseThrow();
        moment = example.moments().indexOf(method);
        isInMoment = location.lineNumber() < method.last();
        pathBreakpoints.forEach(request -> request.setEnabled(isInMoment));
        Optional<Lines> statement = source(location).at(location.lineNumber()).map(Statement::lines);
        if (!statement.equals(statementOfTest)) {
            statement.ifPresent(lines -> steps.add(new Step(moment, lines, false, "", List.of())));
        }
        statementOfTest = statement;
    }

    private void onPath(Location location) {
        int depth = inspector.frames().size();
        // In a recursion, only the handler's line shows which of the method's calls has caught an exception.
        if (!stack.isEmpty() && stack.peek().depth() > depth) {
            unwindTo(depth);
        }
        if (stack.isEmpty() || stack.peek().depth() < depth) {
            enter(location, depth);
        }
        Optional<Statement> statement = source(location).at(location.lineNumber());
        if (endsBlock(location)) {
            stack.element().endStatement();
        } else if (statement.isPresent() && stack.element().moveTo(statement.get(), location.codeIndex())) {
            addStep(statement.get());
        }
    }

    private void enter(Location location, int depth) {
        boolean isLambda = location.method().isSynthetic();
        stack.push(new Invocation(inspector, depth, isLambda, stack.isEmpty() ? inspector.node() : stack.peek().node()));
        exits.forEach(EventRequest::enable);
        if (!isLambda) {
            source(location).headerAbove(location.lineNumber()).ifPresent(header -> {
                stack.element().moveTo(header, -1);
                addStep(header);
            });
        }
    }

    private void addStep(Statement statement) {
        Invocation running = stack.element();
        eventsInStep = 0;
        steps.add(new Step(moment, statement.lines(), statement.isMethodHeader(), running.node(), running.begin(statement)));
    }

    private void onReturn(MethodExitEvent exit) {
        String method = exit.method().name();
        if (stack.isEmpty() || !stack.peek().calls(method) && !sources.containsKey(outerClass(exit.location()))) {
            return;
        }
        int depth = inspector.frames().size();
        if (stack.peek().depth() == depth) {
            leave().endByReturn(inspector.text(exit.returnValue()));
        }
        if (!stack.isEmpty() && stack.peek().depth() == depth - 1 && stack.peek().calls(method)) {
            stack.peek().addResult(method, inspector.text(exit.returnValue()));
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
