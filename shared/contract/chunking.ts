/**
 * Splits long messages into chunks of at most `MAX_MESSAGE_LENGTH`. The last chunk starts with `.` and the
 * others with `+`; JSON starts with neither. Chunks of different messages never interleave, but whole
 * messages may arrive between them.
 */
import { MAX_MESSAGE_LENGTH } from './limits.ts';

const MORE = '+';
const LAST = '.';
const CHUNK_LENGTH = MAX_MESSAGE_LENGTH - 1;
/**
 * A message this long always fits, whether the receiver counts bytes or UTF-16 code units (at most three bytes each).
 */
const MAX_UNCHUNKED_LENGTH = Math.floor(MAX_MESSAGE_LENGTH / 3);

/** Splits JSON into chunks. Short input is returned as a single message. */
export function splitIntoChunks(json: string): readonly string[] {
  if (json.length <= MAX_UNCHUNKED_LENGTH) return [json];
  // Escape to ASCII so that bytes equal characters and no character is split. In JSON, non-ASCII occurs only
  // in strings.
  const ascii = json.replace(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  const chunks: string[] = [];
  for (let offset = 0; offset < ascii.length; offset += CHUNK_LENGTH) {
    const end = offset + CHUNK_LENGTH;
    chunks.push((end < ascii.length ? MORE : LAST) + ascii.slice(offset, end));
  }
  return chunks;
}

/** Upper bound on the length of the JSON once escaped for chunking. */
export const chunkedLength = (json: string) =>
  json.length + 5 * (json.match(/[\u0080-\uffff]/g)?.length ?? 0);

/** The result of receiving one message: a complete text, nothing yet, or over the limit. */
export type ReassemblyResult = Readonly<
  { kind: 'whole'; text: string } | { kind: 'part' } | { kind: 'tooLong' }
>;

/** Creates the reassembler for one connection. It buffers at most `maxLength` characters. */
export function createReassembler(maxLength: number): (message: string) => ReassemblyResult {
  let chunks: string[] = [];
  let length = 0;
  let reported = false;
  return (message) => {
    const mark = message[0];
    if (mark !== MORE && mark !== LAST) return { kind: 'whole', text: message };
    // Count empty chunks too, or their number would be unbounded.
    length += Math.max(1, message.length - 1);
    const isTooLong = length > maxLength;
    if (isTooLong) chunks = [];
    else chunks.push(message.slice(1));
    if (mark === MORE) {
      // Report once, then drop the remaining chunks.
      const shouldReport = isTooLong && !reported;
      reported = isTooLong;
      return { kind: shouldReport ? 'tooLong' : 'part' };
    }
    const text = chunks.join('');
    const wasReported = reported;
    chunks = [];
    length = 0;
    reported = false;
    if (!isTooLong) return { kind: 'whole', text };
    return { kind: wasReported ? 'part' : 'tooLong' };
  };
}
