import type { UploadReply, UploadStep } from './uploads.ts';

/**
 * The API that the preload script exposes to the page. It carries protocol messages (`protocol.ts`) to and
 * from the main process, as a WebSocket does for the web UI. The page has no other access to Electron.
 */
export type Bridge = Readonly<{
  /** Sends one message. */
  send: (text: string) => void;
  /** Starts a session whose messages go to `listener`. Messages for earlier sessions are dropped. */
  listen: (listener: (text: string) => void) => void;
  /** Sends one step of a file upload. Wait for its reply before sending the next. */
  upload: (step: UploadStep) => Promise<UploadReply>;
}>;

/** Name of the global that holds the bridge. */
export const BRIDGE = 'printraft';

/** IPC channels between the preload script and the main process, with their arguments. */
export const CHANNELS = {
  /** Page to main: (session). Starts a session and ends the previous one. */
  open: 'viewer:open',
  /** Page to main: (session, text). */
  send: 'viewer:send',
  /** Page to main: (session, total characters received). Sent every `ACK_INTERVAL_CHARS`. */
  taken: 'viewer:taken',
  /**
   * Page to main: (). Asks to flush the page's storage to disk after the user typed or submitted something.
   */
  keep: 'viewer:keep',
  /** Main to page: (session, text). */
  text: 'viewer:text',
  /** Page to main: (session, UploadStep). */
  upload: 'viewer:upload',
  /** Main to page: (session, UploadReply). */
  uploadReply: 'viewer:upload-reply',
} as const;

/** The page acknowledges after this many characters, so that the sender can apply back-pressure. */
export const ACK_INTERVAL_CHARS = 64 * 1024;
