/**
 * Splits a file name at line-break opportunities. It breaks before the extension only as a last resort, to
 * avoid leaving that alone on a line.
 */
export function splitFileName(file: string): readonly string[] {
  const parts = file.split(/(?<=[_\-/\\\s])/);
  return parts.length > 1 ? parts : file.split(/(?=\.[a-z0-9]+$)/i);
}
