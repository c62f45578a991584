/**
 * A reducer for the subscription stream: state chunks, then contiguous changes. It returns effects rather
 * than performing them.
 */
import type { Push } from '#shared/contract/protocol.ts';
import type { Change, Shop } from '#shared/domain/model.ts';
import { Tables } from '#shared/domain/state/tables.ts';

export type Stream =
  /** Subscribed, but no new state has arrived. Other pushes belong to the old subscription. */
  | Readonly<{ phase: 'awaiting' }>
  | Readonly<{ phase: 'loading'; index: number; staged: Tables }>
  | Readonly<{ phase: 'live'; index: number }>;

type StreamEffect =
  | Readonly<{ kind: 'nothing' }>
  /** The full state has arrived. */
  | Readonly<{ kind: 'state'; tables: Shop; index: number }>
  | Readonly<{ kind: 'changes'; changes: readonly Change[]; index: number }>
  /** There is a gap, so subscribe again. */
  | Readonly<{ kind: 'resubscribe' }>;

export type Step = Readonly<{ stream: Stream; effect: StreamEffect }>;

export const AWAITING: Stream = { phase: 'awaiting' };
const nothing: StreamEffect = { kind: 'nothing' };
const resubscribe: Step = { stream: AWAITING, effect: { kind: 'resubscribe' } };

/** The pushes that make up the stream. The session handles the others. */
export type StreamPush = Exclude<Push, { push: 'health' | 'printers' | 'action' | 'go' | 'session' }>;

/** Processes one push. A loading stream owns its staged tables and mutates them in place. */
export function reduceStream(stream: Stream, push: StreamPush): Step {
  if (push.push === 'reset') return resubscribe;
  return push.push === 'state' ? onState(stream, push.body) : onChanges(stream, push.body);
}

function onState(stream: Stream, body: Extract<StreamPush, { push: 'state' }>['body']): Step {
  const { index, first, done, rows } = body;
  let staged = new Tables();
  if (!first) {
    if (stream.phase === 'awaiting') return { stream, effect: nothing };
    if (stream.phase === 'live' || stream.index !== index) return resubscribe;
    staged = stream.staged;
  }
  staged.commit(rows);
  if (!done) return { stream: { phase: 'loading', index, staged }, effect: nothing };
  return { stream: { phase: 'live', index }, effect: { kind: 'state', tables: staged, index } };
}

function onChanges(stream: Stream, body: Extract<StreamPush, { push: 'changes' }>['body']): Step {
  if (stream.phase === 'awaiting') return { stream, effect: nothing };
  if (stream.phase === 'loading' || body.from !== stream.index) return resubscribe;
  return {
    stream: { phase: 'live', index: body.to },
    effect: { kind: 'changes', changes: body.changes, index: body.to },
  };
}
