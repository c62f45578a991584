/** A channel over a WebSocket, used by the web UI. */
import type { Channel, ChannelListener } from './channel.ts';

/** Returns the WebSocket URL on the host that served the page. */
export function getWebSocketUrl(location: Pick<Location, 'protocol' | 'host'>): string {
  return `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/console`;
}

export function openWebSocket(url: string, listener: ChannelListener): Channel {
  const socket = new WebSocket(url);
  socket.onopen = () => listener.opened();
  socket.onmessage = (event: { data: unknown }) => listener.text(event.data);
  socket.onclose = () => listener.closed();
  return {
    send: (text) => socket.send(text),
    close() {
      socket.onopen = null;
      socket.onmessage = null;
      socket.onclose = null;
      socket.close();
    },
  };
}
