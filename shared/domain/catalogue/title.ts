/** A listing's title without the variant and the search terms: `Wall hook` for `Wall hook, Coat hook | Gift`. */
export const titleOf = (name: string): string => name.split(/, | [|–—-] /, 1)[0] || name;
