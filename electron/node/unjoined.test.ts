import { describe, expect, it } from 'vitest';
import type { MembershipAction, JoinProgress, DiscoveredShop } from '#shared/contract/membership.ts';
import type { JoinMethod, JoinAttemptEvents } from '../cluster/service/join-client.ts';
import { createUnjoinedWorkstation, type UnjoinedPorts } from './unjoined.ts';

const NORTHSIDE: DiscoveredShop = {
  clusterId: 'c-1',
  shop: 'Northside',
  workstations: [{ name: 'Office', address: { host: '10.0.0.1', port: 7100 } }],
};

/** An unjoined workstation whose join attempts the test controls. */
function setup(fields: Partial<UnjoinedPorts> = {}) {
  const attempts: { method: JoinMethod; name: string; events: JoinAttemptEvents; calls: string[] }[] = [];
  const done: string[] = [];
  let seen: readonly DiscoveredShop[] = [];
  let changed: () => void = () => undefined;
  const unjoined = createUnjoinedWorkstation({
    name: 'CNC-PC',
    former: null,
    warnings: () => [{ code: 'httpUnavailable', reason: 'The port is taken.' }],
    shops: () => seen,
    watchShops: (listener) => {
      changed = listener;
      return () => undefined;
    },
    createShop: (shop, name) => {
      done.push(`create ${shop} as ${name}`);
      return Promise.resolve(true);
    },
    join: (method, name, events) => {
      const calls: string[] = [];
      attempts.push({ method, name, events, calls });
      return { confirm: () => calls.push('confirm'), cancel: () => calls.push('cancel') };
    },
    startOver: () => {
      done.push('start over');
      return Promise.resolve();
    },
    ...fields,
  });
  const discover = (...shops: readonly DiscoveredShop[]) => {
    seen = shops;
    changed();
  };
  const joining = () => unjoined.health().unjoined?.joining;
  return { unjoined, attempts, done, see: discover, joining };
}

const COMPARE: JoinProgress = {
  phase: 'compare',
  shop: 'Northside',
  member: 'Office',
  digits: '123456',
  confirmed: false,
};

describe('unjoined workstation', () => {
  it('cancels a join when asked to create a shop, and reports if it has already joined', async () => {
    const { unjoined, attempts } = setup({ createShop: () => Promise.resolve(false) });
    await unjoined.request('manage', { action: { action: 'joinWith', invitation: 'PR1', name: 'A' } });
    expect(
      await unjoined.request('manage', { action: { action: 'create', shop: 'Own', name: 'A' } }),
    ).toMatchObject({
      code: 'inShop',
    });
    expect(attempts[0]?.calls).toEqual(['cancel']);
  });

  it('lists discovered shops, takes no action on its own and serves no records', async () => {
    const { unjoined, attempts, done, see: discover } = setup();
    const updates: unknown[] = [];
    unjoined.watchHealth(({ unjoined: now }) => updates.push(now?.shops));
    discover(NORTHSIDE);
    expect(updates).toEqual([[NORTHSIDE]]);
    expect(unjoined.health()).toMatchObject({
      mode: 'noShop',
      warnings: [{ code: 'httpUnavailable', reason: 'The port is taken.' }],
    });
    await expect(unjoined.barrier()).rejects.toThrow(/no shop yet/);
    expect([attempts, done]).toEqual([[], []]);
  });

  it('creates a shop on request', async () => {
    const { unjoined, done } = setup();
    await unjoined.request('manage', { action: { action: 'create', shop: 'Northside', name: 'Office' } });
    expect(done).toEqual(['create Northside as Office']);
  });

  it.each<[string, MembershipAction, JoinMethod]>([
    [
      'a discovered shop',
      { action: 'join', name: 'X', clusterId: 'c-1' },
      { kind: 'digits', clusterId: 'c-1', addresses: [{ host: '10.0.0.1', port: 7100 }] },
    ],
    [
      'by address',
      { action: 'joinAt', name: 'X', address: { host: '10.0.0.9', port: 7101 } },
      { kind: 'digits', clusterId: null, addresses: [{ host: '10.0.0.9', port: 7101 }] },
    ],
    [
      'by invitation',
      { action: 'joinWith', name: 'X', invitation: 'PR1-ABC' },
      { kind: 'invitation', text: 'PR1-ABC' },
    ],
  ])('joins %s', async (_, action, method) => {
    const { unjoined, attempts, see: discover } = setup();
    discover(NORTHSIDE);
    expect(await unjoined.request('manage', { action })).toMatchObject({ ok: true });
    expect(attempts).toMatchObject([{ method, name: 'X' }]);
  });

  it('refuses to join a shop that has not been discovered', async () => {
    const { unjoined } = setup();
    const result = await unjoined.request('manage', {
      action: { action: 'join', name: 'X', clusterId: 'c-1' },
    });
    expect(result).toMatchObject({ ok: false, code: 'shopNotFound' });
  });

  it('shows the code and forwards confirm and cancel', async () => {
    const { unjoined, attempts, joining } = setup();
    await unjoined.request('manage', { action: { action: 'joinWith', name: 'X', invitation: 'PR1-ABC' } });
    const [attempt] = attempts;
    attempt!.events.onProgress(COMPARE);
    expect(joining()).toEqual(COMPARE);
    await unjoined.request('manage', { action: { action: 'confirm' } });
    await unjoined.request('manage', { action: { action: 'cancel' } });
    expect(attempt!.calls).toEqual(['confirm', 'cancel']);
    expect(joining()).toEqual({ phase: 'idle' });
  });

  it('ignores events from a superseded attempt', async () => {
    const { unjoined, attempts, joining } = setup();
    await unjoined.request('manage', { action: { action: 'joinWith', name: 'X', invitation: 'one' } });
    await unjoined.request('manage', { action: { action: 'joinWith', name: 'X', invitation: 'two' } });
    expect(attempts[0]!.calls).toEqual(['cancel']);
    attempts[1]!.events.onProgress(COMPARE);
    attempts[0]!.events.onProgress({ phase: 'failed', message: 'given up' });
    expect(joining()).toEqual(COMPARE);
  });

  it.each<MembershipAction>([
    { action: 'leave' },
    { action: 'approve', id: 'x' },
    { action: 'remove', id: 'x' },
  ])('refuses %o', async (action) => {
    expect(await setup().unjoined.request('manage', { action })).toMatchObject({ ok: false, code: 'noShop' });
  });
});

describe('a former member', () => {
  it('reports its former shop and must start over first', async () => {
    const former = { shop: 'Northside', message: 'This computer was removed from Northside.' };
    const { unjoined, done } = setup({ former });
    expect(unjoined.health().unjoined?.former).toEqual(former);
    const create = { action: 'create', shop: 'Northside', name: 'Office' } as const;
    expect(await unjoined.request('manage', { action: create })).toMatchObject({
      ok: false,
      code: 'hasPreviousData',
    });
    await unjoined.request('manage', { action: { action: 'startOver' } });
    expect(done).toEqual(['start over']);
  });
});
