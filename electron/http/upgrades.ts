/**
 * Offers of any protocol but WebSocket are ignored (RFC 9110 §7.8): Java's client and `curl --http2` make one with every call.
 * A server that listens for upgrades is handed all of them, and Node 20 has no `shouldUpgradeCallback` yet. It goes by the
 * request's `upgrade`, which it sets and reads again once the headers are there.
 */
import { IncomingMessage } from 'node:http';

/** For a server's option `IncomingMessage`. */
export class UpgradingToWebSocket extends IncomingMessage {
  /** Only declared: it is first set by the constructor above this one. */
  declare private isOffered: boolean | null;

  get upgrade(): boolean {
    if (this.isOffered !== true) return false;
    return this.method === 'CONNECT' || this.headers.upgrade?.toLowerCase() === 'websocket';
  }

  set upgrade(isOffered: boolean | null) {
    this.isOffered = isOffered;
  }
}
