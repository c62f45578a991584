/** A channel over the preload bridge, which connects the desktop window to the main process. */
import { type Bridge, BRIDGE } from '#shared/contract/bridge.ts';
import type { Channel, ChannelListener } from './channel.ts';

/** Returns the preload bridge, or null in a browser. */
export function getBridge(page: object): Bridge | null {
  // Safe cast: the preload script is checked against the same type.
  return BRIDGE in page ? (page[BRIDGE] as Bridge) : null;
}

/** Opens a channel. The other end never closes it, because the page exits with the main process. */
export function openBridge(bridge: Pick<Bridge, 'send' | 'listen'>, listener: ChannelListener): Channel {
  let closed = false;
  bridge.listen((text) => {
    if (!closed) listener.text(text);
  });
  queueMicrotask(() => {
    if (!closed) listener.opened();
  });
  return {
    send: (text) => bridge.send(text),
    close() {
      closed = true;
    },
  };
}
