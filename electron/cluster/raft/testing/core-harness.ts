/**
 * Drives a single core by hand, for testing individual messages. By default it is node "a" of voters a, b and
 * c.
 */
import { createCore } from '../core.ts';
import type { Core, CoreOptions, CoreView, Effect, Entry, Input, Message, NodeId, Term } from '../types.ts';
import { Random } from './random.ts';

export type HarnessOptions = Partial<CoreOptions> &
  Readonly<{
    voters?: readonly NodeId[];
    /** Terms of the initial log entries, from index 1. */
    terms?: readonly Term[];
    term?: Term;
    vote?: NodeId | null;
    commit?: number;
    damaged?: boolean;
  }>;

export const entries = (first: number, ...terms: readonly Term[]): readonly Entry[] =>
  terms.map((term, i) => ({
    index: first + i,
    term,
    payload: { kind: 'command', data: `${first + i}:${term}` },
  }));

export class CoreHarness {
  readonly core: Core;
  /** All effects emitted so far. */
  readonly emitted: Effect[] = [];
  #lastWrite = 0;
  #cursor = 0;

  constructor({
    voters = ['a', 'b', 'c'],
    terms = [],
    vote = null,
    commit = 0,
    ...rest
  }: HarnessOptions = {}) {
    const { term = terms.at(-1) ?? 0, damaged = false, ...options } = rest;
    const hardState = { term, vote, commit };
    this.core = createCore({
      id: 'a',
      restored: { hardState, snapshot: null, entries: entries(1, ...terms), damaged },
      fallbackConfiguration: { voters, outgoing: [], learners: [] },
      electionTicks: 10,
      heartbeatTicks: 2,
      learnerHeartbeatTicks: 4,
      idleHeartbeatTicks: 20,
      disconnectTicks: 3,
      maxAppendBytes: 10_000,
      maxInflightAppends: 4,
      maxInflightBytes: 20_000,
      stalledDiskTicks: 30,
      maxUncommittedBytes: 10_000,
      keepBehindSnapshot: 0,
      keepBehindSnapshotBytes: 1_000_000,
      catchUpBytes: 1_000_000,
      random: new Random(7).next,
      ...options,
    });
  }

  get view(): CoreView {
    return this.core.view();
  }

  step(input: Input): readonly Effect[] {
    const effects = this.core.step(input);
    this.emitted.push(...effects);
    for (const effect of effects) if (effect.type === 'persist') this.#lastWrite = effect.write;
    return effects;
  }

  receive(from: NodeId, message: Message): readonly Effect[] {
    return this.step({ type: 'message', from, message });
  }

  ticks(count: number): void {
    for (let i = 0; i < count; i++) this.step({ type: 'tick' });
  }

  /** Number of the last requested write. */
  get lastWrite(): number {
    return this.#lastWrite;
  }

  /** Completes all writes up to `write`, by default all of them. */
  sync(write = this.#lastWrite): readonly Effect[] {
    return this.step({ type: 'persisted', write });
  }

  /** Messages sent since the last call. */
  sent(): readonly Readonly<{ to: NodeId; message: Message }>[] {
    const fresh = this.emitted.slice(this.#cursor);
    this.#cursor = this.emitted.length;
    return fresh.flatMap((effect) =>
      effect.type === 'send' ? [{ to: effect.to, message: effect.message }] : [],
    );
  }

  /** Elects this node with b's vote. */
  becomeLeader(): this {
    for (let i = 0; i < 40 && this.view.role === 'follower'; i++) this.ticks(1);
    this.receive('b', { type: 'preVoteReply', term: this.view.term + 1, granted: true });
    this.sync();
    this.receive('b', { type: 'voteReply', term: this.view.term, granted: true });
    if (this.view.role !== 'leader') throw new Error('not elected');
    return this;
  }
}
