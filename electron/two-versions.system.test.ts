/** An update goes from machine to machine, while the shop works: what an older program and today's do with each other. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, afterAll, expect, it, onTestFinished } from 'vitest';
import { MISCOUNTED } from '../shared/domain/testing/miscounted.ts';
import { OVERDONE } from '../shared/domain/testing/overdone.ts';
import { spoolChange, spoolChanges, STARTED } from '../shared/domain/testing/spool-changes.ts';
import { createKeyStore } from './membership/identity/key-store.ts';
import { unpackOlder } from './testing/older/unpack.ts';
import { createShop, type ShopProcesses, startShop } from './testing/shop-processes.ts';
import { until } from './testing/until.ts';

/** More than the workstations apply between two comparisons of what they hold. */
const MANY = 1_200;
const WRITERS = 24;

let place = '';
/** The last program of each version of the rules. */
const older = { 2: '', 3: '', 4: '', 5: '', 8: '', 9: '' };
beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), 'printraft-older-'));
  older[2] = await unpackOlder(2, place);
  older[3] = await unpackOlder(3, place);
  older[4] = await unpackOlder(4, place);
  older[5] = await unpackOlder(5, place);
  older[8] = await unpackOlder(8, place);
  older[9] = await unpackOlder(9, place);
});
afterAll(() => rm(place, { recursive: true, force: true }));

/** A shop that was founded by an older program, and which of its machines still run that. */
async function oldShop(rules: keyof typeof older) {
  const outdated = new Set([1, 2, 3]);
  const shop = await createShop({ program: (number) => (outdated.has(number) ? older[rules] : null) });
  onTestFinished(() => shop.stopAll());
  const path = join(shop.root, 'cluster.json');
  const file = JSON.parse(await readFile(path, 'utf8')) as Record<string, unknown>;
  await writeFile(path, JSON.stringify({ ...file, v: rules === 2 ? undefined : rules }));
  await shop.startAll();
  await shop.untilLed();
  const update = async (number: number) => {
    outdated.delete(number);
    await shop.restart(number, 'SIGTERM');
    await shop.untilLed();
  };
  return { shop, outdated, update };
}

async function send(url: string, path: string, body: object, headers: Record<string, string> = {}) {
  const response = await fetch(url + path, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
  });
  return { status: response.status, body: (await response.json()) as Record<string, unknown> };
}

const command = (shop: ShopProcesses, number: number, body: object) =>
  send(shop.url(number), '/api/v2/commands', body, {
    'idempotency-key': `key-${Math.random()}`,
    operator: 'Ada',
  });
const get = (shop: ShopProcesses, number: number, path: string): Promise<unknown> =>
  until(`${path} of workstation ${number}`, async () => {
    const response = await fetch(shop.url(number) + path);
    return response.ok && (response.json() as Promise<unknown>);
  });

/** Printers, spools and jobs that start and finish, on all machines at once. */
async function work(shop: ShopProcesses, name: string, count: number): Promise<void> {
  const one = async (writer: number) => {
    const url = shop.url(1 + (writer % 3));
    const id = `${name}-${writer}`;
    const [printer, spool] = [`P-${id}`, `S-${id}`];
    expect(
      (await send(url, '/api/v1/printers', { id: printer, company: 'Prusa', model: 'MK4' })).status,
    ).toBe(201);
    const weights = { total_weight_in_grams: 1_000, remaining_weight_in_grams: 900.5 };
    await send(url, '/api/v1/filaments', { id: spool, type: 'PETG', color: `Colour ${writer}`, ...weights });
    for (let n = 0; n < count / WRITERS / 3; n++) {
      const job = {
        id: `J-${id}-${n}`,
        printer_id: printer,
        filament_id: spool,
        filepath: 'a.gcode',
        print_weight_in_grams: 3,
      };
      expect((await send(url, '/api/v1/jobs', job)).status).toBe(201);
      for (const status of ['Running', n % 4 === 0 ? 'Cancelled' : 'Done']) {
        const path = `/api/v1/jobs/${job.id}/status`;
        const headers = { 'content-type': 'application/json' };
        const response = await fetch(url + path, {
          method: 'PATCH',
          headers,
          body: JSON.stringify({ status }),
        });
        expect([response.status, await response.json()]).toEqual([200, { success: true }]);
      }
    }
  };
  await Promise.all(Array.from({ length: WRITERS }, (_, writer) => one(writer)));
}

async function sameEverywhere(shop: ShopProcesses): Promise<void> {
  for (const path of ['/api/v1/printers', '/api/v1/filaments', '/api/v1/jobs']) {
    const [first, ...others] = await Promise.all(shop.numbers.map((number) => get(shop, number, path)));
    for (const other of others) expect(other).toEqual(first);
  }
}

const news = { type: 'filament.create', material: 'PLA-CF', colour: 'Black', densityMgPerCm3: 1_290 };

it('works in a shop of both, and has what is new once all are updated', async () => {
  const { shop, outdated, update } = await oldShop(2);
  await work(shop, 'old', 120);
  await update(1);
  await work(shop, 'one', MANY);
  await sameEverywhere(shop);
  // They have compared what they hold by now: whoever held something else would have said so and been gone for a moment.
  for (const number of shop.numbers) expect(shop.stderr(number)).not.toMatch(/had come to differ/);
  expect(await command(shop, 1, news)).toMatchObject({ status: 409, body: { code: 'tooNew' } });
  const plain = { type: 'printer.create', id: 'plain', maker: 'Prusa', model: 'MK4S' };
  expect(await command(shop, 1, plain)).toMatchObject({ status: 201 });

  await update(2);
  expect(await command(shop, 2, news)).toMatchObject({ status: 409 });
  await until('who is waited for', async () =>
    JSON.stringify(await get(shop, 1, '/api/v2/membership')).includes('update PrintRaft there'),
  );
  await update(3);
  expect(outdated.size).toBe(0);
  await until('the newer rules', async () => (await command(shop, 2, news)).status === 201);
  await work(shop, 'new', MANY);
  await sameEverywhere(shop);
  const filaments = JSON.stringify(await get(shop, 3, '/api/v2/filaments?limit=500'));
  expect(filaments).toContain('PLA-CF');
  for (const number of shop.numbers) expect(shop.stderr(number)).not.toMatch(/had come to differ/);
});

it('says *update* where it was away for too long, and goes on once it is updated', async () => {
  const { shop, outdated, update } = await oldShop(2);
  await work(shop, 'old', 120);
  // The third is updated too, but goes off before the second is, and comes back as it was before.
  await update(1);
  await update(3);
  // The first has heard by then that the third knows the newer rules: it waits for the second alone.
  await until('who is waited for', async () =>
    JSON.stringify(await get(shop, 1, '/api/v2/membership')).includes('waits for Workstation 2:'),
  );
  await shop.kill(3, 'SIGTERM');
  outdated.add(3);
  await update(2);
  // The first alone knows what the third ran: were the second to lead, it would wait for the third.
  while ((await shop.untilLed()) !== 1) await shop.restart(2, 'SIGTERM');
  await until('the newer rules', async () => (await command(shop, 1, news)).status === 201);
  const away = shop.spawn(3);
  await away.ended;
  expect(shop.stderr(3)).toMatch(/update PrintRaft/);
  // Again: it does not get past what it cannot read.
  expect(await shop.spawn(3).ended).toMatchObject({ code: 1 });
  outdated.delete(3);
  await shop.start(3);
  await until('its records', async () =>
    JSON.stringify(await get(shop, 3, '/api/v2/filaments')).includes('PLA-CF'),
  );
});

it('takes a start back once all workstations know how', async () => {
  const { shop, update } = await oldShop(3);
  await work(shop, 'old', 120);
  await command(shop, 1, { type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' });
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  await command(shop, 1, { type: 'spool.create', id: 'S', filament, totalMg: 1_000, remainingMg: 1_000 });
  await command(shop, 1, { type: 'job.create', id: 'J', file: 'a.gcode', weightMg: 10, spool: 'S' });
  await update(1);
  expect(await command(shop, 1, { type: 'job.start', id: 'J', printer: 'P' })).toMatchObject({ status: 200 });
  const { items } = (await get(shop, 1, '/api/v2/activity?limit=1')) as { items: { id: string }[] };
  const undo = { type: 'activity.undo', id: items[0]?.id };
  expect(await command(shop, 1, undo)).toMatchObject({ status: 409, body: { code: 'tooNew' } });
  await work(shop, 'one', MANY);
  await update(2);
  await update(3);
  await until('the newer rules', async () => (await command(shop, 2, undo)).status === 200);
  await sameEverywhere(shop);
  expect(await get(shop, 3, '/api/v2/jobs/J')).toMatchObject({ status: 'Queued' });
  for (const number of shop.numbers) expect(shop.stderr(number)).not.toMatch(/had come to differ/);
});

it('books what a scale tells of a running print on that print once all workstations know how', async () => {
  const { shop, update } = await oldShop(4);
  await command(shop, 1, { type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' });
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  const full = { totalMg: 100_000, remainingMg: 100_000 };
  await command(shop, 1, { type: 'spool.create', id: 'S', filament, ...full });
  await command(shop, 1, {
    type: 'job.create',
    id: 'J',
    file: 'a',
    weightMg: 10,
    spool: 'S',
    copies: 900,
    estimateSeconds: 1,
  });
  const remaining = async () =>
    ((await get(shop, 1, '/api/v2/spools/S')) as { remainingMg: number }).remainingMg;
  /** What is gone after a print of 10 mg in the middle of which the scale finds 6 mg less. */
  const gone = async () => {
    const before = await remaining();
    const start = { type: 'job.start', id: 'J', printer: 'P', cleared: true };
    expect(await command(shop, 1, start)).toMatchObject({ status: 200 });
    // It has to have taken as much by its estimate.
    await pause(1_000);
    await command(shop, 1, { type: 'spool.weigh', id: 'S', remainingMg: before - 6 });
    await command(shop, 1, { type: 'job.finish', id: 'J' });
    return before - (await remaining());
  };
  await update(1);
  expect(await gone()).toBe(16);
  await work(shop, 'one', MANY);
  await sameEverywhere(shop);
  await update(2);
  await update(3);
  await until('the newer rules', async () => (await gone()) === 10);
  await work(shop, 'new', MANY);
  await sameEverywhere(shop);
  for (const number of shop.numbers) expect(shop.stderr(number)).not.toMatch(/had come to differ/);
});

it('promises nothing of a retired spool once all workstations know not to', async () => {
  const { shop, update } = await oldShop(5);
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  const full = { filament, totalMg: 100_000, remainingMg: 100_000 };
  for (const body of [
    { type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' },
    { type: 'spool.create', id: 'S1', ...full },
    { type: 'spool.create', id: 'S2', ...full },
    { type: 'job.create', id: 'J', file: 'a', weightMg: 10, spool: 'S1' },
    { type: 'job.start', id: 'J', printer: 'P' },
    { type: 'job.changeSpool', id: 'J', spool: 'S2' },
    { type: 'spool.retire', id: 'S1' },
  ])
    expect((await command(shop, 1, body)).status).toBeLessThan(300);
  let copies = 1;
  const oneMore = () => command(shop, 1, { type: 'job.edit', id: 'J', copies: ++copies });
  await update(1);
  expect(await oneMore()).toMatchObject({ status: 200 });
  await work(shop, 'one', MANY);
  await sameEverywhere(shop);
  await update(2);
  await update(3);
  await until('the newer rules', async () => (await oneMore()).body.code === 'retired');
  await sameEverywhere(shop);
  for (const number of shop.numbers) expect(shop.stderr(number)).not.toMatch(/had come to differ/);
});

it('corrects what earlier rules left promised once all workstations are updated', async () => {
  const { shop, update } = await oldShop(5);
  for (const body of [...MISCOUNTED, { type: 'job.cancel', id: 'J' }])
    expect((await command(shop, 1, body)).status).toBeLessThan(300);
  const promisedAt = async (number: number) =>
    ((await get(shop, number, '/api/v2/spools/S1')) as { reservedMg: number }).reservedMg;
  await update(1);
  await update(2);
  expect(await promisedAt(1)).toBe(100_000);
  await update(3);
  for (const number of shop.numbers)
    await until('the correction', async () => (await promisedAt(number)) === 0);
  await work(shop, 'new', MANY);
  await sameEverywhere(shop);
  for (const number of shop.numbers) expect(shop.stderr(number)).not.toMatch(/had come to differ/);
});

it('takes an edit of the copies back only once when all workstations know not to do it again', async () => {
  const { shop, update } = await oldShop(8);
  await update(1);
  for (const body of OVERDONE.copiesTwice) expect((await command(shop, 1, body)).status).toBeLessThan(300);
  await update(2);
  expect(await get(shop, 3, '/api/v2/jobs/J')).toMatchObject({ copies: 9 });
  await update(3);
  const again = () => command(shop, 1, { type: 'activity.undo', id: '7' });
  await until('the newer rules', async () => (await again()).body.code === 'changedSince');
  await sameEverywhere(shop);
});

it('bounds the changes of spool in a print only when all workstations do', async () => {
  const { shop, update } = await oldShop(9);
  await update(1);
  await update(2);
  for (const body of [...STARTED, ...spoolChanges(40)])
    expect((await command(shop, 1, body)).status).toBeLessThan(300);
  await update(3);
  let nth = 40;
  const again = () => command(shop, 1, spoolChange((nth += 1)));
  await until('the newer rules', async () => (await again()).body.code === 'tooManySpoolChanges');
  await sameEverywhere(shop);
});

/** Has the first one lead, and remove the third; resolves when the second has the key that follows. */
async function removeThird(shop: ShopProcesses): Promise<void> {
  const manage = async (action: object) =>
    expect((await send(shop.url(1), '/api/v2/membership', action)).body).toMatchObject({ ok: true });
  // Whoever quits hands over to one that is always on.
  await manage({ action: 'pin', id: shop.id(1), pinned: true });
  for (let leader; (leader = await shop.untilLed()) !== 1;) await shop.restart(leader, 'SIGTERM');
  await manage({ action: 'remove', id: shop.id(3) });
  // It keeps a key only once it has applied the entry that vouches for it.
  const store = createKeyStore(shop.directory(2));
  await until('the new key', async () => (await store.readAuthorities()).length === 2);
}

it('gives the key that follows a removal to an older program', async () => {
  const { shop, update } = await oldShop(5);
  await update(1);
  await removeThird(shop);
});

it('gives the key that follows a removal under today’s rules as well', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  await removeThird(shop);
});
