import { splitName } from '../lib/split-name.ts';

/** Names up to this length fit wherever a name is shown. */
const SHORT = 24;

/** A file name on one line. A long one loses its extension and, if need be, its middle. Its title has all of it. */
export function MiddleCut({ text }: Readonly<{ text: string }>) {
  const { head, tail, extension, plate } = splitName(text);
  return (
    <bdi className="middle-cut" title={text}>
      {text.length <= SHORT ? (
        text
      ) : (
        <>
          <span className="middle-cut-head">{head}</span>
          {tail}
          <span className="middle-cut-extension">{extension}</span>
          {plate}
        </>
      )}
    </bdi>
  );
}
