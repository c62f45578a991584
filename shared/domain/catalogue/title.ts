/**
 * A listing's title without the variant and the search terms: `Wall hook, Coat hook | Gift` becomes `Wall
 * hook`.
 */
export const titleOf = (name: string): string => name.split(/, | [|–—-] /, 1)[0] || name;
