import { splitAtIds } from '../lib/split-at-ids.ts';

/** Renders text without line breaks inside ids such as `J-0059`. */
export function TextWithIds({ children }: Readonly<{ children: string }>) {
  return splitAtIds(children).map((part, n) =>
    n % 2 === 0 ? (
      part
    ) : (
      <span key={n} className="nowrap">
        {part}
      </span>
    ),
  );
}
