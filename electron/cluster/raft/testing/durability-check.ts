/** Checks that no message is sent before the state it depends on is durable (Raft fig. 2). */
import type { Message, NodeId, CoreView } from '../types.ts';
import type { SimDisk } from './disk.ts';
import type { SimStateMachine } from './state-machine.ts';
import type { LogMirror } from './log-mirror.ts';
import { ensure } from './violation.ts';

/** The state of a simulated node that the safety checks read. */
export type ObservedNode = Readonly<{
  id: NodeId;
  disk: SimDisk;
  machine: SimStateMachine;
  mirror: LogMirror;
  isLeader: boolean;
  view: CoreView;
  /** The view at the start of the current step. */
  before: CoreView;
}>;

/** Checks a message's claims against its sender's disk. */
export function checkDurability({ id, disk, mirror }: ObservedNode, message: Message, to: NodeId): void {
  const { term } = message;
  const ensureDurable = (condition: boolean) =>
    ensure(condition, () => `${id} sent ${formatMessage(message)} before it was durable`);
  const { hardState } = disk;
  switch (message.type) {
    case 'vote':
      return ensureDurable(disk.term > term || (hardState.term === term && hardState.vote === id));
    case 'voteReply':
      if (message.granted)
        ensureDurable(disk.term > term || (hardState.term === term && hardState.vote === to));
      return;
    case 'appendReply':
      return ensureDurable(disk.term >= term && disk.isDurable(message.match, mirror.termAt(message.match)));
    case 'snapshotReply':
      if (message.installed)
        ensureDurable(disk.term >= term && disk.isDurable(message.index, mirror.termAt(message.index)));
      return;
    case 'append':
    case 'heartbeat':
    case 'snapshotChunk':
    case 'timeoutNow':
      // These claim leadership, which rests on the sender's own vote.
      return ensureDurable(hardState.term >= term);
    case 'preVote':
    case 'preVoteReply':
    case 'appendReject':
    case 'heartbeatReply':
    case 'readIndex':
    case 'readIndexReply':
      return;
  }
}

function formatMessage(message: Message): string {
  return JSON.stringify({ ...message, entries: undefined, data: undefined });
}
