/** B's data folder is replaced with an older copy after A and B have acknowledged records that C lacks. */
import { cp, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MembershipResponse } from '#shared/contract/membership-rest.ts';
import { recordsDir } from '../../node/data-dir/access.ts';
import { listDirectory } from '../../platform/files.ts';
import { storagePaths } from '../../cluster/storage/paths.ts';
import { inspect } from '../../cluster/storage/inspect.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

const A = 1;
const B = 2;
const C = 3;
const ids = (prefix: string, length: number) => Array.from({ length }, (_, n) => `${prefix}-${n}`);
const RECORDS = ids('acknowledged', 20);

async function openShop() {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  const backup = join(shop.root, 'backup');
  const post = async (at: number, path: string, body: unknown) => {
    const init = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const response = await fetchAsOwner(shop.url(at) + path, init);
    await response.text();
    return response.status;
  };
  const add = (at: number, id: string) =>
    post(at, '/api/v1/printers', { id, company: 'Prusa', model: 'MK4S' });
  const health = async (at: number) =>
    MembershipResponse.parse(await (await fetchAsOwner(`${shop.url(at)}/api/v2/membership`)).json());
  const records = (at: number) => recordsDir(shop.directory(at));
  return {
    post,
    add,
    health,
    records,
    start: (...numbers: number[]) => Promise.all(numbers.map((at) => shop.start(at))),
    kill: (...numbers: number[]) => Promise.all(numbers.map((at) => shop.kill(at))),
    write: async (at: number, printers: readonly string[]) => {
      for (const id of printers) await until(`${id} to be saved`, async () => (await add(at, id)) < 500);
    },
    /** Resolves with the first linearizable read that succeeds. */
    read: (at: number) =>
      until('a read', async () => {
        const response = await fetchAsOwner(`${shop.url(at)}/api/v1/printers`);
        const text = await response.text();
        return response.ok && text;
      }),
    divergence: async (at: number) =>
      (await health(at)).warnings.find((warning) => warning.code === 'diverged'),
    copyB: () => cp(shop.directory(B), backup, { recursive: true, verbatimSymlinks: true }),
    restoreB: async (how: string) => {
      if (how === 'replaced') await rm(shop.directory(B), { recursive: true });
      await cp(backup, shop.directory(B), { recursive: true, verbatimSymlinks: true });
    },
  };
}
type Shop = Awaited<ReturnType<typeof openShop>>;

/** Leaves B and C running without the records. Only A, which is off, has seen B's later start. */
async function loseRecords(how: string): Promise<Shop> {
  const shop = await openShop();
  await shop.write(B, ['common']);
  await shop.kill(A, B, C);
  await shop.copyB();
  await shop.start(A, B);
  await shop.write(A, RECORDS);
  await shop.kill(A, B);
  await shop.restoreB(how);
  await shop.start(B, C);
  return shop;
}

/** Starts A, and checks that its records are kept, all warn and all reads agree. Returns the warning. */
async function expectDetection(shop: Shop) {
  await shop.start(A);
  expect(await shop.read(A)).toBe(await shop.read(C));
  const warning = await until('a warning on C', () => shop.divergence(C));
  expect(warning.name).toBe('Workstation 1');
  for (const at of [A, B]) expect(await until('a warning', () => shop.divergence(at))).toEqual(warning);
  const { printers } = JSON.parse(await readFile(warning.file, 'utf8')) as { printers: { id: string }[] };
  expect(printers.map(({ id }) => id)).toEqual(['common', ...RECORDS]);
  expect(await readFile(warning.file.replace(/json$/, 'csv'), 'utf8')).toContain(
    `printer.create,printers,${RECORDS.at(-1)}`,
  );
  expect((await shop.health(A)).warnings.map(({ code }) => code)).not.toContain('dataDamaged');
  return warning;
}

describe.each(['replaced', 'overwritten in place'])('a data folder %s', (how) => {
  it('gets no vote from a peer that saw a later start, until it has resynced', async () => {
    const shop = await openShop();
    const evidence = () => readFile(join(shop.records(C), 'boots.json'), 'utf8').catch(() => '');
    await shop.kill(B);
    await shop.copyB();
    await shop.start(B);
    await until('C to see the later start', async () => (await evidence()).includes('"counter":2'));
    await shop.kill(C);
    await shop.write(A, RECORDS);
    await shop.kill(A, B);
    await shop.restoreB(how);
    for (let n = 0; n < 2; n++) {
      await shop.start(B);
      await shop.kill(B);
    }
    await shop.start(B, C);
    for (const at of [B, C]) {
      await until('the warning', async () =>
        (await shop.health(at)).warnings.some(({ code }) => code === 'rolledBack'),
      );
      expect((await shop.health(at)).waitingFor).toEqual({ count: 1, names: ['Workstation 1'] });
    }
    expect(await shop.add(C, 'refused')).toBe(503);

    await shop.start(A);
    for (const at of [A, B, C])
      expect((await shop.read(at)).match(/acknowledged-\d+/g)).toEqual(expect.arrayContaining(RECORDS));
    await until('C to trust B', async () => (await evidence()).includes('"counter":4'));
    await shop.kill(A);
    await shop.write(C, ['with-the-vote-of-b']);
    expect(await shop.divergence(C)).toBeUndefined();
  });

  it('raises a warning that lasts until a person clears it', async () => {
    const shop = await loseRecords(how);
    await shop.write(C, ['later']);
    await shop.kill(B, C);
    await shop.start(B, C);
    await shop.write(C, ['in-a-later-term']);
    const warning = await expectDetection(shop);

    await shop.kill(A, B, C);
    await shop.start(B, C);
    for (const at of [B, C]) {
      await shop.read(at);
      expect(await shop.divergence(at)).toEqual(warning);
    }
    expect(await shop.post(B, '/api/v2/membership', { action: 'clearWarning', id: warning.id })).toBe(200);
    await shop.start(A);
    for (const at of [A, B, C]) {
      await shop.read(at);
      expect(await shop.divergence(at)).toBeUndefined();
    }
  });

  it('is detected if the others wrote in a term that it had forgotten', async () => {
    // A split vote can make one side skip the term.
    const shop = await until('both sides to write in one term', async () => {
      const attempt = await loseRecords(how);
      await attempt.write(C, ids('later', 30));
      const term = async (at: number) => (await inspect(attempt.records(at))).entries.at(-1)?.term;
      if ((await term(A)) === (await term(C))) return attempt;
      await attempt.kill(B, C);
      return null;
    });
    await expectDetection(shop);
  });

  it('is detected after the others have compacted their logs', async () => {
    const shop = await loseRecords(how);
    // An idle workstation takes a snapshot after 2,500 entries.
    await Promise.all(ids('later', 26).map((prefix) => shop.write(C, ids(prefix, 100))));
    for (const at of [B, C])
      await until('a snapshot', async () =>
        (await listDirectory(storagePaths(shop.records(at)).snapshots)).some((name) =>
          name.endsWith('.snap'),
        ),
      );
    await shop.kill(B, C);
    await shop.start(B, C);
    await expectDetection(shop);
  });
});

it('works without A and warns of nothing after a plain crash', async () => {
  const shop = await openShop();
  await shop.kill(C);
  await shop.write(A, RECORDS);
  await shop.kill(A, B);
  await shop.start(B, C);
  await shop.write(C, ['later']);
  await shop.start(A);
  for (const at of [A, B, C]) {
    expect(await shop.read(at)).toContain(RECORDS.at(-1));
    await expect.poll(async () => (await shop.health(at)).warnings, { timeout: 10_000 }).toEqual([]);
  }
});
