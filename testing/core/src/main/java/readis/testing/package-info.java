/// Redis for the tests of any Java project: one dependency, no container, no binary, and a clock that the test controls.
package readis.testing;
