import { EventEmitter } from 'node:events';
import { describe, expect, it } from 'vitest';
import { watchPowerEvents, type Suspendable } from './power.ts';

function setup(node: () => Promise<Suspendable> | null) {
  const power = new EventEmitter();
  const events: string[] = [];
  watchPowerEvents(power as never, node, () => events.push('quit'));
  return { power, said: events };
}

describe('watchPowerEvents', () => {
  it('forwards suspend and resume to the workstation', async () => {
    const calls: string[] = [];
    const node = { sleep: () => calls.push('sleep'), wake: () => calls.push('wake') };
    const { power } = setup(() => Promise.resolve(node));
    power.emit('suspend');
    power.emit('resume');
    await Promise.resolve();
    await Promise.resolve();
    expect(calls).toEqual(['sleep', 'wake']);
  });

  it('delays system shutdown to quit gracefully', () => {
    const { power, said: events } = setup(() => null);
    let prevented = false;
    power.emit('shutdown', { preventDefault: () => (prevented = true) });
    expect([prevented, events]).toEqual([true, ['quit']]);
  });

  it('ignores events if no workstation is running', async () => {
    const { power } = setup(() => null);
    power.emit('suspend');
    const failed = setup(() => Promise.reject(new Error('it did not start')));
    failed.power.emit('resume');
    await new Promise((resolve) => setImmediate(resolve));
    expect(failed.said).toEqual([]);
  });
});
