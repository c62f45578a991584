/** Simulated clients. Tracks their requests and checks the responses. */
import type { Effect, Entry, Index, NodeId, NotProposedReason, Payload } from '../types.ts';
import { ensure } from './violation.ts';

type ResponseEffect = Extract<Effect, { ref: number }>;
type PendingRequest = Readonly<{
  node: NodeId;
  commands: readonly string[];
  /** Number of entries to append. */
  entries: number;
  floor: Index | null;
}>;

export type Submitted = Readonly<{
  ref: number;
  payloads: readonly Payload[];
  commands: readonly string[];
}>;

export class Clients {
  /** Commands appended by a leader, which may or may not be applied. */
  readonly accepted = new Set<string>();
  /** Commands that must never be applied. */
  readonly refused = new Set<string>();
  readonly appliedAt = new Map<string, Index>();
  readonly counts = { proposed: 0, notProposed: 0, readable: 0, notReadable: 0 };
  /** Read index of each completed read, by ref. */
  readonly readAt = new Map<number, Index>();
  /** Log index of each appended membership change, by ref. */
  readonly changedAt = new Map<number, Index>();
  /** Rejection reasons, by ref. */
  readonly reasons = new Map<number, NotProposedReason>();
  #lastRef = 0;
  #lastCommand = 0;
  readonly #pending = new Map<number, PendingRequest>();

  /** Refs of pending requests. */
  get waiting(): readonly number[] {
    return [...this.#pending.keys()];
  }

  get nextRef(): number {
    return this.#lastRef + 1;
  }

  /** Submits `count` unique placeholder commands. */
  write(node: NodeId, count: number): Submitted {
    return this.submit(
      node,
      Array.from({ length: count }, () => `c${++this.#lastCommand}`),
    );
  }

  /** @param commands must be unique across the run */
  submit(node: NodeId, commands: readonly string[]): Submitted {
    const ref = ++this.#lastRef;
    this.#pending.set(ref, { node, commands, entries: commands.length, floor: null });
    return { ref, commands, payloads: commands.map((data) => ({ kind: 'command', data })) };
  }

  /** Registers a membership change request. */
  change(node: NodeId): number {
    const ref = ++this.#lastRef;
    this.#pending.set(ref, { node, commands: [], entries: 1, floor: null });
    return ref;
  }

  /** @param floor highest index committed when the read starts */
  read(node: NodeId, floor: Index): number {
    const ref = ++this.#lastRef;
    this.#pending.set(ref, { node, commands: [], entries: 0, floor });
    return ref;
  }

  onResponse(node: NodeId, response: ResponseEffect): void {
    const { ref } = response;
    const request = this.#pending.get(ref);
    ensure(request?.node === node, () => `${node} answered ${ref}, which is not pending there`);
    ensure((request.floor === null) === response.type.endsWith('oposed'), () => `${node} mixed up ${ref}`);
    this.#pending.delete(ref);
    this.counts[response.type] += 1;
    if (response.type === 'proposed') {
      const length = response.lastIndex - response.firstIndex + 1;
      ensure(length === request.entries, () => `${node} appended ${length} of ${request.entries}`);
      if (request.commands.length === 0) this.changedAt.set(ref, response.firstIndex);
      for (const command of request.commands) this.accepted.add(command);
    }
    if (response.type === 'notProposed') {
      this.reasons.set(ref, response.reason);
      for (const command of request.commands) this.refused.add(command);
    }
    if (response.type !== 'readable') return;
    this.readAt.set(ref, response.index);
    const floor = request.floor ?? 0;
    ensure(
      response.index >= floor,
      () => `stale read on ${node}: at ${response.index}, though ${floor} was known`,
    );
  }

  applied({ index, payload }: Entry): void {
    if (payload.kind !== 'command') return;
    const { data } = payload;
    const at = this.appliedAt.get(data) ?? index;
    ensure(at === index, () => `${data} applied at ${at} and at ${index}`);
    ensure(!this.refused.has(data), () => `${data} applied, though it was refused`);
    this.appliedAt.set(data, index);
  }

  /** Drops the pending requests of a stopped node. */
  onNodeStopped(node: NodeId): void {
    for (const [ref, request] of this.#pending) if (request.node === node) this.#pending.delete(ref);
  }
}
