import { splitAtIds } from '../lib/split-at-ids.ts';
import { FileName } from './file-name.tsx';

/** A run without spaces that is too long for a word. */
const FILE_NAME = /(\S{17,})/;

/** Renders text without line breaks inside ids such as `J-0059`, or inside the words of a file name. */
export function TextWithIds({ children }: Readonly<{ children: string }>) {
  return splitAtIds(children).map((part, n) =>
    n % 2 === 0 ? (
      part.split(FILE_NAME).map((run, m) => (m % 2 === 0 ? run : <FileName key={m} file={run} />))
    ) : (
      <span key={n} className="nowrap">
        {part}
      </span>
    ),
  );
}
