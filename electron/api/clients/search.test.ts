import { describe, expect, it } from 'vitest';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { SegmentedArchive } from '../../cluster/replica/state-machine/archives.ts';
import { Digest } from '../../cluster/replica/state-machine/digest.ts';
import { MemoryArchive, Tables } from '#shared/domain/state/tables.ts';
import type { Archive, Job, JobView } from '#shared/domain/model.ts';
import { searchJobs } from './search.ts';

function done(n: number, fields: Partial<JobView> = {}): JobView {
  return makeRecord('jobs', {
    id: `J-${n}`,
    printer: 'MK4S-1',
    spool: 'S-1',
    file: `part-${n}.gcode`,
    weightMg: 1_000,
    note: '',
    status: 'Done',
    print: null,
    createdAt: n,
    completedAt: n * DAY_MS,
    ...fields,
  });
}

/** Two shops with these jobs: one with a segmented archive and one with a plain list. */
function shopsOf(jobs: readonly Job[]) {
  const items = new Digest();
  const segmented = new SegmentedArchive('jobs', items);
  const list = new MemoryArchive<Job>();
  for (const job of jobs) [segmented, list].forEach((archive) => archive.add(job));
  return [segmented, list].map((archive) => {
    const tables = new Tables();
    for (const [id, mergedInto] of Object.entries({ clip: null, lid: null, merged: 'clip' }))
      tables.parts.set(id, makeRecord('parts', { id, name: id, plates: [], mergedInto, createdAt: 0 }));
    return Object.assign(tables, { archive: { ...tables.archive, jobs: archive } });
  });
}

const known = { maker: '', model: '', note: '', print: null, openJobs: 0, retired: true, createdAt: 1 };
const aPrinter = makeRecord('printers', { ...known, id: 'XL-1' });

const ALL = { text: '', status: null, from: null, to: null, before: null, limit: 50 } as const;
/** Keeps searches from reaching their time limit. */
const frozenClock = () => 0;
type SearchParams = Partial<Parameters<typeof searchJobs>[1]>;

async function findIds(jobs: readonly Job[], params: SearchParams): Promise<readonly string[]> {
  const [first, ...others] = await Promise.all(
    shopsOf(jobs).map(async (shop) => {
      const { records } = await searchJobs({ shop }, { ...ALL, ...params }, frozenClock);
      return records.map(({ id }) => id);
    }),
  );
  for (const other of others) expect(other).toEqual(first);
  return first ?? [];
}

describe('searchJobs', () => {
  const many = Array.from({ length: 1_000 }, (_, n) => done(n + 1));

  it('matches job fields case-insensitively, newest first', async () => {
    const jobs = [
      done(1, { customer: 'Straße & "Söhne"' }),
      ...many.slice(1, 600),
      done(601, { note: 'for ADA\nback\\slash' }),
    ];
    expect(await findIds(jobs, { text: 'part-60' })).toEqual(['J-601', 'J-600', 'J-60']);
    expect(await findIds(jobs, { text: ' straße & "s' })).toEqual(['J-1']);
    expect(await findIds(jobs, { text: 'ada\nb' })).toEqual(['J-601']);
    expect(await findIds(jobs, { text: 'k\\s' })).toEqual(['J-601']);
    expect(await findIds(jobs, { text: 'mk4s', limit: 2 })).toEqual(['J-601', 'J-600']);
    expect(await findIds(jobs, { text: 'completedAt' })).toEqual([]);
  });

  it('matches the name of the part', async () => {
    expect(await findIds([done(1, { name: 'Cable clip' }), done(2)], { text: 'cable' })).toEqual(['J-1']);
  });

  it('filters by part, including those that were merged into it', async () => {
    const others = [done(601, { part: 'lid', note: 'clip' }), done(602, { part: 'clip' })];
    const jobs = [done(1, { part: 'merged' }), ...many.slice(1, 600), ...others];
    expect(await findIds(jobs, { part: 'clip' })).toEqual(['J-602', 'J-1']);
  });

  it('filters by status and completion time', async () => {
    const jobs = [...many.slice(0, 9), done(10, { status: 'Cancelled' })];
    expect(await findIds(jobs, { status: 'Cancelled' })).toEqual(['J-10']);
    expect(await findIds(jobs, { from: 3 * DAY_MS, to: 5 * DAY_MS })).toEqual(['J-4', 'J-3']);
  });

  it('matches only the latest version of a job archived twice', async () => {
    const jobs = [done(1, { note: 'red' }), done(2), done(1, { note: 'blue' })];
    expect(await findIds(jobs, { text: 'red' })).toEqual([]);
    expect(await findIds(jobs, { text: 'blue' })).toEqual(['J-1']);
  });

  it('finds an unassigned job by the printer that printed it', async () => {
    const [, shop] = shopsOf([done(1, { printer: null, print: 'P-1' }), done(2)]);
    const print = { id: 'P-1', job: 'J-1', printer: 'XL-1', spool: 'S-1', startedAt: 1, endedAt: 2 };
    shop!.archive.prints.add(makeRecord('prints', { ...print, outcome: 'done', usedMg: 1 }));
    shop!.printers.set('XL-1', aPrinter);
    const { records } = await searchJobs({ shop: shop! }, { ...ALL, text: 'xl' }, frozenClock);
    expect(records.map(({ id }) => id)).toEqual(['J-1']);
  });

  it("finds a job by its printer's name", async () => {
    const [, shop] = shopsOf([done(1, { printer: 'XL-1' }), done(2)]);
    shop!.printers.set('XL-1', { ...aPrinter, name: 'Goliath' });
    const { records } = await searchJobs({ shop: shop! }, { ...ALL, text: 'goli' }, frozenClock);
    expect(records.map(({ id }) => id)).toEqual(['J-1']);
  });

  it('matches several words across fields, including the filament', async () => {
    const jobs = [done(1, { note: 'red hinge' }), done(2, { spool: 'S-2' }), done(3, { note: 'hinge' })];
    expect(await findIds(jobs, { text: 'part-1 hinge' })).toEqual(['J-1']);
    const [, shop] = shopsOf(jobs);
    const orange = { id: 'F-1', maker: 'Prusament', material: 'PLA', colour: 'Prusa Orange', hex: null };
    shop!.filaments.set(
      'F-1',
      makeRecord('filaments', { ...orange, spools: 1, retired: true, createdAt: 1 }),
    );
    const left = {
      totalMg: 1_000,
      remainingMg: 0,
      reservedMg: 0,
      printingMg: 0,
      retired: true,
      createdAt: 1,
      note: '',
    };
    shop!.spools.set('S-2', makeRecord('spools', { ...left, id: 'S-2', filament: 'F-1', printer: null }));
    const search = async (text: string) =>
      (await searchJobs({ shop: shop! }, { ...ALL, text }, frozenClock)).records.map(({ id }) => id);
    expect(await search('Prusa Orange part')).toEqual(['J-2']);
    expect(await search('orange hinge')).toEqual([]);
  });

  it('returns a cursor at the time limit and resumes from it', async () => {
    const [shop] = shopsOf(many);
    let now = 0;
    // Each clock read advances time by 1 ms.
    const clock = () => (now += 1);
    const ids: string[] = [];
    const ends: number[] = [];
    for (let before: number | null = many.length; before !== null;) {
      const page = await searchJobs({ shop: shop! }, { ...ALL, text: 'part-7', before }, clock);
      expect(page.length).toBe(1_000);
      ids.push(...page.records.map(({ id }) => id));
      if (page.next !== null) ends.push(page.next);
      before = page.next;
    }
    expect(ends.length).toBeGreaterThan(5);
    expect(ends).toEqual([...ends].sort((a, b) => b - a));
    const expected = many.filter(({ file }) => file.includes('part-7')).map(({ id }) => id);
    expect(ids).toEqual(expected.reverse());
  });

  it('runs one slice per event loop turn across concurrent searches', async () => {
    const [shop] = shopsOf(many.map((job) => ({ ...job, printer: null, print: 'P-1' })));
    shop!.printers.set('XL-1', aPrinter);
    let now = 0;
    // Each archive access takes 1 ms, like decompression on a slow machine.
    const costly = <T>(archive: Archive<T>): Archive<T> => ({
      length: archive.length,
      has: (id) => archive.has(id),
      positionOf: (id) => archive.positionOf(id),
      find: () => [],
      get: (id) => {
        now += 1;
        return archive.get(id);
      },
      at: (position) => {
        now += 1;
        return archive.at(position);
      },
      rawBlockBefore: (end) => {
        now += 1;
        return archive.rawBlockBefore!(end);
      },
    });
    const { jobs, prints, activity } = shop!.archive;
    const archive = { jobs: costly<Job>(jobs), prints: costly(prints), activity };
    Object.assign(shop!, { archive });
    const turns: number[] = [];
    let before = 0;
    let isOver = false;
    const turn = () => {
      turns.push(now - before);
      before = now;
      if (!isOver) setImmediate(turn);
    };
    setImmediate(turn);
    // Any unassigned job could have been printed on this printer, so all are read.
    const search = () => searchJobs({ shop: shop! }, { ...ALL, text: 'xl' }, () => now);
    await Promise.all(Array.from({ length: 20 }, search));
    isOver = true;
    await new Promise(setImmediate);
    expect(turns.reduce((sum, ms) => sum + ms, 0)).toBeGreaterThan(50);
    // One slice plus its last record.
    expect(Math.max(...turns)).toBeLessThanOrEqual(4 + 4);
  });

  it('finds nothing in an empty archive', async () => {
    const [shop] = shopsOf([]);
    expect(await searchJobs({ shop: shop! }, ALL)).toEqual({ records: [], next: null, length: 0 });
  });
});
