/// Score cards and their file formats, and what both graders need to read a submission.
///
/// The other packages build on this one. `sandbox` and `platform` use only this package, and `run` also uses `platform`.
/// `ArchitectureTest` checks that order.
package readis.report;
