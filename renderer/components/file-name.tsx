import { Fragment } from 'react';
import { splitFileName } from '../lib/split-file-name.ts';

/** A bidi-isolated file name that wraps between its segments. */
export function FileName({ file }: Readonly<{ file: string }>) {
  return (
    <bdi>
      {splitFileName(file).map((part, n) => (
        <Fragment key={n}>
          {part}
          <wbr />
        </Fragment>
      ))}
    </bdi>
  );
}
