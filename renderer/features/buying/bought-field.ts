/** The name of the field for a bought part's quantity. A form takes dots and brackets in a name for a path. */
export const boughtField = (id: string) =>
  `bought-${id.replace(/\W/g, (character) => `_${character.charCodeAt(0)}`)}`;
