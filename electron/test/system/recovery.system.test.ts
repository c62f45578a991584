/** Recovery from a lost majority, with real processes. Those on loopback have no mDNS. */
import { cp, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { MembershipResponse } from '#shared/contract/membership-rest.ts';
import type { MembershipAction, RecoveryPlan } from '#shared/contract/membership.ts';
import { filesDir } from '../../node/data-dir/access.ts';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import { gcode, sha256 } from '../../files/library/testing/gcode.ts';
import { addPrinter, addPrinterWithRetry } from '../support/add-printer.ts';
import { readKeyFile, sendAsOwner } from '../support/canary.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { freePorts } from '../support/free-ports.ts';
import {
  bootstrapShop,
  createComputer,
  createInvitation,
  createNetwork,
  isActiveMember,
} from '../support/lan-setup.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { createShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

const FILE = gcode('lid');

type Result = { ok?: true; code?: string; recovery?: RecoveryPlan; invitation?: { text: string } };
const manage = async (url: string, action: MembershipAction) =>
  (await (await sendAsOwner(url, 'POST', '/membership', action)).json()) as Result;
const read = async (url: string, path: string) => (await fetchAsOwner(`${url}/api${path}`)).text();
const membership = async (url: string) =>
  MembershipResponse.parse(JSON.parse(await read(url, '/v2/membership')));
const notices = async (url: string) =>
  (await membership(url)).warnings.map(({ code }) => code).filter((code) => code.startsWith('recovered'));
const told = (url: string) => until('a notice', async () => (await notices(url))[0]);
const hasPrinter = (url: string, id: string) =>
  until(id, async () => (await read(url, '/v1/printers')).includes(id));
const servesFile = (url: string) =>
  until('the file', async () => (await read(url, `/v2/files/${sha256(FILE)}/content`)) === FILE.toString());
const upload = (url: string) =>
  until(
    'an upload',
    async () => (await fetchAsOwner(`${url}/api/v2/files?name=lid.gcode`, { method: 'POST', body: FILE })).ok,
  );
const recover = (url: string) =>
  until('a recovery', async () => (await manage(url, { action: 'recover' })).recovery);

async function cli(data: string, ...args: string[]): Promise<string> {
  const child = startEntry('printraft', ['--data', data, ...args]);
  await child.ended;
  return child.stdout + child.stderr;
}

/** Uses new ports each time, like a computer whose address has changed. */
async function start(data: string, ...args: string[]) {
  const [http = '', peerAddress = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const child = startEntry('headless', ['--data', data, '--http', http, '--link', peerAddress, ...args]);
  await child.waitForOutput(/ · http:\/\//);
  return { child, url: `http://${http}` };
}

async function approve(member: string, joiner: string): Promise<void> {
  const { id } = await until('a request', async () => (await membership(member)).membership?.requests[0]);
  await until('the code', async () => (await membership(joiner)).unjoined?.joining.phase === 'compare');
  await manage(joiner, { action: 'confirm' });
  await manage(member, { action: 'approve', id });
}

it('continues without a dead creator, which is told when it returns and rejoins', async ({ annotate }) => {
  const office = await createTempDir();
  const bench = await createTempDir();
  let creator = await start(office, '--create', 'Northside', '--name', 'Office');
  await addPrinterWithRetry(creator.url, 'before');
  const { invitation } = await manage(creator.url, {
    action: 'invite',
    label: '',
    kind: 'invitation',
    uses: 2,
    hours: 1,
  });
  const { url } = await start(bench, '--join', invitation?.text ?? '', '--name', 'Bench');
  await hasPrinter(url, 'before');
  await upload(creator.url);
  await servesFile(url);
  await sendAsOwner(url, 'PUT', '/secrets/printer', { value: 'secret' });
  const key = await until('the shop key', () => readKeyFile(bench));
  expect(await cli(bench, 'recover', '--yes')).toContain('does not need to be recovered');

  await creator.child.kill();
  const diedAt = performance.now();
  await rm(filesDir(bench), { recursive: true });
  await until('read-only', async () => (await membership(url)).mode === 'readOnly');
  expect(await manage(url, { action: 'leave' })).toMatchObject({ code: 'needsMajority' });
  expect(await cli(bench, 'recover')).toMatch(
    /Lost: Office[^]*Changes made since \d[^]*Nothing has been changed/,
  );
  expect((await membership(url)).mode).toBe('readOnly');
  const askedAt = performance.now();
  expect(await cli(bench, 'recover', '--yes')).toContain('accepts changes again');
  await addPrinterWithRetry(url, 'after');
  const since = (time: number) => Math.round(performance.now() - time);
  await annotate(`Writable ${since(diedAt)} ms after the kill and ${since(askedAt)} ms after the command.`);

  // Without the idempotency key, this would be a duplicate.
  expect(await addPrinter(url, 'before')).toBe(201);
  expect(await membership(url)).toMatchObject({ mode: 'standalone', membership: { invitations: [] } });
  expect(await readKeyFile(bench)).toEqual(key);
  expect(await read(url, '/v2/activity')).toContain('member.recover');
  expect(await read(url, '/v2/settings')).toContain('"printerControl":false');
  expect(await cli(bench, 'settings', '--printer-control', 'on')).toContain('Printer control: on');

  creator = await start(office);
  expect(await told(creator.url)).toBe('recoveredElsewhere');
  expect(await cli(office, 'status')).toMatch(/recovered on Bench.*printraft recover rejoin/);
  await until('a warning on the other side', async () =>
    (await read(url, '/v2/membership')).includes('"oldShopRunning","names":["Office"]'),
  );
  await creator.child.kill('SIGTERM');
  creator = await start(office);
  await addPrinterWithRetry(creator.url, 'stranded');
  const started = await fetchAsOwner(`${creator.url}/api/v2/jobs/J/start`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': 'start-once' },
    body: '{}',
  });
  expect(await started.json()).toMatchObject({ status: 409, code: 'superseded' });
  expect(await notices(url)).toEqual([]);
  expect(await cli(office, 'recover', 'rejoin')).toContain('Your code is');
  await approve(url, creator.url);
  await hasPrinter(creator.url, 'after');
  expect(await read(creator.url, '/v1/printers')).not.toContain('stranded');
  const archive = (await readdir(office)).find((name) => name.startsWith('former-')) ?? '';
  expect(await readFile(join(office, archive, 'records.json'), 'utf8')).toContain('stranded');
  await servesFile(url);
});

it("takes another survivor's log, files and shop key, and that survivor follows", async () => {
  const shop = await createShop({ workstations: 5 });
  onTestFinished(() => shop.stopAll());
  const ahead = shop.url(1);
  const behind = shop.url(5);
  await Promise.all([1, 2, 3].map((number) => shop.start(number)));
  await upload(ahead);
  await until(
    'a secret',
    async () => (await sendAsOwner(ahead, 'PUT', '/secrets/printer', { value: 'secret' })).ok,
  );
  // Its commit index is unlikely to be on disk at the kill.
  await addPrinterWithRetry(ahead, 'latest');
  await shop.killAll();

  await Promise.all([shop.start(1), shop.start(5)]);
  await until('a connection', async () => (await membership(behind)).members[0]?.reachable);
  expect(await recover(behind)).toMatchObject({
    source: 'Workstation 1',
    survivors: ['Workstation 5', 'Workstation 1'],
    missingFiles: 0,
  });
  // The follower is somewhere on its way to the new epoch.
  await shop.killAll();
  await Promise.all([shop.start(1), shop.start(5)]);
  await hasPrinter(behind, 'latest');
  await addPrinterWithRetry(ahead, 'after');
  await hasPrinter(behind, 'after');
  await servesFile(behind);
  expect(await until('the shop key', () => readKeyFile(shop.directory(5)))).toEqual(
    await readKeyFile(shop.directory(1)),
  );
  expect([await notices(ahead), await notices(behind)]).toEqual([[], []]);
});

it('keeps two recoveries apart, and tells both until one rejoins', async () => {
  const shop = await createShop({ workstations: 2 });
  onTestFinished(() => shop.stopAll());
  const first = shop.url(1);
  const second = shop.url(2);
  for (const number of shop.numbers) {
    await shop.killAll();
    await shop.start(number);
    await recover(shop.url(number));
    await addPrinterWithRetry(shop.url(number), `side-${number}`);
  }
  await shop.start(1);
  expect([await told(first), await told(second)]).toEqual(['recoveredTwice', 'recoveredTwice']);
  await hasPrinter(second, 'side-2');
  expect(await read(second, '/v1/printers')).not.toContain('side-1');

  await shop.killAll('SIGTERM');
  await shop.start(1);
  expect(await notices(first)).toEqual(['recoveredTwice']);
  await addPrinterWithRetry(first, 'later');
  await shop.start(2);
  await manage(second, { action: 'rejoin' });
  await approve(first, second);
  await hasPrinter(second, 'side-1');
  expect(await read(first, '/v1/printers')).not.toContain('side-2');
  expect([await notices(first), await notices(second)]).toEqual([[], []]);
});

it('keeps an entry that the survivor never saw committed', async () => {
  const shop = await createShop({ workstations: 2 });
  onTestFinished(() => shop.stopAll());
  await shop.startAll();
  await Promise.all(shop.numbers.map((number) => addPrinterWithRetry(shop.url(number), `before-${number}`)));
  const leader = await shop.waitForLeader();
  shop.signal(3 - leader, 'SIGSTOP');
  expect(await addPrinter(shop.url(leader), 'uncommitted')).not.toBe(201);
  await recover(shop.url(leader));
  await hasPrinter(shop.url(leader), 'uncommitted');
});

it('recovers when the only other voter has been rolled back', async () => {
  const shop = await createShop({ workstations: 3 });
  onTestFinished(() => shop.stopAll());
  const copy = await createTempDir();
  await Promise.all([shop.start(1), shop.start(2)]);
  await addPrinterWithRetry(shop.url(2), 'before');
  await shop.kill(2, 'SIGTERM');
  await cp(shop.directory(2), copy, { recursive: true });
  await shop.start(2);
  await addPrinterWithRetry(shop.url(2), 'forgotten');
  await shop.killAll('SIGTERM');
  await rm(shop.directory(2), { recursive: true });
  await cp(copy, shop.directory(2), { recursive: true });

  await Promise.all([shop.start(1), shop.start(2)]);
  expect(await recover(shop.url(2))).toMatchObject({ source: 'Workstation 1', lost: ['Workstation 3'] });
  await addPrinterWithRetry(shop.url(1), 'after');
  await hasPrinter(shop.url(2), 'forgotten');
});

it.runIf(canCreateNetworks)(
  'keeps a working shop writable, but starts nothing there, when the other side of a partition recovers',
  async ({ annotate }) => {
    const lan = createNetwork();
    const office = await bootstrapShop(lan);
    const bench = await createComputer(lan, 2);
    bench.start('--join', await createInvitation(office, 'invitation'));
    await until('the join', () => isActiveMember(bench, 2));
    await until('a write', () => bench.addPrinter('before'));

    office.host.moveToSide('B');
    const cutAt = performance.now();
    await until('a recovery', async () => (await bench.manage({ action: 'recover' })).ok);
    await until('a write', () => bench.addPrinter('on-bench'));
    await annotate(`Writable ${Math.round(performance.now() - cutAt)} ms after the creator went silent.`);

    office.host.moveToSide('A');
    await until('a notice', async () =>
      (await office.healthWarnings()).some(({ code }) => code === 'recoveredElsewhere'),
    );
    expect(await office.addPrinter('on-office')).toBe(true);
    expect(await office.request('GET', '/api/v1/printers')).not.toContain('on-bench');
    expect(await bench.request('GET', '/api/v1/printers')).not.toContain('on-office');
    expect(await office.request('GET', '/api/v2/health')).toContain('no print starts here');
    const isWarned = async () => (await bench.healthWarnings()).some(({ code }) => code === 'oldShopRunning');
    await until('a warning on the other side', isWarned);
    await bench.manage({ action: 'staySeparate' });
    expect(await isWarned()).toBe(false);
    await office.manage({ action: 'staySeparate' });
    expect(await office.healthWarnings()).not.toContainEqual(
      expect.objectContaining({ code: 'recoveredElsewhere' }),
    );
  },
  180_000,
);
