import { describe, expect, it } from 'vitest';
import { createFlowControl } from './flow-control.ts';

async function isSettled(promise: Promise<unknown>): Promise<boolean> {
  const pending = Symbol();
  await Promise.resolve();
  return (await Promise.race([promise, Promise.resolve(pending)])) !== pending;
}

describe('FlowControl', () => {
  it('counts data as unsent until it is acknowledged', () => {
    const flow = createFlowControl();
    flow.sent(10);
    flow.sent(5);
    expect(flow.unsent()).toBe(15);
    expect(flow.acknowledge(10)).toBe(true);
    expect(flow.unsent()).toBe(5);
  });

  it('rejects acknowledgements that exceed the total sent or go backwards', () => {
    const flow = createFlowControl();
    flow.sent(10);
    expect(flow.acknowledge(11)).toBe(false);
    expect(flow.acknowledge(10)).toBe(true);
    expect(flow.acknowledge(9)).toBe(false);
    expect(flow.unsent()).toBe(0);
  });

  it('wakes all waiters once the backlog falls below the low-water mark', async () => {
    const flow = createFlowControl();
    flow.sent(300 * 1024);
    const waiting = [flow.drained(), flow.drained()];
    flow.acknowledge(100 * 1024);
    expect(await isSettled(Promise.race(waiting))).toBe(false);
    flow.acknowledge(200 * 1024);
    await Promise.all(waiting);
    await flow.drained();
  });

  it('releases waiters when it ends', async () => {
    const flow = createFlowControl();
    flow.sent(300 * 1024);
    const waiting = flow.drained();
    flow.end();
    await waiting;
    await flow.drained();
  });
});
