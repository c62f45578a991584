/** What a driver sends and receives, for "Record this printer". It is passed on as it is, secrets included. */
import type { IncomingHttpHeaders } from 'node:http';
import type { WebSocket } from 'ws';

type Payload = Buffer | string;

export type Traffic =
  /** An HTTP exchange that has ended, after `ms`. Without a `status` it has failed with `error`. */
  | Readonly<{
      request: Readonly<{
        method: string;
        /** Encoded, and relative to the printer's address. */
        path: string;
        headers?: Readonly<Record<string, string>> | undefined;
        json?: unknown;
        form?: Readonly<Record<string, string>> | undefined;
        file?: Readonly<{ name: string; sizeBytes: number }> | undefined;
      }>;
      ms: number;
      status?: number;
      headers?: IncomingHttpHeaders;
      body?: Buffer;
      error?: string;
    }>
  | Readonly<{ ws: 'open' | 'sent' | 'received' | 'closed'; message?: Payload }>
  | Readonly<{ mqtt: 'sent' | 'received'; topic: string; message: Payload }>
  /** A command or reply on the control connection. */
  | Readonly<{ ftp: 'sent' | 'received'; message: string }>;

export type OnTraffic = (traffic: Traffic) => void;

/** Passes on a socket's traffic. Call it before adding other listeners, and send with the function that it returns. */
export function tapSocket(socket: WebSocket, onTraffic: OnTraffic | undefined): (message: string) => void {
  if (onTraffic) {
    socket.on('open', () => onTraffic({ ws: 'open' }));
    socket.on('message', (message: Buffer) => onTraffic({ ws: 'received', message }));
    socket.on('close', () => onTraffic({ ws: 'closed' }));
  }
  return (message) => {
    onTraffic?.({ ws: 'sent', message });
    socket.send(message);
  };
}
