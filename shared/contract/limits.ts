/** Maximum length of one client message, in characters. A command is under 10 KB. */
export const MAX_MESSAGE_LENGTH = 64 * 1024;

/** Maximum size of a file imported through the UI. A 10,000-row table is about half this. */
export const MAX_FILE_BYTES = 4 * 1024 * 1024;

/** Maximum length of a chunked message, in characters: the largest file as base64, plus its envelope. */
export const MAX_CHUNKED_LENGTH = Math.ceil(MAX_FILE_BYTES / 3) * 4 + MAX_MESSAGE_LENGTH;

/** Maximum size of one replicated command. */
export const MAX_CHANGE_BYTES = 600 * 1024;

/** Returns the length limit for a request type. Only files and batches may exceed `MAX_MESSAGE_LENGTH`. */
export function maxRequestLength(request: string): number {
  if (request === 'plan' || request === 'save') return MAX_CHUNKED_LENGTH;
  // A non-ASCII character is escaped to six characters (`chunking.ts`) and takes at least two bytes.
  return request === 'execute' || request === 'estimate'
    ? 3 * MAX_CHANGE_BYTES + MAX_MESSAGE_LENGTH
    : MAX_MESSAGE_LENGTH;
}

/**
 * Maximum size of a REST upload. 100,000 spool rows are half this, so such a file gets the clearer row-limit
 * error.
 */
export const MAX_UPLOAD_BYTES = 24 * 1024 * 1024;

/** Maximum size of one piece of a sliced file on its way from the app window to the main process. */
export const UPLOAD_CHUNK_BYTES = 2 * 1024 * 1024;
