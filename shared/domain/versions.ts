/**
 * The newest version of the command rules that this program implements.
 *
 * Every node must get the same result from the same log. Released versions are frozen. A change to what a command
 * does therefore needs a new version (at most one per release), selected by `Meta.version`. A cluster moves
 * to it once its members support it, and a node stops before an entry that it cannot read.
 *
 * A version is open, and changed in place, until a release freezes it. See docs/development/extending.md.
 */
export const RULES_VERSION = 1;
