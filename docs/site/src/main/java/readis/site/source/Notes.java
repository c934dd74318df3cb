package readis.site.source;

import static readis.site.Frame.escaped;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the book says about each member: its counterpart in Redis, and the sections that quote it.
final class Notes {

    /// @param address of a page of the site
    private record Section(Path address, String anchor, String title) {
    }

    private final Map<Member, Set<Counterpart>> counterparts = new HashMap<>();
    private final Map<Member, Set<Section>> quotations = new HashMap<>();

    void addCounterpart(Counterpart counterpart) {
        counterpart.members().stream().flatMap(List::stream)
                .forEach(member -> counterparts.computeIfAbsent(member, _ -> new LinkedHashSet<>()).add(counterpart));
    }

    void addQuotation(Member member, Path address, String anchor, String title) {
        quotations.computeIfAbsent(member, _ -> new LinkedHashSet<>()).add(new Section(address, anchor, title));
    }

    /// A sentence in HTML that names Redis's functions for these members, and none that may belong to another member.
    Optional<String> inRedis(List<Member> members) {
        return sentence(members.stream().flatMap(this::counterpartsOf).filter(row -> row.isCoveredBy(members))
                .map(Counterpart::inRedis));
    }

    private Stream<Counterpart> counterpartsOf(Member member) {
        return counterparts.getOrDefault(member, Set.of()).stream();
    }

    private static Optional<String> sentence(Stream<String> functions) {
        return functions.distinct().reduce((earlier, later) -> earlier + "; " + later)
                .map(all -> "In Redis: " + escaped(all) + ".");
    }

    /// Puts a member's note above its comment, if it has a note.
    void addTo(CodeListing listing, Member member, Hrefs hrefs) {
        List<String> sentences = new ArrayList<>();
        sentence(counterpartsOf(member).map(Counterpart::inFull)).ifPresent(sentences::add);
        if (quotations.containsKey(member)) {
            sentences.add(quotations.get(member).stream()
                    .map(section -> Hrefs.link(hrefs.to(section.address()) + "#" + section.anchor(), section.title()))
                    .collect(Collectors.joining("; ", "Quoted in ", ".")));
        }
        if (!sentences.isEmpty()) {
            listing.note(member.firstLine(), "<b>%s</b> %s".formatted(member.simpleName(), String.join(" ", sentences)));
        }
    }
}
