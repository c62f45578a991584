/** The end of a slicer's file name has the print time. */
const TAIL = 7;
/** Shorter names fit wherever one is shown. */
const SHORT = 24;

/** A file name on one line. A long one loses its extension and, if need be, its middle. Its title has all of it. */
export function MiddleCut({ text }: Readonly<{ text: string }>) {
  const [, stem = '', extension, plate = ''] =
    /^(.*?)((?:\.(?:b?gcode|3mf|ufp))*)( #\d{1,3})?$/is.exec(text) ?? [];
  const letters = Array.from(stem);
  const cut = plate.length - TAIL;
  return (
    <bdi className="middle-cut" title={text}>
      {text.length <= SHORT ? (
        text
      ) : (
        <>
          <span className="middle-cut-head">{letters.slice(0, cut).join('')}</span>
          {letters.slice(cut).join('')}
          <span className="middle-cut-extension">{extension}</span>
          {plate}
        </>
      )}
    </bdi>
  );
}
