import { expect, it } from 'vitest';
import { Unavailable } from '../../api/workstation-interface.ts';
import type { Entry } from '../../cluster/raft/types.ts';
import { encodeEnvelope, type Proposal } from '../../cluster/replica/state-machine/envelope.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { ChannelNetwork } from '../../cluster/transport/testing/channels.ts';
import { Survey, type SurveyPorts } from './survey.ts';

function copyFromPeer(copyLog: SurveyPorts['copyLog']): Promise<StateMachine> {
  const ports = { report: () => null, copyLog };
  const network = new ChannelNetwork();
  new Survey({ ...ports, channel: network.open('b') });
  return new Survey({ ...ports, channel: network.open('a') }).stateOf('b');
}

it("copies a peer's state and unapplied entries over several pages", async () => {
  const command = {
    type: 'job.create',
    file: `${'€'.repeat(200)}.gcode`,
    material: 'PLA',
    weightMg: 1,
  } as const;
  const bodies: Proposal[] = [{ type: 'open', node: 'b', session: 's' }];
  for (let seq = 1; seq <= 400; seq++) bodies.push({ type: 'run', session: 's', seq, low: seq, command });
  const entries = bodies.map((body, n): Entry => ({
    index: n + 1,
    term: 1,
    payload: { kind: 'command', data: encodeEnvelope({ at: 0, age: 0, body }) },
  }));
  const machine = new StateMachine();
  for (const entry of entries.splice(0, 300)) machine.apply(entry);

  const copy = await copyFromPeer(() => ({ records: machine.freeze().records, entries }));
  for (const entry of entries) machine.apply(entry);
  expect([copy.shop.jobs.size, copy.digest]).toEqual([400, machine.digest]);
});

it('fails while the peer is loading a snapshot', async () => {
  await expect(copyFromPeer(() => null)).rejects.toThrow(Unavailable);
});
