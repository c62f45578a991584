/**
 * Splits long messages into chunks of at most `MAX_MESSAGE_LENGTH`. The last chunk starts with `.` and the
 * others with `+`; JSON starts with neither. Chunks of different messages never interleave, but whole
 * messages may arrive between them.
 */
import { MAX_TEXT_LENGTH } from './limits.ts';

const MORE = '+';
const LAST = '.';
const PART = MAX_TEXT_LENGTH - 1;
/**
 * Always fits, whether the receiver counts bytes or UTF-16 code units: a code unit is at most three bytes.
 */
const SHORT = Math.floor(MAX_TEXT_LENGTH / 3);

/** Splits JSON into chunks. Short input is returned as a single message. */
export function partsOf(json: string): readonly string[] {
  if (json.length <= SHORT) return [json];
  // Escape to ASCII so that bytes equal characters and no character is split. In JSON, non-ASCII occurs only
  // in strings.
  const ascii = json.replace(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  const parts: string[] = [];
  for (let at = 0; at < ascii.length; at += PART) {
    const end = at + PART;
    parts.push((end < ascii.length ? MORE : LAST) + ascii.slice(at, end));
  }
  return parts;
}

/** Upper bound on the length of the JSON once escaped for chunking. */
export const lengthInParts = (json: string) =>
  json.length + 5 * (json.match(/[\u0080-\uffff]/g)?.length ?? 0);

/** The result of receiving one message: a complete text, nothing yet, or over the limit. */
export type Gathered = Readonly<{ kind: 'whole'; text: string } | { kind: 'part' } | { kind: 'tooLong' }>;

/** Creates the reassembler for one connection. It buffers at most `maxLength` characters. */
export function createGatherer(most: number): (message: string) => Gathered {
  let parts: string[] = [];
  let length = 0;
  let given = false;
  return (message) => {
    const mark = message[0];
    if (mark !== MORE && mark !== LAST) return { kind: 'whole', text: message };
    // Count empty chunks too, or their number would be unbounded.
    length += Math.max(1, message.length - 1);
    const isTooLong = length > most;
    if (isTooLong) parts = [];
    else parts.push(message.slice(1));
    if (mark === MORE) {
      // Report once, then drop the remaining chunks.
      const isNews = isTooLong && !given;
      given = isTooLong;
      return { kind: isNews ? 'tooLong' : 'part' };
    }
    const text = parts.join('');
    const wasGiven = given;
    parts = [];
    length = 0;
    given = false;
    if (!isTooLong) return { kind: 'whole', text };
    return { kind: wasGiven ? 'part' : 'tooLong' };
  };
}
