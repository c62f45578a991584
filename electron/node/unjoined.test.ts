import { describe, expect, it } from 'vitest';
import type { MembershipAction, JoinProgress, DiscoveredShop } from '../../shared/contract/membership.ts';
import type { JoinMethod, JoinAttemptEvents } from '../cluster/join-client.ts';
import { createUnjoinedWorkstation, type UnjoinedPorts } from './unjoined.ts';

const NORTHSIDE: DiscoveredShop = {
  clusterId: 'c-1',
  shop: 'Northside',
  workstations: [{ name: 'Office', address: { host: '10.0.0.1', port: 7100 } }],
};

/** An unjoined workstation whose join attempts the test controls. */
function setup(fields: Partial<UnjoinedPorts> = {}) {
  const attempts: { way: JoinMethod; name: string; events: JoinAttemptEvents; said: string[] }[] = [];
  const done: string[] = [];
  let seen: readonly DiscoveredShop[] = [];
  let changed: () => void = () => undefined;
  const lobby = createUnjoinedWorkstation({
    name: 'CNC-PC',
    former: null,
    findings: [{ code: 'restOff', why: 'The port is taken.' }],
    shops: () => seen,
    watchShops: (listener) => {
      changed = listener;
      return () => undefined;
    },
    found: (shop, name) => {
      done.push(`found ${shop} as ${name}`);
      return Promise.resolve(true);
    },
    join: (way, name, events) => {
      const said: string[] = [];
      attempts.push({ way, name, events, said });
      return { confirm: () => said.push('confirm'), cancel: () => said.push('cancel') };
    },
    startOver: () => {
      done.push('start over');
      return Promise.resolve();
    },
    ...fields,
  });
  const see = (...shops: readonly DiscoveredShop[]) => {
    seen = shops;
    changed();
  };
  const joining = () => lobby.health().lobby?.joining;
  return { lobby, attempts, done, see, joining };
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
    const { lobby, attempts } = setup({ found: () => Promise.resolve(false) });
    await lobby.manage({ action: 'joinWith', invitation: 'PR1', name: 'A' });
    expect(await lobby.manage({ action: 'found', shop: 'Own', name: 'A' })).toMatchObject({ code: 'inShop' });
    expect(attempts[0]?.said).toEqual(['cancel']);
  });

  it('lists discovered shops, takes no action on its own and serves no records', async () => {
    const { lobby, attempts, done, see } = setup();
    const updates: unknown[] = [];
    lobby.watchHealth(({ lobby: now }) => updates.push(now?.shops));
    see(NORTHSIDE);
    expect(updates).toEqual([[NORTHSIDE]]);
    expect(lobby.health()).toMatchObject({
      mode: 'noShop',
      findings: [{ code: 'restOff', why: 'The port is taken.' }],
    });
    await expect(lobby.barrier()).rejects.toThrow(/no shop yet/);
    expect([attempts, done]).toEqual([[], []]);
  });

  it('creates a shop on request', async () => {
    const { lobby, done } = setup();
    await lobby.manage({ action: 'found', shop: 'Northside', name: 'Office' });
    expect(done).toEqual(['found Northside as Office']);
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
  ])('joins %s', async (_, action, way) => {
    const { lobby, attempts, see } = setup();
    see(NORTHSIDE);
    expect(await lobby.manage(action)).toMatchObject({ ok: true });
    expect(attempts).toMatchObject([{ way, name: 'X' }]);
  });

  it('refuses to join a shop that has not been discovered', async () => {
    const { lobby } = setup();
    const result = await lobby.manage({ action: 'join', name: 'X', clusterId: 'c-1' });
    expect(result).toMatchObject({ ok: false, code: 'notSeen' });
  });

  it('shows the code and forwards confirm and cancel', async () => {
    const { lobby, attempts, joining } = setup();
    await lobby.manage({ action: 'joinWith', name: 'X', invitation: 'PR1-ABC' });
    const [attempt] = attempts;
    attempt!.events.joining(COMPARE);
    expect(joining()).toEqual(COMPARE);
    await lobby.manage({ action: 'confirm' });
    await lobby.manage({ action: 'cancel' });
    expect(attempt!.said).toEqual(['confirm', 'cancel']);
    expect(joining()).toEqual({ phase: 'idle' });
  });

  it('ignores events from a superseded attempt', async () => {
    const { lobby, attempts, joining } = setup();
    await lobby.manage({ action: 'joinWith', name: 'X', invitation: 'one' });
    await lobby.manage({ action: 'joinWith', name: 'X', invitation: 'two' });
    expect(attempts[0]!.said).toEqual(['cancel']);
    attempts[1]!.events.joining(COMPARE);
    attempts[0]!.events.joining({ phase: 'failed', sentence: 'given up' });
    expect(joining()).toEqual(COMPARE);
  });

  it.each<MembershipAction>([
    { action: 'leave' },
    { action: 'approve', id: 'x' },
    { action: 'remove', id: 'x' },
  ])('refuses %o', async (action) => {
    expect(await setup().lobby.manage(action)).toMatchObject({ ok: false, code: 'noShop' });
  });
});

describe('a former member', () => {
  it('reports its former shop and must start over first', async () => {
    const former = { shop: 'Northside', sentence: 'This workstation was removed from Northside.' };
    const { lobby, done } = setup({ former });
    expect(lobby.health().lobby?.former).toEqual(former);
    const found = { action: 'found', shop: 'Northside', name: 'Office' } as const;
    expect(await lobby.manage(found)).toMatchObject({ ok: false, code: 'former' });
    await lobby.manage({ action: 'startOver' });
    expect(done).toEqual(['start over']);
  });
});
