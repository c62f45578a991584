/** Counts dropped messages and rejected connections by reason, and logs each source and reason once. */
import type { Logger } from '../../platform/logging/logger.ts';
import type { DropCounts, RejectionCode } from './types.ts';

export type DropReason =
  /** Outbound messages. */
  | 'not connected'
  | 'backlog full'
  | 'message too large'
  | 'not encodable'
  /** Inbound messages. */
  | 'empty frame'
  | 'oversized frame'
  | 'undecodable frame'
  | 'malformed message'
  /** Connections. */
  | 'abandoned'
  | 'handshake failed'
  | 'no certificate'
  | 'other protocol'
  | 'hello timeout'
  | 'malformed hello'
  | 'not printraft'
  | 'other version'
  | 'other shop'
  | 'other epoch'
  | 'own id'
  | 'not addressed to this node'
  | 'unknown node'
  | 'handshake limit'
  | 'too many from one address'
  | 'join limit'
  | 'unauthenticated limit'
  | `refused: ${RejectionCode}`
  | 'refused by a peer'
  | 'silent'
  | 'forbidden address';

/** Remote peers control the source names, so the set must be bounded. */
const MAX_LOGGED = 256;
const MAX_SOURCE_LENGTH = 80;

export class DropCounter {
  readonly #counts = new Map<DropReason, number>();
  readonly #logged = new Set<string>();
  readonly #log: Logger | undefined;

  constructor(log?: Logger) {
    this.#log = log;
  }

  /**
   * Counts a drop, and logs `message` (if any) once per reason and source.
   * @param source a peer ID or an address
   */
  count(reason: DropReason, source: string, message: string | null): void {
    this.#counts.set(reason, (this.#counts.get(reason) ?? 0) + 1);
    if (message === null || this.#logged.size >= MAX_LOGGED) return;
    const key = `${reason} ${source.slice(0, MAX_SOURCE_LENGTH)}`;
    if (this.#logged.has(key)) return;
    this.#logged.add(key);
    const suffix = this.#logged.size === MAX_LOGGED ? ' Further drops are counted but not logged.' : '';
    this.#log?.warn(`${message}${suffix}`);
  }

  counts(): DropCounts {
    return Object.fromEntries(this.#counts);
  }
}

/** Truncates and escapes untrusted text for a log message. */
export function quoteUntrusted(text: string): string {
  return JSON.stringify(text.slice(0, MAX_SOURCE_LENGTH));
}
