/** What `authorize` does with each request. The cases are written by hand, so that a wrong row fails them. */
import { describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { CONNECTION_REQUESTS, Envelope } from '#shared/contract/protocol.ts';
import { connectionRequest, returns, serviceRequest } from '#shared/contract/request-row.ts';
import { SERVICE_ROWS, type ServiceParams, type ServiceRequest } from '#shared/contract/requests.ts';
import { OWNER, type Permission, permissionsOf } from '#shared/domain/access/permissions.ts';
import { ROLES } from '#shared/domain/access/schema.ts';
import { ADMIN, PEOPLE } from '#shared/domain/testing/people.ts';
import { createSolo } from '../test/support/solo.ts';
import { createUnjoinedStub } from '../test/support/unjoined-stub.ts';
import { authorize, Forbidden } from './authorize.ts';

type Trait = 'confirmed' | 'localOnly' | 'takesOperator';
type Case = { [N in ServiceRequest]: [N, ServiceParams<N>, Permission, ...Trait[]] }[ServiceRequest];

const printer = 'P';
const print = 'P-0001';
const connection = { kind: 'moonraker', url: 'voron.local' } as const;

const CASES: Case[] = [
  [
    'manage',
    { action: { action: 'leave' } },
    'workstations.manage',
    'confirmed',
    'localOnly',
    'takesOperator',
  ],
  ['manage', { action: { action: 'recover' } }, 'workstations.manage', 'localOnly', 'takesOperator'],
  ['lan', {}, 'access.manage'],
  ['lan', { change: { enabled: true } }, 'access.manage', 'confirmed'],
  ['channels', { action: 'list' }, 'settings.manage'],
  ['channels', { action: 'test', id: 'c' }, 'settings.manage', 'confirmed'],
  ['stores', { action: 'list' }, 'settings.manage'],
  ['stores', { action: 'poll', id: 's' }, 'settings.manage', 'confirmed'],
  ['detector', { action: 'read' }, 'settings.manage'],
  ['detector', { action: 'test' }, 'settings.manage', 'confirmed'],
  ['setSecret', { name: 'key', value: 'v' }, 'secrets.manage', 'confirmed'],
  ['setFolder', { path: '/plates' }, 'settings.manage', 'confirmed', 'localOnly'],
  ['setConnection', { printer, connection }, 'printers.manage', 'takesOperator'],
  ['testConnection', { connection }, 'printers.manage'],
  ['discover', {}, 'printers.manage'],
  ['plug', { printer, action: 'remove' }, 'printers.manage', 'takesOperator'],
  ['control', { printer, action: 'pause' }, 'prints.control', 'takesOperator'],
  ['objects', { printer }, 'prints.control'],
  ['record', { printer, action: 'status' }, 'settings.manage'],
  ['readRecording', { printer }, 'settings.manage'],
  ['savePrintFile', { print }, 'files.manage', 'takesOperator'],
  ['savedLogins', { printer }, 'printers.manage'],
  ['temperatures', { printer }, 'shop.view'],
  ['cameraView', { printer, size: 'small', waitMs: 0 }, 'shop.view'],
  ['printThumbnail', { print }, 'shop.view'],
  ['printPhoto', { print }, 'shop.view'],
];

/** `served` stands in for the services. */
function setUp(people = PEOPLE) {
  const solo = createSolo();
  for (const command of people) solo.report(command);
  return { solo, served: vi.spyOn(solo, 'request').mockResolvedValue(null) };
}

describe.each(CASES)('%s %j', (name, params, permission, ...traits) => {
  it(`reaches its service only with ${permission}`, async () => {
    for (const n of ROLES.keys()) {
      const { solo, served } = setUp();
      const principal = { kind: 'user', id: `U-000${n + 1}` } as const;
      const isAllowed = permissionsOf(solo.shop, principal).includes(permission);
      const outcome = await authorize(solo, principal)
        .request(name, params)
        .catch((error: unknown) => error);
      expect(outcome).toEqual(isAllowed ? null : new Forbidden(permission));
      expect(served).toHaveBeenCalledTimes(isAllowed ? 1 : 0);
    }
  });

  it("waits for an admin's confirmation if it must", async () => {
    const { solo, served } = setUp();
    const client = authorize(solo, OWNER, () => Promise.reject(new Error('Sign in.')));
    await client.request(name, params).catch(() => undefined);
    expect(served).toHaveBeenCalledTimes(traits.includes('confirmed') ? 0 : 1);
  });

  it('is refused over the LAN if it must be', async () => {
    const { solo, served } = setUp();
    const result = await authorize(solo, ADMIN, undefined, true).request(name, params);
    expect(result).toEqual(traits.includes('localOnly') ? expect.objectContaining({ ok: false }) : null);
    expect(served).toHaveBeenCalledTimes(traits.includes('localOnly') ? 0 : 1);
  });

  it('believes a claimed name only in a shop without people, and never a claimed principal', async () => {
    const claim = { operator: 'Ben', principal: OWNER };
    const withPeople = setUp();
    await authorize(withPeople.solo, ADMIN).request(name, params, claim);
    expect(withPeople.served.mock.lastCall?.[2]).toEqual({ operator: 'Ada', principal: ADMIN });
    const without = setUp([]);
    await authorize(without.solo, OWNER).request(name, params, claim);
    expect(without.served.mock.lastCall?.[2]).toEqual(
      traits.includes('takesOperator') ? { operator: 'Ben' } : {},
    );
  });
});

it('turns a refusal for a missing permission into Forbidden', async () => {
  const { solo, served } = setUp();
  served.mockResolvedValue({
    ok: false,
    refusal: { code: 'forbidden', params: { permission: 'printers.manage' } },
  });
  await expect(authorize(solo, ADMIN).request('plug', { printer, action: 'remove' })).rejects.toThrow(
    Forbidden,
  );
});

it('answers "no shop yet" without a shop', async () => {
  const unjoined = createUnjoinedStub();
  await expect(unjoined.request('discover', {})).rejects.toThrow('no shop yet');
  expect(await unjoined.request('temperatures', { printer })).toEqual({ samples: [] });
});

it.each(['setSecret', 'setFolder', 'cameraView', 'readRecording'])(
  'does not let a client send %s by name',
  (request) => {
    expect(Envelope.safeParse({ id: 1, request, params: {} }).success).toBe(false);
  },
);

it('gives each name to one row', () => {
  expect(Object.keys(SERVICE_ROWS).filter((name) => name in CONNECTION_REQUESTS)).toEqual([]);
});

it('does not compile a row without a permission', () => {
  const row = { params: z.object({}), result: returns<null>() };
  // @ts-expect-error The permission is missing.
  serviceRequest(row);
  // @ts-expect-error The permission is missing.
  connectionRequest(row);
  // @ts-expect-error Only a connection's own requests can do without one.
  serviceRequest({ ...row, permission: 'none' });
  expect(serviceRequest({ ...row, permission: 'shop.view' }).permission).toBe('shop.view');
});
