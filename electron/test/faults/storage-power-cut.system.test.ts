/** Kills real processes with SIGKILL while they write, with and without discarding unsynced data. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import type { Index, Term } from '../../cluster/raft/types.ts';
import { simulatePowerLoss } from '../support/power-loss.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import { emptyDirectory, recordsOf } from '../../cluster/storage/storage.fixture.ts';
import type { Report } from '../../cluster/storage/testing/append-loop.ts';
import { dataOf, seeded } from '../../cluster/storage/testing/append-loop.ts';

const LOOP = fileURLToPath(new URL('../../cluster/storage/testing/append-loop.ts', import.meta.url));
const RECORDER = new URL('../support/unsynced.mjs', import.meta.url).href;

type Append = Extract<Report, { kind: 'append' }>;

/** The acknowledged state: each entry's term and the latest hard state. */
class Acknowledged {
  terms: Term[] = [];
  hardState: { term: Term; vote: string | null } = { term: 0, vote: null };
  snapshot: Index = 0;
  /** The append in flight, if any. */
  inFlight: Append | null = null;

  record(report: Report): void {
    if (report.kind === 'snapshot') this.snapshot = report.index;
    else if (report.done) {
      this.terms = this.termsAfter(report, report.n);
      this.hardState = { term: report.term, vote: report.vote };
      this.inFlight = null;
    } else this.inFlight = report;
  }

  termsAfter(append: Append, n: number): Term[] {
    return [...this.terms.slice(0, append.firstIndex - 1), ...Array.from({ length: n }, () => append.term)];
  }
}

/** Runs the append loop until `count` writes are acknowledged, kills it and returns its reports. */
async function killAfter(directory: string, count: number, journal: string | null): Promise<Report[]> {
  const recorder = journal === null ? [] : ['--import', RECORDER];
  const child = spawn(process.execPath, [...recorder, LOOP, directory, String(count)], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...(journal === null ? {} : { PRINTRAFT_SYNC_JOURNAL: journal }) },
  });
  const exited = once(child, 'exit');
  const reports: Report[] = [];
  for await (const line of createInterface({ input: child.stdout })) {
    const report = JSON.parse(line) as Report;
    reports.push(report);
    if (reports.filter((item) => item.kind === 'append' && item.done).length >= count) child.kill('SIGKILL');
  }
  // The lock is held until the process exits.
  await exited;
  return reports;
}

/** Checks the recovered state against `acknowledged`, then makes it the new baseline. */
async function verify(directory: string, acknowledged: Acknowledged): Promise<void> {
  const storage = await openStorage(directory, { segmentBytes: 16 * 1024 });
  const { snapshot, entries, hardState, damaged, warnings } = storage.opened;
  expect({ damaged, warnings }).toEqual({ damaged: false, warnings: [] });
  const covered = snapshot?.index ?? 0;
  expect(covered).toBeGreaterThanOrEqual(acknowledged.snapshot);
  if (snapshot !== null) {
    expect(acknowledged.terms[covered - 1]).toBe(snapshot.term);
    expect(await recordsOf(storage)).toEqual([`state at ${covered}`]);
  }
  await storage.close();
  for (const { index, term, payload } of entries) {
    expect(payload).toEqual({ kind: 'command', data: dataOf(index, term) });
  }
  const { inFlight } = acknowledged;
  const found = [...acknowledged.terms.slice(0, covered), ...entries.map(({ term }) => term)];
  const isAcknowledged = JSON.stringify(found) === JSON.stringify(acknowledged.terms);
  // The in-flight write may be complete, partial or absent. Nothing else may differ.
  if (!isAcknowledged) {
    expect(inFlight).not.toBeNull();
    const count = found.length - (inFlight!.firstIndex - 1);
    expect(count).toBeLessThanOrEqual(inFlight!.n);
    expect(found).toEqual(acknowledged.termsAfter(inFlight!, count));
  }
  const { term, vote } = hardState;
  expect([
    acknowledged.hardState,
    ...(inFlight === null ? [] : [{ term: inFlight.term, vote: inFlight.vote }]),
  ]).toContainEqual({
    term,
    vote,
  });
  acknowledged.terms = found;
  acknowledged.hardState = { term, vote };
  acknowledged.snapshot = covered;
  acknowledged.inFlight = null;
}

it('a killed process loses no acknowledged write', async () => {
  const directory = await emptyDirectory();
  const acknowledged = new Acknowledged();
  for (const count of [1, 17, 40, 90, 150]) {
    for (const report of await killAfter(directory, count, null)) acknowledged.record(report);
    await verify(directory, acknowledged);
  }
  expect(acknowledged.terms.length).toBeGreaterThan(500);
});

it('a power cut loses no acknowledged write', async () => {
  const base = await emptyDirectory();
  const directory = join(base, 'data');
  const journal = join(base, 'journal');
  const acknowledged = new Acknowledged();
  const random = seeded(4711);
  let shortened = 0;
  let undone = 0;
  for (const count of [1, 17, 40, 90, 150]) {
    for (const report of await killAfter(directory, count, journal)) acknowledged.record(report);
    const cut = simulatePowerLoss(journal, directory, random);
    shortened += cut.shortened;
    undone += cut.undone;
    await verify(directory, acknowledged);
  }
  expect(acknowledged.terms.length).toBeGreaterThan(500);
  // Make sure that the simulated power cuts discarded something.
  expect(shortened + undone).toBeGreaterThan(0);
});
