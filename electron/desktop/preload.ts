/** The sandboxed preload script: the only code with access to both Electron's IPC and the page. */
import { contextBridge, ipcRenderer } from 'electron';
import { ACK_INTERVAL_CHARS, type Bridge, BRIDGE, CHANNELS } from '#shared/contract/bridge.ts';
import { MAX_MESSAGE_LENGTH, UPLOAD_CHUNK_BYTES } from '#shared/contract/limits.ts';
import type { UploadReply } from '#shared/contract/uploads.ts';

/** The page's `window.addEventListener`. This folder is compiled without the DOM's types. */
declare const addEventListener: EventTarget['addEventListener'];

/** The current session ID. Messages for an earlier session or page may still arrive. */
let session = '';
let listener: ((text: string) => void) | null = null;
let received = 0;
let acknowledged = 0;
let resolveUpload: ((reply: UploadReply) => void) | null = null;

/**
 * Chromium delays writing local storage (drafts, pending commands) by up to a minute, which loses data if the
 * app is killed. A flush is requested after this delay, which lets the data leave the renderer process first.
 */
const FLUSH_DELAY_MS = 250;
let flushTimer: ReturnType<typeof setTimeout> | null = null;
const scheduleFlush = () => {
  flushTimer ??= setTimeout(() => {
    flushTimer = null;
    ipcRenderer.send(CHANNELS.keep);
  }, FLUSH_DELAY_MS);
};
addEventListener('input', scheduleFlush, { capture: true, passive: true });

ipcRenderer.on(CHANNELS.text, (_event, sessionId: string, text: string) => {
  if (sessionId !== session) return;
  received += text.length;
  if (received - acknowledged >= ACK_INTERVAL_CHARS) {
    acknowledged = received;
    ipcRenderer.send(CHANNELS.taken, session, received);
  }
  listener?.(text);
});

ipcRenderer.on(CHANNELS.uploadReply, (_event, sessionId: string, reply: UploadReply) => {
  if (sessionId !== session) return;
  resolveUpload?.(reply);
  resolveUpload = null;
});

/** The session that the current upload began in. Ending a session cancels its upload. */
let uploadSession = '';
const INTERRUPTED: UploadReply = { ok: false, error: 'uploadInterrupted' };

/** Copies only the expected fields, each within a size limit, for the same reason as in `send`. */
function boundStep(step: Readonly<Record<string, unknown>>) {
  const { bytes, sizeBytes } = step;
  const text = (value: unknown) => (typeof value === 'string' ? value.slice(0, 1_024) : undefined);
  return {
    step: text(step.step),
    name: text(step.name),
    operator: text(step.operator),
    sizeBytes: Number(sizeBytes),
    bytes: bytes instanceof ArrayBuffer && bytes.byteLength <= UPLOAD_CHUNK_BYTES ? bytes : undefined,
  };
}

contextBridge.exposeInMainWorld(BRIDGE, {
  send(text) {
    // Check here, because the main process can reject a message only after receiving all of it.
    if (typeof text === 'string' && text.length <= MAX_MESSAGE_LENGTH) {
      ipcRenderer.send(CHANNELS.send, session, text);
      scheduleFlush();
    }
  },
  listen(callback) {
    session = crypto.randomUUID();
    listener = callback;
    received = 0;
    acknowledged = 0;
    resolveUpload?.(INTERRUPTED);
    resolveUpload = null;
    ipcRenderer.send(CHANNELS.open, session);
  },
  upload(step) {
    if (step.step === 'begin') uploadSession = session;
    if (uploadSession !== session || resolveUpload !== null) return Promise.resolve(INTERRUPTED);
    ipcRenderer.send(CHANNELS.upload, session, boundStep(step));
    return new Promise((resolve) => (resolveUpload = resolve));
  },
} satisfies Bridge);
