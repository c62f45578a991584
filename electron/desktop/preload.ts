/** The sandboxed preload script: the only code with access to both Electron's IPC and the page. */
import { contextBridge, ipcRenderer } from 'electron';
import { BRIDGE, CHANNELS, TAKEN_EVERY } from '../../shared/contract/bridge.ts';
import type { Bridge } from '../../shared/contract/bridge.ts';
import { MAX_TEXT_LENGTH } from '../../shared/contract/limits.ts';

/** The current session ID. Messages for an earlier session or page may still arrive. */
let session = '';
let listener: ((text: string) => void) | null = null;
let taken = 0;
let told = 0;

/**
 * Chromium delays writing local storage (drafts, pending commands) by up to a minute, which loses data if the
 * app is killed. A flush is requested after this delay, which lets the data leave the renderer process first.
 */
const KEEP_MS = 250;
let keeping: ReturnType<typeof setTimeout> | null = null;
const keepSoon = () => {
  keeping ??= setTimeout(() => {
    keeping = null;
    ipcRenderer.send(CHANNELS.keep);
  }, KEEP_MS);
};
addEventListener('input', keepSoon, { capture: true, passive: true });

ipcRenderer.on(CHANNELS.text, (_event, of: string, text: string) => {
  if (of !== session) return;
  taken += text.length;
  if (taken - told >= TAKEN_EVERY) {
    told = taken;
    ipcRenderer.send(CHANNELS.taken, session, taken);
  }
  listener?.(text);
});

contextBridge.exposeInMainWorld(BRIDGE, {
  send(text) {
    // Check here, because the main process can reject a message only after receiving all of it.
    if (typeof text === 'string' && text.length <= MAX_TEXT_LENGTH) {
      ipcRenderer.send(CHANNELS.send, session, text);
      keepSoon();
    }
  },
  listen(to) {
    session = crypto.randomUUID();
    listener = to;
    taken = told = 0;
    ipcRenderer.send(CHANNELS.open, session);
  },
} satisfies Bridge);
