/** Sends commands and reports their outcomes. */
import type { StoreApi } from 'zustand';
import type { Accepted, Refusal } from '#shared/domain/results.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { RequestFailure, type Transport } from '../../net/transport.ts';
import type { PendingCommands } from './pending-store.ts';

export type Outcome =
  | (Readonly<{ kind: 'accepted' }> & Accepted)
  | Readonly<{ kind: 'refused'; refusal: Refusal }>
  /** Definitely not applied. */
  | Readonly<{ kind: 'unavailable' }>
  /** May have been applied. Retry with the same key to find out. */
  | Readonly<{ kind: 'unknown' }>
  /**
   * A bug. `message` is the workstation's English error text; `internal` marks a server error without
   * details.
   */
  | Readonly<{ kind: 'failed'; message: string; internal?: boolean }>;

export type CommandClient = Readonly<{
  /** Never rejects. Resending a command with the same `key` returns its original outcome. */
  send: (command: CommandInput, key: string) => Promise<Outcome>;
}>;

/** Returns 128 random bits. `randomUUID` is only available in secure contexts. */
export function newKey(): string {
  return [...crypto.getRandomValues(new Uint8Array(16))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');
}

/**
 * A command stays in `pendingStore` until it is answered and `settled` resolves, by which time its effect is
 * rendered. `operator` returns the current operator, or an empty string.
 */
export function createCommandClient(
  transport: Transport,
  pendingStore: StoreApi<PendingCommands>,
  settled: () => Promise<void>,
  operator: () => string = () => '',
): CommandClient {
  return {
    async send(command, key) {
      pendingStore.setState(({ byKey }) => ({ byKey: new Map(byKey).set(key, command) }));
      try {
        const response = await transport.request('execute', {
          key,
          command,
          ...(operator() !== '' && { operator: operator() }),
        });
        await settled();
        if (!response.ok) return { kind: 'refused', refusal: response.refusal };
        const { ok: _, ...accepted } = response;
        return { kind: 'accepted', ...accepted };
      } catch (error) {
        return errorToOutcome(error);
      } finally {
        pendingStore.setState(({ byKey }) => {
          const rest = new Map(byKey);
          rest.delete(key);
          return { byKey: rest };
        });
      }
    },
  };
}

export function errorToOutcome(error: unknown): Exclude<Outcome, { kind: 'accepted' }> {
  if (!(error instanceof RequestFailure)) return { kind: 'failed', message: String(error) };
  const { permission } = error;
  if (permission !== undefined)
    return { kind: 'refused', refusal: { code: 'forbidden', params: { permission } } };
  if (error.code === 'unavailable') return { kind: 'unavailable' };
  if (error.code === 'unknownOutcome') return { kind: 'unknown' };
  return { kind: 'failed', message: error.message, ...(error.code === 'internal' && { internal: true }) };
}
