import { describe, expect, it } from 'vitest';
import { createWorkstationProxy } from './workstation-proxy.ts';
import { createUnjoinedStub } from '../test/support/unjoined-stub.ts';
import { createSolo } from '../test/support/solo.ts';
import type { ChangeBatch } from '../api/workstation-interface.ts';

const PRINTER = { type: 'printer.create', id: 'MK4', maker: 'Prusa', model: 'MK4', note: '' } as const;

describe('createWorkstationProxy', () => {
  it('resets watchers when the target changes, then forwards its changes', async () => {
    const proxy = createWorkstationProxy(createUnjoinedStub());
    const events: string[] = [];
    proxy.watch({
      changes: ({ changes }: ChangeBatch) => events.push(...changes.map(({ id }) => id)),
      reset: () => events.push('reset'),
    });
    proxy.watchHealth(({ mode }) => events.push(mode));
    await expect(proxy.execute(PRINTER)).rejects.toThrow('no shop yet');

    const solo = createSolo();
    proxy.connect(solo);
    expect(events).toEqual(['reset', 'standalone']);
    await proxy.execute(PRINTER);
    expect(events).toContain('MK4');
    expect([proxy.shop.printers.size, proxy.appliedIndex]).toEqual([1, solo.appliedIndex]);
  });

  it('unsubscribes from the previous target', async () => {
    const before = createSolo();
    const proxy = createWorkstationProxy(before);
    proxy.connect(createSolo());
    const events: string[] = [];
    proxy.watch({ changes: () => events.push('changes'), reset: () => events.push('reset') });
    await before.execute(PRINTER);
    before.replaceState();
    expect(events).toEqual([]);
    expect(before.watchers).toBe(0);
  });

  it('does not notify unsubscribed watchers', () => {
    const solo = createSolo();
    const proxy = createWorkstationProxy(createUnjoinedStub());
    let events = 0;
    proxy.watch({ changes: () => undefined, reset: () => (events += 1) })();
    proxy.watchHealth(() => (events += 1))();
    proxy.connect(solo);
    expect(events).toBe(0);
  });

  it('subscribes to health only while it has listeners', () => {
    const first = createSolo();
    const second = createSolo();
    const proxy = createWorkstationProxy(first);
    const subscriptions = () => [first, second].map((node) => node.healthWatchers);
    expect(subscriptions()).toEqual([0, 0]);
    const unsubscribe = proxy.watchHealth(() => undefined);
    expect(subscriptions()).toEqual([1, 0]);
    proxy.connect(second);
    expect(subscriptions()).toEqual([0, 1]);
    unsubscribe();
    expect(subscriptions()).toEqual([0, 0]);
  });
});
