import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { chardet } from 'jschardet';

/** What spreadsheets and stores write. A short file has too few letters to choose among more. */
const includeEncodings = ['utf-8', 'utf-16', 'windows-1252'];

/** A file's text, without its byte order mark. Null if it is not text. */
export function readText(bytes: Uint8Array): string | null {
  const { encoding } = chardet.detect(bytes, { includeEncodings, maxBytes: bytes.length });
  return encoding === null ? null : legacyHookDecode(bytes, encoding);
}
