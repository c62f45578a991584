/** A part up to this length fits on any line. */
const SHORT = 16;

/**
 * Splits a file name at line-break opportunities. Only a long part is split before a dot or between joined words, to
 * avoid leaving the extension alone on a line.
 */
export function splitFileName(file: string): readonly string[] {
  return file
    .split(/(?<=[_\-/\\\s])/)
    .flatMap((part) =>
      part.length <= SHORT ? part : part.split(/(?<=[+,])|(?=\.(?:\D|3mf))|(?<=\p{Ll})(?=\p{Lu})/u),
    );
}
