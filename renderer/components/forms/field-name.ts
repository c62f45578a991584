/** Escapes the characters that react-hook-form would read as a path. */
export const asFieldName = (text: string): string =>
  text.replace(/[.[\]"'|]/g, (character) => `_${character.charCodeAt(0)}`);
