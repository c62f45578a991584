/** The progress of an upload or download. */
import { escapeText, formatSize } from './format.ts';

export type Progress = Readonly<{ advance: (bytes: number) => void; end: () => void }>;
export type ProgressStream = Readonly<{ write: (text: string) => unknown; isTTY?: boolean }>;

/** Returns to the start of the line and erases it. */
const CLEAR_LINE = '\r\x1b[K';
/** Keeps the line within 80 columns, because a wrapped line cannot be erased. */
const MAX_LABEL_LENGTH = 56;
const MIN_LOGGED_BYTES = 10_000_000;

/** A terminal gets one line that is updated and finally erased. A log gets a line per quarter, for large files only. */
export function startProgress(stream: ProgressStream, label: string, totalBytes: number): Progress {
  const isTerminal = stream.isTTY === true;
  const step = isTerminal ? 1 : 25;
  let doneBytes = 0;
  let shown = 0;
  return {
    advance(bytes) {
      doneBytes += bytes;
      const percent = Math.floor((100 * doneBytes) / totalBytes / step) * step;
      if (percent === shown) return;
      shown = percent;
      const line = `${escapeText(label.slice(0, MAX_LABEL_LENGTH))}: ${percent}% of ${formatSize(totalBytes)}`;
      if (isTerminal) stream.write(CLEAR_LINE + line);
      else if (totalBytes >= MIN_LOGGED_BYTES) stream.write(`${line}\n`);
    },
    end() {
      if (isTerminal) stream.write(CLEAR_LINE);
    },
  };
}
