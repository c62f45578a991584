/** Leaves out the variant, and the search terms that a listing's title goes on with: `Wall hook, Coat hook | Gift`. */
export const titleOf = (name: string): string => name.split(/, | [|–—-] /, 1)[0] || name;
