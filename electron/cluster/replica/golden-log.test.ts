/** Pins the entries, answers and state digests of one short log. Builds that disagree on these cannot share a cluster. */
import { expect, it } from 'vitest';
import { canonical } from '#shared/domain/canonical.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { ADVICE } from '../../test/golden/advice.ts';
import { encodeEnvelope, type Proposal } from './state-machine/envelope.ts';
import { StateMachine } from './state-machine/state-machine.ts';
import { firstEntry } from './testing/node.ts';

const COMMANDS: readonly CommandInput[] = [
  printer('P'),
  spool('S1'),
  spool('S2'),
  job('A', { copies: 2, estimateSeconds: 600 }),
  { type: 'job.edit', id: 'A', customer: 'Müller' },
  { type: 'activity.undo', id: '5' },
  {
    type: 'batch',
    commands: [
      { type: 'job.create', id: 'B', file: 'B.gcode', weightMg: 100_000, material: 'PLA' },
      { type: 'printer.edit', id: 'P', note: 'New nozzle' },
    ],
  },
  job('too-heavy', { spool: 'S1', weightMg: 2_000_000 }),
  { type: 'job.start', id: 'A', printer: 'P', spool: 'S1' },
  { type: 'spool.weigh', id: 'S1', remainingMg: 990_000 },
  { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 30_000 },
  { type: 'job.finish', id: 'A' },
  { type: 'printer.clear', id: 'P' },
  { type: 'job.start', id: 'A', printer: 'P', spool: 'S2' },
  { type: 'job.fail', id: 'A', usedMg: 5_000 },
  { type: 'job.cancel', id: 'A' },
  { type: 'spool.retire', id: 'S1' },
];

it('replays the golden log to the recorded answers and digests', async () => {
  const machine = new StateMachine();
  machine.apply(firstEntry(['a']));
  const session = 'a:1';
  const bodies: Proposal[] = [
    { type: 'open', node: 'a', session },
    ...COMMANDS.map((command, n): Proposal => ({
      type: 'run',
      session,
      seq: n + 1,
      low: n + 1,
      key: `key-${n}`,
      command,
    })),
  ];
  const steps = bodies.map((body, n) => {
    const data = encodeEnvelope({ at: 60_000 * n, age: 60_000 * n, body });
    const { answer } = machine.apply({ index: n + 2, term: 1, payload: { kind: 'command', data } });
    return `entry  ${data}\nanswer ${canonical(answer?.outcome ?? null)}\ndigest ${machine.digest}\n`;
  });
  await expect(steps.join('\n'), ADVICE).toMatchFileSnapshot('testing/golden-log.txt');
});
