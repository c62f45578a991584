/** Fakes the desktop bridge so that the page shows its desktop-only UI. */
import type { Page } from 'playwright-core';
import { type Bridge, BRIDGE } from '#shared/contract/bridge.ts';
import { type DesktopStatus, DEFAULT_SETTINGS } from '#shared/contract/desktop.ts';

const DESKTOP_INFO: DesktopStatus = {
  settings: DEFAULT_SETTINGS,
  startAtLogin: { on: true, fixed: false, message: null },
  updates: {
    feed: 'https://printraft.example/updates/',
    state: { phase: 'waiting', version: '1.5.0', blocker: { reason: 'turn', names: ['Office'] } },
  },
  languages: [],
  about: {
    version: '1.4.0',
    records: 'C:\\Users\\Ada\\AppData\\Roaming\\PrintRaft',
  },
  problem: null,
};

export async function fakeDesktop(page: Page): Promise<void> {
  await page.addInitScript(installFakeBridge, { name: BRIDGE, status: DESKTOP_INFO });
}

/**
 * Forwards messages like the preload script. Must be self-contained because it is serialised into the page.
 */
function installFakeBridge({ name, status }: Readonly<{ name: string; status: DesktopStatus }>): void {
  const socket = new WebSocket(`ws://${location.host}/console`);
  const opened = new Promise((resolve) => {
    socket.onopen = resolve;
  });
  let listener: (text: string) => void = () => undefined;
  socket.onmessage = ({ data }) => listener(String(data));
  const bridge: Omit<Bridge, 'upload'> = {
    listen(to) {
      listener = to;
    },
    send(text) {
      const [, id] = /^\{"id":(\d+),"request":"desktop"/.exec(text) ?? [];
      // Use the browser's languages as the system languages.
      const result: DesktopStatus = { ...status, languages: [...navigator.languages] };
      if (id === undefined) void opened.then(() => socket.send(text));
      else queueMicrotask(() => listener(JSON.stringify({ id: Number(id), result })));
    },
  };
  Object.assign(globalThis, { [name]: bridge });
}
