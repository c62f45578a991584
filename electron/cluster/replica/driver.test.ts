import { expect, it } from 'vitest';
import type { Core, Input } from '../raft/types.ts';
import { Driver } from './driver.ts';

/** A fake core that records its inputs and optionally throws on a tick. */
function recordingCore(failing = false) {
  const inputs: string[] = [];
  const core = {
    step: ({ type }: Input) => {
      inputs.push(type);
      if (failing && type === 'tick') throw new Error('broken');
      return [];
    },
  } as unknown as Core;
  return { core, inputs };
}
const noop = () => undefined;

it('steps inputs added by the before hook first', () => {
  const { core, inputs } = recordingCore();
  const driver: Driver = new Driver(core, noop, noop, ({ type }) => {
    if (type === 'listen') driver.input({ type: 'tick' });
  });
  driver.input({ type: 'listen' });
  expect(inputs).toEqual(['tick', 'listen']);
});

it('accepts no input after a failure, including the one that triggered it', () => {
  const { core, inputs } = recordingCore(true);
  const failed = () => driver.halt();
  const driver: Driver = new Driver(core, noop, failed, ({ type }) => {
    if (type === 'listen') driver.input({ type: 'tick' });
  });
  driver.input({ type: 'listen' });
  driver.input({ type: 'stepDown' });
  expect(inputs).toEqual(['tick']);
});
