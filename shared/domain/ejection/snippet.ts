/** The shop's own G-code that ejects a part. PrintRaft ships none, and does not interpret it. */
import { z } from 'zod';

const MAX_SNIPPET = 8_000;
/** `{max_layer_z}` is the part's height in mm, as in slicers. `{max_layer_z + 5}` adds to it. */
const HEIGHT = /\{ *max_layer_z *(?:\+ *(\d{1,4}(?:\.\d{1,3})?) *)?\}/g;
/** Matches placeholders that a slicer would have filled in, and that a printer would misread. */
const PLACEHOLDER = /[{}]|\[[a-z_]+\]/;
const CONTROLS = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/u;

const withoutComments = (gcode: string) => gcode.replace(/;.*/g, '');

/** Lines of G-code, or empty. Line endings become `\n`. */
export const Snippet = z
  .string()
  .overwrite((text) => text.replace(/\r\n?/g, '\n'))
  .trim()
  .max(MAX_SNIPPET, `must be at most ${MAX_SNIPPET} characters`)
  .refine((text) => !CONTROLS.test(text) && text.isWellFormed(), {
    message: 'must not contain control characters',
    params: { reason: 'controls' },
  })
  .refine((text) => !PLACEHOLDER.test(withoutComments(text).replace(HEIGHT, '')), {
    message: 'must not contain a placeholder other than {max_layer_z}',
    params: { reason: 'placeholder' },
  })
  // Bambu Lab printers ignore whatever follows that comment.
  .refine(
    (text) => text === '' || (withoutComments(text).trim() !== '' && !text.includes('EXECUTABLE_BLOCK')),
    {
      message: 'must contain a command, and no EXECUTABLE_BLOCK comment',
      params: { reason: 'noCommand' },
    },
  );

export const needsHeight = (snippet: string): boolean => withoutComments(snippet).search(HEIGHT) >= 0;

/** The exact text that is added to an upload. It begins with a line break, in case the file's last line has none. */
export function snippetText(snippet: string, heightMm: number | null): string {
  const filled = snippet.replace(HEIGHT, (placeholder, extraMm: string | undefined) =>
    heightMm === null ? placeholder : String(Math.round((heightMm + Number(extraMm ?? 0)) * 1_000) / 1_000),
  );
  return `\n; Ejection, added by PrintRaft\n${filled}\n`;
}
