/** The end of a slicer's file name has the print time. */
const TAIL = 7;

/** Splits a file name where it may be cut. The tail begins with a whole word if there is one. */
export function splitName(text: string) {
  const [, stem = '', extension = '', plate = ''] =
    /^(.*?)((?:\.(?:b?gcode|3mf|ufp))*)( #\d{1,3})?$/is.exec(text) ?? [];
  const end = Array.from(stem)
    .slice(plate.length - TAIL)
    .join('');
  const tail = /[_-].+/.exec(end)?.[0] ?? end;
  return { head: stem.slice(0, stem.length - tail.length), tail, extension, plate };
}
