import { rm } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { inspect } from 'node:util';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { OWNER, type Principal, V1_CLIENT, viaV1 } from '#shared/domain/access/permissions.ts';
import { ROLES } from '#shared/domain/access/schema.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import { ADMIN, OPERATOR, PEOPLE, SUBMITTER, token, user, VIEWER } from '#shared/domain/testing/people.ts';
import { job, printer } from '#shared/domain/testing/shop-fixture.ts';
import { createSolo, type Solo } from '../test/support/solo.ts';
import { authorize, Forbidden, Unauthenticated } from './authorize.ts';
import { LibraryError } from './library-interface.ts';
import { COMMAND_CASES, type Level, MEMBERSHIP_ACTIONS, reaches } from './testing/access-cases.ts';

/** Has a person and a token for each role. */
function shop(): Solo {
  const solo = createSolo();
  for (const command of [...PEOPLE, ...ROLES.map((role) => token(role, role))]) solo.report(command);
  onTestFinished(() => rm(solo.filesDirectory, { recursive: true, force: true }));
  return solo;
}

const lastActivity = ({ shop: { archive } }: Solo) => archive.activity.at(archive.activity.length - 1);
/** A submitter cannot choose an id. */
const OWN_JOB = job('', { id: undefined });
const GCODE = Buffer.from('G28\nG1 X10 Y10 E1\n');

async function isAllowed(request: Promise<unknown>): Promise<boolean> {
  try {
    await request;
  } catch (error) {
    if (error instanceof Forbidden) return false;
    if (!(error instanceof LibraryError)) throw error;
  }
  return true;
}

describe.each<{ level: Level; principal: Principal }>([
  { level: 'owner', principal: OWNER },
  ...ROLES.map((level, n) => ({ level, principal: { kind: 'user', id: `U-000${n + 1}` } as const })),
  ...ROLES.map((level, n) => ({ level, principal: { kind: 'token', id: `T-000${n + 1}` } as const })),
])('$level ($principal.kind)', ({ level, principal }) => {
  it('can send exactly the expected commands, alone or in a batch', async () => {
    for (const { command, lowest } of COMMAND_CASES) {
      const batch = CommandSchema.safeParse({ type: 'batch', commands: [OWN_JOB, command] }).data;
      for (const sent of batch ? [command, batch] : [command])
        expect(await isAllowed(authorize(shop(), principal).execute(sent)), command.type).toBe(
          reaches(level, lowest),
        );
    }
  });

  it('gets the same decisions from the state machine', async () => {
    for (const { command, lowest } of COMMAND_CASES) {
      const result = await shop().execute(command, { principal });
      expect(result.ok || result.refusal.code !== 'forbidden', command.type).toBe(reaches(level, lowest));
    }
  });

  it('changes membership and sees join codes only as an admin', async () => {
    const solo = shop();
    const client = authorize(solo, principal);
    const isAdmin = reaches(level, 'admin');
    for (const action of MEMBERSHIP_ACTIONS) expect(await isAllowed(client.manage(action))).toBe(isAdmin);
    expect(solo.managed).toEqual(isAdmin ? MEMBERSHIP_ACTIONS : []);
    const listener = vi.fn();
    client.watchHealth(listener);
    const requests = [{ id: 'r', name: 'New', host: '10.0.0.2', digits: '123456' }];
    solo.setHealth({ membership: { requests, invitations: [], reasons: [] } });
    expect(client.health().membership?.requests ?? []).toEqual(isAdmin ? requests : []);
    expect(listener).toHaveBeenCalledWith(client.health());
  });

  it('transfers files only as a submitter or higher', async () => {
    const { library } = authorize(shop(), principal);
    expect(await isAllowed(library.add('a.gcode', Readable.from([GCODE])))).toBe(reaches(level, 'submitter'));
    expect(await isAllowed(library.openContent('missing'))).toBe(reaches(level, 'submitter'));
    expect(await isAllowed(library.openThumbnail('missing'))).toBe(true);
  });
});

it('allows the v1 client only the commands of the original API, until that is turned off', async () => {
  const solo = shop();
  await solo.execute({ type: 'settings.edit', v1Enabled: true });
  const client = authorize(solo, V1_CLIENT);
  const allowed = [];
  for (const { command } of COMMAND_CASES)
    if (await isAllowed(client.execute(command))) allowed.push(command.type);
  expect(allowed).toEqual([
    'spool.create',
    'printer.create',
    'job.create',
    'job.start',
    'job.finish',
    'job.cancel',
  ]);
  await expect(client.manage({ action: 'leave' })).rejects.toThrow(Forbidden);
  await expect(authorize(solo, viaV1(VIEWER)).execute(job('J'))).rejects.toThrow(Forbidden);
  await solo.execute({ type: 'settings.edit', v1Enabled: false });
  await expect(client.execute(job('J'))).rejects.toThrow(Unauthenticated);
});

it("refuses a batch that names someone else's job, and applies none of it", async () => {
  const solo = shop();
  await solo.execute(job('other'));
  const batch = CommandSchema.parse({
    type: 'batch',
    commands: [OWN_JOB, { type: 'job.cancel', id: 'other' }],
  });
  expect(await authorize(solo, SUBMITTER).execute(batch)).toMatchObject({
    refusal: { params: { refusal: { code: 'notYours' } } },
  });
  expect([...solo.shop.jobs.keys()]).toEqual(['other']);
});

it('applies a demotion and a removal to an open connection, without writing to the log', async () => {
  const solo = shop();
  const client = authorize(solo, OPERATOR);
  const changes = vi.fn();
  client.watch({ changes, reset: vi.fn() });
  const { appliedIndex } = solo;
  solo.report({ type: 'user.edit', id: OPERATOR.id, role: 'viewer' });
  await expect(client.execute(printer('P'))).rejects.toThrow(Forbidden);
  solo.report({ type: 'user.remove', id: OPERATOR.id });
  await expect(client.execute(printer('P'))).rejects.toThrow(Unauthenticated);
  expect(changes).toHaveBeenCalledOnce();
  expect(solo.appliedIndex).toBe(appliedIndex + 2);
});

it('refuses an upload whose sender is demoted before it ends', async () => {
  const solo = shop();
  const upload = authorize(solo, SUBMITTER).library.add('a.gcode', Readable.from([GCODE]));
  solo.report({ type: 'user.edit', id: SUBMITTER.id, role: 'viewer' });
  await expect(upload).rejects.toThrow(Forbidden);
  expect(solo.shop.files.size).toBe(0);
});

it('gives each principal its own idempotency keys', async () => {
  const solo = shop();
  await solo.execute({ type: 'settings.edit', v1Enabled: true });
  const command = { type: 'printer.create', maker: 'Prusa', model: 'MK4S' } as const;
  const clients = [OWNER, ADMIN, OPERATOR, V1_CLIENT].map((principal) => authorize(solo, principal));
  for (const client of [...clients, ...clients]) await client.execute(command, { key: 'shared-key' });
  expect(solo.shop.printers.size).toBe(4);
  for (const [n, client] of clients.entries())
    expect([...client.resultsByKeyPrefix('shared-')]).toMatchObject([
      ['key', { ok: true, id: `PR-000${n + 1}` }],
    ]);
});

it('hides hashes even from the owner', () => {
  const solo = shop();
  const client = authorize(solo, OWNER);
  const changes = vi.fn();
  client.watch({ changes, reset: vi.fn() });
  solo.report(user('Eve', 'viewer'));
  expect(inspect(solo.shop, { depth: null })).toContain('password-hash');
  expect(client.shop.readSnapshot().credentials.size).toBe(0);
  for (const seen of [client.shop, changes.mock.calls]) {
    expect(inspect(seen, { depth: null })).toContain('Eve');
    expect(inspect(seen, { depth: null })).not.toContain('-hash');
  }
});

describe('the activity log', () => {
  it('names the authenticated actor, whatever the client claims', async () => {
    const solo = shop();
    const claim = { operator: 'Ada', principal: ADMIN };
    await authorize(solo, SUBMITTER).execute(OWN_JOB, claim);
    expect(lastActivity(solo)).toMatchObject({ operator: 'Sam', principal: SUBMITTER });
    await authorize(solo, OWNER).execute(job('K'), claim);
    expect(lastActivity(solo)).toMatchObject({ operator: '', principal: OWNER });
    await authorize(solo, OPERATOR).library.add('a.gcode', Readable.from([GCODE]), claim);
    expect(lastActivity(solo)).toMatchObject({ operator: 'Olga', principal: OPERATOR });
  });

  it('keeps the selected name in a shop without people', async () => {
    const solo = createSolo();
    await authorize(solo, OWNER).execute(job('J'), { operator: 'Ben' });
    expect(lastActivity(solo)?.operator).toBe('Ben');
    expect(lastActivity(solo)).not.toHaveProperty('principal');
  });
});
