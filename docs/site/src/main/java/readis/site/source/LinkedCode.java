package readis.site.source;

import java.util.List;
import java.util.Map;
import readis.site.Terms;

/// Puts the links and notes of a file into its listings.
///
/// @param tooltipCache a path has many excerpts of one file, and finding its terms is slow
record LinkedCode(SourceIndex index, Laws laws, Notes notes, Terms terms, Map<SourceFile, Tooltips> tooltipCache) {

    /// The whole file, where each declared name leads to its uses.
    String whole(SourceFile file, Hrefs hrefs) {
        Tooltips tooltips = new Tooltips(file, terms);
        CodeListing listing = listing(file, tooltips, hrefs);
        for (Member member : index.members(file)) {
            listing.declare(member, UsesPage.exists(file, index) ? hrefs.toUses(member) : hrefs.to(member));
            notes.addTo(listing, member, hrefs);
        }
        return tooltips.list() + listing.whole();
    }

    /// A listing without notes, where each declared name leads to its place in the file.
    CodeListing forExcerpt(SourceFile file, Hrefs hrefs) {
        CodeListing listing = listing(file, tooltipsOf(file), hrefs);
        for (Member member : index.members(file)) {
            listing.link(member.nameStart(), member.nameStart() + member.simpleName().length(), hrefs.inItsFile(member));
        }
        return listing;
    }

    /// The list of the nonstandard names in these members of a file.
    String termsIn(SourceFile file, List<Member> members) {
        return tooltipsOf(file).list(offset -> members.stream()
                .anyMatch(member -> file.startOf(member.firstLine()) <= offset && offset < member.end()));
    }

    private Tooltips tooltipsOf(SourceFile file) {
        return tooltipCache.computeIfAbsent(file, _ -> new Tooltips(file, terms));
    }

    private CodeListing listing(SourceFile file, Tooltips tooltips, Hrefs hrefs) {
        CodeListing listing = new CodeListing(file, tooltips);
        index.references(file).forEach(name -> listing.link(name.start(), name.end(), hrefs.to(name.target())));
        laws.linkIn(file, listing, hrefs);
        return listing;
    }
}
