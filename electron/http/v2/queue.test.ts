/** `GET /api/v2/queue`. The rules for matching jobs to printers are tested in the domain. */
import { describe, expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { call } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { readQueue, WaitingJob } from './queue.ts';
import { JobFixture } from './testing/tables.ts';

const served = await shareServer();

type Page = { items: { job: string }[]; next: string | null; index: number };
const queue = async (query = '') => (await call(served, 'GET', `/api/v2/queue${query}`)).body as Page;
async function execute(...commands: CommandInput[]): Promise<void> {
  for (const command of commands) expect(await served.solo.execute(command)).toMatchObject({ ok: true });
}

const SHOP: readonly CommandInput[] = [
  { type: 'printer.create', id: 'P1', maker: 'a', model: 'b' },
  {
    type: 'spool.create',
    id: 'S1',
    filament: { product: { material: 'PLA', colour: 'x' } },
    totalMg: 9,
    remainingMg: 9,
  },
  { type: 'job.create', id: 'J1', file: 'a', weightMg: 1, material: 'PLA' },
];

describe('GET /api/v2/queue', () => {
  it('lists only the best printer on request', async () => {
    await execute(...SHOP, { type: 'printer.create', id: 'P2', maker: 'a', model: 'b' });
    await execute({ type: 'spool.move', id: 'S1', printer: 'P2' });
    expect((await queue()).items).toMatchObject([{ printers: [{ printer: 'P2' }, { printer: 'P1' }] }]);
    expect((await queue('?printers=best')).items).toMatchObject([{ printers: [{ printer: 'P2' }] }]);
  });

  it('lists suitable printers and spools for each job', async () => {
    await execute(...SHOP);
    const { items, index } = await queue();
    expect(items).toEqual([
      {
        job: 'J1',
        held: false,
        waits: [],
        shortfalls: [],
        printers: [
          {
            printer: 'P1',
            spool: 'S1',
            spools: [{ tool: 0, weightMg: 1, spool: 'S1', slot: null, loadInto: 1, plannedMg: 1, next: [] }],
            changes: 1,
            obstacles: [],
            manual: [],
          },
        ],
      },
    ]);
    expect(index).toBe(served.solo.appliedIndex);
  });

  it('explains why a job is waiting with codes and messages', async () => {
    await execute(...SHOP, { type: 'printer.maintain', id: 'P1', on: true });
    const { items } = await queue();
    expect(items).toMatchObject([
      {
        waits: [{ code: 'maintenance', words: 'maintenance', severity: 'hard', fix: 'End the maintenance' }],
      },
    ]);
    expect(WaitingJob.parse(items[0])).toEqual(items[0]);
  });

  it('paginates in queue order', async () => {
    await execute(...SHOP);
    for (const id of ['J2', 'J3', 'J4'])
      await execute({ type: 'job.create', id, file: 'a', weightMg: 1, material: 'PLA' });
    await execute({ type: 'job.move', id: 'J4', before: 'J1' });
    const first = await queue('?limit=3');
    const second = await queue(`?limit=3&cursor=${first.next ?? ''}`);
    expect([...first.items, ...second.items].map(({ job }) => job)).toEqual(['J4', 'J1', 'J2', 'J3']);
    expect(second.next).toBeNull();
  });

  it('returns 400 for an invalid query and 503 without a quorum', async () => {
    expect((await call(served, 'GET', '/api/v2/queue?cursor=x')).status).toBe(400);
    expect((await call(served, 'GET', '/api/v2/queue?status=Queued')).status).toBe(400);
    served.solo.setMode('readOnly');
    expect((await call(served, 'GET', '/api/v2/queue')).status).toBe(503);
    expect((await queue('?consistency=local')).items).toEqual([]);
  });
});

it('builds a consistent page despite concurrent changes', async () => {
  const fixture = new JobFixture();
  for (let n = 0; n < 200; n += 1) fixture.add(`J${n}`, 0);
  const before = await readQueue(fixture.tables, 1, { limit: 500 });
  const reading = readQueue(fixture.tables, 1, { limit: 500 });
  for (let n = 0; n < 200; n += 1) fixture.finish(`J${n}`);
  fixture.add('new', 1);
  expect(await reading).toBe(before);
});
