/**
 * Offers of any protocol but WebSocket are ignored (RFC 9110 §7.8): Java's client and `curl --http2` make one with every call.
 * A server that listens for upgrades is handed all of them, and Node 20 has no `shouldUpgradeCallback` yet. It goes by the
 * request's `upgrade`, which it sets and reads again once the headers are there.
 */
import { IncomingMessage, type RequestListener, type Server } from 'node:http';
import type { Socket } from 'node:net';

/** For a server's option `IncomingMessage`. */
export class UpgradingToWebSocket extends IncomingMessage {
  /** Only declared: it is first set by the constructor above this one. */
  declare private isOffered: boolean | null;

  get upgrade(): boolean {
    // Only an upgrade stops the parser, which would else go through thousands of requests that nobody will answer.
    // (A request that was destroyed as a stream has no socket, whatever its type says.)
    if ((this.socket as Socket | null)?.destroyed === true) return true;
    if (this.isOffered !== true) return false;
    return this.method === 'CONNECT' || this.headers.upgrade?.toLowerCase() === 'websocket';
  }

  set upgrade(isOffered: boolean | null) {
    this.isOffered = isOffered;
  }
}

/**
 * Ends a connection with the answer to such an offer. Node's parser drops what it has read behind one, so that it could take
 * the body of the next request for a request.
 */
export function closeAfterOffers(server: Server): void {
  const mark: RequestListener = ({ headers }, response) => {
    if (headers.upgrade !== undefined) response.setHeader('connection', 'close');
  };
  server.prependListener('request', mark).prependListener('checkExpectation', mark);
}
