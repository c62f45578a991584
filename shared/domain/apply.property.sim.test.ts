/** Invariants that hold after every command, in any order. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sumBy } from '../lib/arrays.ts';
import { fuzzRuns } from '../testing/depth.ts';
import type { CommandResult } from './results.ts';
import { apply } from './apply.ts';
import { canonical } from './canonical.ts';
import { type Command, Commands, type InternalCommand } from './commands.ts';
import { viewJob, viewRecord } from './jobs/figures.ts';
import { formatPlateRef } from './jobs/files.ts';
import { withMaterials } from './jobs/materials.ts';
import { needsAllocation } from './jobs/schema.ts';
import {
  type Activity,
  type ArchiveAppend,
  ARCHIVES,
  type Change,
  type Print,
  type Shop,
  TABLES,
} from './model.ts';
import { entryOf, findPart, latestRevision, platesOf } from './parts/plates.ts';
import { isUndoneStart } from './prints/lookup.ts';
import { withMaterialTotals, usageBySpool } from './prints/usage.ts';
import { jobViews } from './testing/records.ts';
import { reservationsOf } from './prints/schema.ts';
import { productKey } from './state/keys.ts';
import { inQueueOrder } from './jobs/queue.ts';
import { Tables } from './state/tables.ts';
import { pacedMeta } from './testing/meta.ts';
import { COLOURS, commandLogs, undoHeavyLogs } from './testing/commands.ts';
import { partsLogs, runOutLogs, singleJobLogs } from './testing/single-job-logs.ts';
import { overbooked, recount } from './testing/recount.ts';
import { connectedLogs, outcomeLogs, usageLogs } from './testing/connected.ts';
import { libraryLogs } from './testing/library-logs.ts';
import { WALKTHROUGH_LOG } from './testing/walkthrough.ts';
import { spoolmanLogs } from './testing/spoolman.ts';

type Step = Readonly<{
  command: Command | InternalCommand;
  answer: CommandResult;
  changes: readonly Change[];
  appends: readonly ArchiveAppend[];
  shop: Tables;
}>;

function freeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null) Object.values(Object.freeze(value)).forEach(freeze);
  return value;
}

const serialise = (shop: Shop) =>
  canonical(TABLES.map((table) => [...shop[table]].sort(([a], [b]) => (a < b ? -1 : 1))));

/** Applies a log to an empty shop. Commands, metadata and entities are frozen, so mutating them throws. */
function applyLog(
  log: readonly (Command | InternalCommand)[],
  check: (step: Step) => void = () => undefined,
): Readonly<{ shop: Tables; answers: CommandResult[] }> {
  const shop = new Tables();
  const answers = log.map((command, n) => {
    const { answer, changes, appends } = apply(shop, freeze(command), pacedMeta(n + 1));
    shop.commit(freeze(changes), freeze(appends));
    check({ command, answer, changes, appends, shop });
    return answer;
  });
  return { shop, answers };
}

const manualLogs = fc.oneof(commandLogs, undoHeavyLogs, singleJobLogs, runOutLogs, partsLogs);
const allLogs = fc.oneof(
  { weight: 4, arbitrary: manualLogs },
  connectedLogs,
  spoolmanLogs,
  usageLogs,
  outcomeLogs,
  { weight: 2, arbitrary: libraryLogs },
);

const assertInvariant = (check: () => (step: Step) => void, logs = allLogs) =>
  fc.assert(
    fc.property(logs, (log) => void applyLog(log, check())),
    { numRuns: fuzzRuns(150) },
  );

describe('invariants after every command', () => {
  it('a spool never holds less than zero, and its reservations match its jobs', async () => {
    await assertInvariant(() => ({ shop }) => {
      const counted = recount(shop);
      for (const spool of shop.spools.values()) {
        expect(spool.remainingMg).toBeGreaterThanOrEqual(0);
        expect(spool.reservedMg).toBe(counted.reservedMg.get(spool.id) ?? 0);
        expect(spool.printingMg).toBe(counted.printingMg.get(spool.id) ?? 0);
      }
    });
  });

  it('the amount missing from an unweighed spool equals the usage recorded by prints', async () => {
    const unweighed = fc
      .oneof(singleJobLogs, runOutLogs, partsLogs)
      .map((log) => log.filter(({ type }) => type !== 'spool.weigh'));
    const takenMg = (print: Print, from: string) =>
      usageBySpool(print)
        .filter(({ spool }) => spool === from)
        .reduce((sum, { usedMg }) => sum + usedMg, 0);
    const check = ({ shop }: Step) => {
      for (const { id, totalMg, remainingMg } of shop.spools.values()) {
        const recordedMg = [...shop.prints.values()].reduce((sum, print) => sum + takenMg(print, id), 0);
        expect(totalMg - remainingMg).toBe(recordedMg);
      }
    };
    await fc.assert(
      fc.property(unweighed, (log) => void applyLog(log, check)),
      { numRuns: fuzzRuns(1_000) },
    );
  });

  it('filament is overbooked only by commands that correct the stock, or by starting anyway', async () => {
    // Weighings and actual usage record facts, so they may overbook.
    const corrections = ['spool.weigh', 'job.finish', 'job.fail', 'job.cancel', 'job.changeSpool'];
    await assertInvariant(() => {
      let overdrawn: ReadonlyMap<string, number> = new Map();
      return ({ command, shop }) => {
        const now = overbooked(shop);
        const isOverride = command.type === 'job.start' && command.anyway;
        if (!isOverride && ![...corrections, 'activity.undo'].includes(command.type)) {
          for (const [key, mg] of now)
            expect([key, mg]).toEqual([key, Math.min(mg, overdrawn.get(key) ?? 0)]);
        }
        overdrawn = now;
      };
    }, manualLogs);
  });

  it('the summary fields of jobs and prints match their materials', async () => {
    await assertInvariant(() => ({ changes, shop }) => {
      for (const { table, entity } of changes) {
        if (table === 'jobs' && entity)
          expect(viewJob(shop, entity)).toMatchObject(withMaterials(entity.materials));
        if (table === 'prints' && entity) expect(entity).toMatchObject(withMaterialTotals(entity.materials));
      }
    });
  });

  it('the allocation and product indexes match a full scan', async () => {
    await assertInvariant(() => ({ shop }) => {
      const waiting = [...shop.jobs.values()].filter(needsAllocation).map(({ id }) => id);
      expect([...shop.index.jobsToAllocate()].sort()).toEqual(waiting.sort());
      for (const filament of shop.filaments.values())
        for (const colour of COLOURS) {
          const key = productKey({ ...filament, colour });
          const ids = [...shop.filaments.values()]
            .filter((other) => productKey(other) === key)
            .map(({ id }) => id);
          expect([key, [...shop.index.filamentsByProduct(key)].sort()]).toEqual([key, ids.sort()]);
        }
    });
  });

  it('a spool is in at most one slot, and the printer agrees', async () => {
    await assertInvariant(() => ({ shop }) => {
      const fromPrinters = new Set<string>();
      for (const { id, slots, loaded, retired } of shop.printers.values()) {
        expect(loaded.length).toBeLessThanOrEqual(slots);
        expect(loaded.at(-1)).not.toBeNull();
        if (retired) expect(loaded).toEqual([]);
        loaded.forEach((spool, i) => {
          if (spool !== null) fromPrinters.add(`${spool} in ${id} ${i + 1}`);
        });
      }
      const fromSpools = new Set<string>();
      for (const { id, printer, slot, retired } of shop.spools.values()) {
        expect(printer === null).toBe(slot === null);
        if (retired) expect(printer).toBeNull();
        if (printer !== null) fromSpools.add(`${id} in ${printer} ${slot}`);
      }
      expect(fromSpools).toEqual(fromPrinters);
    });
  });

  it('job status is consistent with the copy counts', async () => {
    await assertInvariant(() => ({ shop }) => {
      for (const { copies, done, running, status, completedAt } of shop.jobs.values()) {
        expect(done + running).toBeLessThanOrEqual(copies);
        expect(status === 'Running').toBe(running > 0);
        expect(completedAt !== null).toBe(status === 'Done' || status === 'Cancelled');
        if (status === 'Done') expect(done).toBe(copies);
        if (status === 'Queued') expect(done).toBeLessThan(copies);
      }
      for (const print of shop.prints.values()) {
        expect(print.outcome === 'running').toBe(print.endedAt === null);
        if (print.endedAt !== null) continue;
        for (const { usedMg } of usageBySpool(print)) expect(usedMg).toBeGreaterThanOrEqual(0);
        for (const { plannedMg } of reservationsOf(print)) expect(plannedMg).toBeGreaterThanOrEqual(0);
      }
    });
  });

  it('a job plans just enough plates for its parts, and counts them from its prints', async () => {
    await assertInvariant(() => ({ shop }) => {
      for (const job of jobViews(shop)) {
        const prints = (outcome: Print['outcome']) =>
          [...shop.prints.values()].filter((print) => print.job === job.id && print.outcome === outcome);
        const done = prints('done');
        const counted = (some: Print[]) => some.filter(({ substitute }) => !substitute);
        const goodParts =
          sumBy(counted(done), 'parts') -
          sumBy(
            counted(done).flatMap(({ rejects }) => rejects),
            'parts',
          );
        expect(job).toMatchObject({ goodParts, done: done.length, failed: prints('failed').length });
        if (job.parts === null || job.status === 'Cancelled') continue;
        const waiting = job.copies - job.done - job.running;
        const spare =
          goodParts + sumBy(counted(prints('running')), 'parts') + waiting * job.partsPerPlate - job.parts;
        expect(spare).toBeGreaterThanOrEqual(0);
        if (waiting > 0) expect(spare).toBeLessThan(job.partsPerPlate);
      }
    });
  });

  it('a moved job comes directly before its target', async () => {
    await assertInvariant(() => ({ command, answer, shop }) => {
      if (
        command.type !== 'job.move' ||
        !answer.ok ||
        command.before === null ||
        command.before === command.id
      )
        return;
      const open = [...shop.jobs.values()].filter(({ completedAt }) => completedAt === null);
      const order = open.sort(inQueueOrder).map(({ id }) => id);
      expect(order[order.indexOf(command.before) - 1]).toBe(command.id);
    });
  });

  it('the activity log names the actor and replays to the current records', async () => {
    await assertInvariant(() => {
      const mirror = new Map<string, Record<string, unknown>>();
      return ({ command, answer, changes, appends, shop }) => {
        const done = appends.filter(({ archive }) => archive === 'activity');
        if (!answer.ok) expect(done).toEqual([]);
        for (const append of done) {
          const activity = append.entity as Activity;
          expect(activity).toMatchObject({ operator: 'Ada', workstation: 'Office', action: command.type });
          // A plate gets its part without an entry.
          for (const { table, id, before, after } of activity.changes.filter(
            (change) => change.table !== 'parts',
          )) {
            const known = mirror.get(`${table}/${id}`);
            expect(known === undefined).toBe(before === null);
            for (const [name, value] of Object.entries(before ?? {}))
              expect([name, known?.[name]]).toEqual([name, value]);
            mirror.set(`${table}/${id}`, { ...known, ...after });
          }
        }
        // So does a job whose plate has gone to another part.
        for (const { table, id, entity } of changes) {
          const known = mirror.get(`${table}/${id}`);
          const isMoved = changes.some((change) => change.table === 'parts' && change.id === known?.part);
          const view = viewRecord(shop, table, entity ?? undefined) as Record<string, unknown>;
          if (table === 'jobs' && known && isMoved)
            for (const name of Object.keys(known)) known[name] = view[name];
        }
        for (const [key, fields] of mirror) {
          const table = key.slice(0, key.indexOf('/'));
          const id = key.slice(key.indexOf('/') + 1);
          const entity = viewRecord(shop, table, shop[table as 'jobs'].get(id)) as
            Record<string, unknown> | undefined;
          // This runs for every field after every command, so skip the slow `expect` for identical values.
          for (const [name, value] of Object.entries(fields))
            if (entity?.[name] !== value) expect([key, name, entity?.[name]]).toEqual([key, name, value]);
        }
      };
    }, manualLogs);
  });

  it('a printer has at most one running print and references it', async () => {
    await assertInvariant(() => ({ shop }) => {
      const counted = recount(shop);
      for (const printer of shop.printers.values()) {
        expect(counted.running.get(printer.id) ?? []).toEqual(printer.print === null ? [] : [printer.print]);
        expect(printer.openJobs).toBe(counted.openJobs.get(printer.id) ?? 0);
      }
    });
  });

  it('an unconnected printer never prints on an occupied plate', async () => {
    await assertInvariant(
      () =>
        ({ shop }) => {
          for (const { print, state } of shop.printers.values())
            if (print !== null) expect(state).not.toBe('plate');
        },
      manualLogs,
    );
  });

  it('an attempt starts at most once and stays ended, and only a person clears a connected plate', async () => {
    await assertInvariant(
      () => {
        const states = new Map<string, string | undefined>();
        return ({ command, shop }) => {
          for (const { id, state, connection } of shop.printers.values()) {
            if (connection !== null && state === 'ready' && states.get(id) !== 'ready')
              expect(['printer.clear', 'job.start']).toContain(command.type);
            states.set(id, state);
          }
          for (const { id, attempt, printer } of shop.prints.values()) {
            const before = states.get(id);
            if (before === attempt?.state) continue;
            expect(before).not.toBe('ended');
            if (attempt?.state === 'starting')
              expect([before, states.get(printer)]).toEqual(['uploading', 'ready']);
            states.set(id, attempt?.state);
          }
        };
      },
      fc.oneof(connectedLogs, usageLogs, outcomeLogs),
    );
  });

  it('an automatic start has a confirmation of its own, and nothing has used the plate since', async () => {
    await assertInvariant(() => {
      const confirmed = new Set<string>();
      const dispatched = new Set<string>();
      return ({ command, answer, changes, shop }) => {
        if (!answer.ok) return;
        if (command.type === 'printer.clear') confirmed.add(command.id);
        if (command.type === 'job.dispatch') {
          expect(confirmed).toContain(command.printer);
          dispatched.add(shop.printers.get(command.printer)?.print ?? '');
        }
        // An automatic start that never began has not used the plate.
        for (const { table, id } of changes) {
          const print = table === 'prints' ? shop.prints.get(id) : undefined;
          if (print && isUndoneStart(print) && dispatched.delete(id)) confirmed.add(print.printer);
        }
        for (const { id, state, print, autoDispatch } of shop.printers.values())
          if (state !== 'ready' || print !== null || !autoDispatch) confirmed.delete(id);
      };
    }, connectedLogs);
  });

  it('no retired record is in use, and active filaments are unique', async () => {
    await assertInvariant(() => ({ shop }) => {
      const { openJobs, reservedMg, spools } = recount(shop);
      for (const { id, retired } of shop.printers.values())
        if (retired) expect(openJobs.get(id)).toBeUndefined();
      for (const { id, retired } of shop.spools.values())
        if (retired) expect(reservedMg.get(id) ?? 0).toBe(0);
      const products = new Set<string>();
      for (const filament of shop.filaments.values()) {
        expect(filament.spools).toBe(spools.get(filament.id) ?? 0);
        if (filament.retired) {
          expect(filament.spools).toBe(0);
          continue;
        }
        const product = canonical([
          filament.maker.toLowerCase(),
          filament.material,
          filament.colour.toLowerCase(),
          filament.article.toLowerCase(),
        ]);
        expect(products.has(product)).toBe(false);
        products.add(product);
      }
    });
  });

  it('records are never deleted and ids are never reused', async () => {
    await assertInvariant(() => {
      const known = new Map<string, number>();
      return ({ command, answer, changes, shop }) => {
        for (const { id, entity } of changes) if (entity !== null) expect(entity.id).toBe(id);
        if (answer.ok && command.type.endsWith('.create')) {
          const table = `${command.type.slice(0, -'.create'.length)}s`;
          expect(known.has(`${table}/${answer.id}`)).toBe(false);
        }
        // The Spoolman API deletes vendors, which no other record refers to by id. A file takes its parts along.
        for (const table of TABLES.filter((name) => !['vendors', 'files', 'parts'].includes(name))) {
          for (const entity of shop[table].values()) {
            const createdAt = 'createdAt' in entity ? entity.createdAt : 0;
            const key = `${table}/${entity.id}`;
            expect(known.get(key) ?? createdAt).toBe(createdAt);
            known.set(key, createdAt);
          }
        }
        for (const key of known.keys()) {
          const table = TABLES.find((name) => key.startsWith(`${name}/`))!;
          expect(shop[table].has(key.slice(table.length + 1))).toBe(true);
        }
      };
    });
  });

  it('a refusal changes nothing, and no record is changed twice or holds undefined', async () => {
    await assertInvariant(() => ({ answer, changes }) => {
      if (!answer.ok) expect(changes).toEqual([]);
      expect(new Set(changes.map(({ table, id }) => `${table}/${id}`)).size).toBe(changes.length);
      for (const { entity } of changes) expect(Object.values(entity ?? {})).not.toContain(undefined);
    });
  });
});

describe('parts after every command', () => {
  it('every library plate is in exactly one part, and no revision or merge leads in a circle', async () => {
    await assertInvariant(
      () =>
        ({ shop: { files, parts } }) => {
          const plates = [...files.values()].flatMap(({ id, plates }) =>
            plates.map(({ index }) => `${id}:${index}`),
          );
          const entries = [...parts.values()].flatMap((part) => part.plates.map(formatPlateRef));
          expect(entries.sort()).toEqual(plates.sort());
          for (const part of parts.values()) {
            // A circle overflows the stack.
            for (const plate of part.plates) latestRevision(part, plate);
            findPart({ parts }, part.id);
            if (part.mergedInto !== null) expect([part.plates, part.stock]).toEqual([[], []]);
          }
        },
      libraryLogs,
    );
  });

  it('an open job, and a print that is being uploaded, have a current plate of their part', async () => {
    await assertInvariant(
      () =>
        ({ shop }) => {
          for (const job of jobViews(shop)) {
            const part = shop.parts.get(job.part);
            if (job.completedAt !== null) continue;
            expect(part?.mergedInto ?? null).toBeNull();
            if (job.fileId === null) expect(platesOf(shop, part)).toEqual([]);
            else
              expect({ ...entryOf(part, job), name: part?.name }).toMatchObject({
                replacedBy: null,
                quantity: job.partsPerPlate,
                name: job.name,
              });
            for (const print of shop.prints.values())
              if (print.job === job.id && print.attempt?.state === 'uploading')
                expect(entryOf(part, print)).toMatchObject({ replacedBy: null, quantity: print.parts });
          }
        },
      libraryLogs,
    );
  });

  it('reservations add up', async () => {
    await assertInvariant(
      () =>
        ({ shop }) => {
          const { reservedMg } = recount(shop);
          for (const spool of shop.spools.values())
            expect(spool.reservedMg).toBe(reservedMg.get(spool.id) ?? 0);
        },
      libraryLogs,
    );
  });
});

describe('determinism', () => {
  it('replaying a log gives the same records and results', async () => {
    await fc.assert(
      fc.property(commandLogs, (log) => {
        const first = applyLog(log);
        const second = applyLog(log);
        expect(canonical(second.answers)).toBe(canonical(first.answers));
        expect(serialise(second.shop)).toBe(serialise(first.shop));
      }),
      { numRuns: fuzzRuns(100, 20) },
    );
  });

  it('results do not depend on table iteration order', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(commandLogs, runOutLogs, partsLogs, spoolmanLogs, usageLogs, libraryLogs),
        (log) => {
          const reversed = new Tables();
          let n = 0;
          const forward = applyLog(log, ({ command, answer, changes, appends }) => {
            const again = apply(reversed, command, pacedMeta(n + 1));
            n += 1;
            expect(canonical(again)).toBe(canonical({ answer, changes, appends }));
            reversed.commit(changes, appends);
            for (const table of TABLES) {
              for (const entity of [...reversed[table].values()].reverse()) {
                reversed.commit([
                  { table, id: entity.id, entity: null } as Change,
                  { table, id: entity.id, entity } as Change,
                ]);
              }
            }
          });
          expect(serialise(reversed)).toBe(serialise(forward.shop));
        },
      ),
      { numRuns: fuzzRuns(100, 20) },
    );
  });

  // Also catches `apply` mutating the shop directly, which the mirror would miss.
  it('a mirror fed only the JSON changes has the same records', async () => {
    await fc.assert(
      fc.property(commandLogs, (log) => {
        const mirror = new Tables();
        applyLog(log, ({ changes, shop }) => {
          mirror.commit(JSON.parse(JSON.stringify(changes)) as Change[]);
          expect(serialise(mirror)).toBe(serialise(shop));
        });
      }),
      { numRuns: fuzzRuns(100, 20) },
    );
  });
});

function copyOf(shop: Tables): Tables {
  const copy = new Tables();
  for (const table of TABLES)
    copy.commit([...shop[table].values()].map((entity) => ({ table, id: entity.id, entity }) as Change));
  for (const archive of ARCHIVES) {
    const { length } = shop.archive[archive];
    const archived = Array.from({ length }, (_, at) => ({ archive, entity: shop.archive[archive].at(at) }));
    copy.commit([], archived as readonly ArchiveAppend[]);
  }
  return copy;
}

/** A journal keeps what was undone, such as a void weighing. The weights that follow from it are still compared. */
function withoutJournals(shop: Tables): Tables {
  const copy = copyOf(shop);
  copy.journals.clear();
  copy.ledgers.clear();
  copy.counters.delete('position');
  for (const print of shop.prints.values())
    copy.commit([{ table: 'prints', id: print.id, entity: { ...print, span: null } }]);
  return copy;
}

/** Serialises all records except what an undo leaves behind: a started print, vendors, and their counters. */
function withoutLeftovers(shop: Tables, started: Print | undefined): string {
  const copy = withoutJournals(shop);
  copy.vendors.clear();
  copy.counters.delete('vendors');
  if (started === undefined) return serialise(copy);
  copy.commit([
    { table: 'prints', id: started.id, entity: null },
    { table: 'counters', id: 'prints', entity: null },
  ]);
  return serialise(copy);
}

describe('undo', () => {
  it('undoing a list has the same effect as undoing its activities one by one', async () => {
    await fc.assert(
      fc.property(commandLogs, (log) => {
        const together = new Tables();
        const oneByOne = new Tables();
        const run = (shop: Tables, command: Command, index = log.length + 1) => {
          const { answer, changes, appends } = apply(shop, command, pacedMeta(index));
          shop.commit(changes, appends);
          return answer;
        };
        for (const shop of [together, oneByOne]) log.forEach((command, n) => run(shop, command, n + 1));
        const { length } = together.archive.activity;
        const all = Array.from({ length }, (_, n) => String(length - n));
        const ids = all.filter((id) => run(oneByOne, { type: 'activity.undo', id }).ok);
        expect(run(together, { type: 'activity.undo', id: all })).toMatchObject({ ids });
        expect(serialise(together)).toBe(serialise(oneByOne));
      }),
      { numRuns: fuzzRuns(300) },
    );
  });

  it('undoing a corrected outcome restores the print, its job and its spools, and neither clears a plate', async () => {
    const records = (shop: Tables, id: string) => {
      const print = shop.prints.get(id);
      const { copies, parts, done, failed, goodParts, status, held, failedStarts } =
        shop.jobs.get(print?.job) ?? {};
      return {
        print: [print?.outcome, print?.usage, print?.resolution, print?.rejects],
        job: { copies, parts, done, failed, goodParts, status, held, failedStarts },
        spools: [...shop.spools.values()].map(({ remainingMg }) => remainingMg),
      };
    };
    const plates = ({ printers }: Tables) => [...printers.values()].map(({ state }) => state);
    let undone = 0;
    await fc.assert(
      fc.property(outcomeLogs, (log) => {
        const shop = new Tables();
        log.forEach((command, n) => {
          const run = (tables: Tables, next: Command | InternalCommand) => {
            const { answer, changes, appends } = apply(tables, next, pacedMeta(n + 1));
            tables.commit(changes, appends);
            return answer;
          };
          const print =
            command.type === 'print.correct' && command.outcome ? shop.prints.get(command.id) : undefined;
          if (print === undefined || print.outcome === 'running') return void run(shop, command);
          const before = copyOf(shop);
          expect(run(shop, command)).toMatchObject({ ok: true });
          if (shop.archive.activity.length === before.archive.activity.length) return;
          const trial = copyOf(shop);
          const id = String(shop.archive.activity.length);
          expect(run(trial, { type: 'activity.undo', id })).toMatchObject({ ok: true });
          expect([plates(shop), plates(trial)]).toEqual([plates(before), plates(before)]);
          // An upload that the correction has called off is not sent again, and a late reading's skipped parts now count.
          const running = ({ jobs }: Tables) => jobs.get(print.job)?.running;
          if (running(shop) !== running(before) || print.reading?.skippedParts) return;
          expect(records(trial, print.id)).toEqual(records(before, print.id));
          undone += 1;
        });
      }),
      { numRuns: fuzzRuns(100, 20) },
    );
    expect(undone).toBeGreaterThan(0);
  });

  it('an immediate undo restores the previous state, and undoing that reapplies the command', async () => {
    const examples = await fc.sample(fc.tuple(commandLogs), { numRuns: 80, seed: 1 });
    examples.push([
      WALKTHROUGH_LOG.filter(({ type }) => !/^(file|order|product|part)\./.test(type)) as Command[],
    ]);
    const undone = new Map<string, number>();
    await fc.assert(
      fc.property(fc.oneof(commandLogs, runOutLogs, partsLogs), (log) => {
        const shop = new Tables();
        log.forEach((command, n) => {
          const before = copyOf(shop);
          const archived = shop.archive.activity.length;
          const { answer, changes, appends } = apply(shop, command, pacedMeta(n + 1));
          shop.commit(changes, appends);
          const activity = shop.archive.activity.at(archived);
          if (!answer.ok || activity === undefined) return;
          // A merge leaves jobs naming their plates. See parts/handlers.test.ts.
          if (activity.changes.some(({ table }) => table === 'parts')) return;
          const trial = copyOf(shop);
          const tryUndo = (id: string) => {
            const result = apply(trial, { type: 'activity.undo', id }, pacedMeta(n + 2));
            trial.commit(result.changes, result.appends);
            return result.answer.ok;
          };
          // Undo obeys the same rules as a manual change: a slot may be taken, or a reservation no longer
          // available.
          if (!tryUndo(activity.id)) return;
          undone.set(command.type, (undone.get(command.type) ?? 0) + 1);
          // A spool that another print is using stays loaded.
          const isShared = [...trial.prints.values()].some(
            (print) =>
              print.outcome === 'running' &&
              reservationsOf(print).some(({ spool }) => activity.changes.some(({ id }) => id === spool)) &&
              !activity.changes.some(({ id }) => id === print.id),
          );
          if (isShared) return;
          const printCreation = activity.changes.find(
            (change) => change.table === 'prints' && change.before === null,
          );
          const started = shop.prints.get(printCreation?.id);
          // An undone create leaves a retired or cancelled record behind.
          const creates = activity.changes.some(
            (change) => change.table !== 'prints' && change.before === null,
          );
          if (!creates) expect(withoutLeftovers(trial, started)).toBe(withoutLeftovers(before, started));
          if (tryUndo(String(Number(activity.id) + 1)))
            expect(serialise(withoutJournals(trial))).toBe(serialise(withoutJournals(shop)));
        });
      }),
      // The fixed examples cover every command, however few random runs there are.
      { examples, numRuns: examples.length + fuzzRuns(600) },
    );
    // Clients cannot add files, so the generated logs have none. See files/handlers.test.ts.
    // Nor do they have a tray to add a spool from. See printers/slot-links.test.ts.
    // Nor an outside print to assign. See prints/correction.test.ts.
    // Nor a load that follows a print. See journal/journal.test.ts.
    // Nor a finished job to hand over. See jobs/hand-over.test.ts.
    // Orders need files. See orders/orders.property.sim.test.ts.
    // A store's commands log no activity to undo. See stores/sync.test.ts.
    const all = Object.keys(Commands).filter(
      (type) =>
        !/^(?:file|folder|order|product|part|store)\./.test(type) &&
        type !== 'printer.addSpool' &&
        type !== 'print.assign' &&
        type !== 'job.handOver' &&
        type !== 'spool.backdate' &&
        type !== 'print.accept',
    );
    const permanent = [
      'settings.edit',
      'settings.correctPrice',
      'settings.deleteOrderFiles',
      'settings.importSpoolman',
      'dispatch.pause',
      'printer.disconnect',
      'printer.dismiss',
      'printer.importHistory',
      'printer.release',
      'printer.refill',
      'printer.setFilament',
      'printer.recognise',
      'job.stop',
      'job.requeue',
      'print.fail',
      'print.cancel',
      'print.dismissAlarm',
    ];
    expect(all.filter((type) => !undone.has(type) && !permanent.includes(type))).toEqual([]);
  });
});

it('the generated logs cover every command outcome', async () => {
  const reached = new Map<string, number>();
  const sample = (logs: typeof partsLogs, numRuns: number) => fc.sample(logs, { numRuns, seed: 1 });
  for (const log of [
    ...(await sample(commandLogs, 1_500)),
    ...(await sample(runOutLogs, 100)),
    ...(await sample(partsLogs, 100)),
    ...(await sample(connectedLogs, 100)),
    ...(await sample(libraryLogs, 100)),
  ]) {
    applyLog(log, ({ command, answer }) => {
      const outcome = `${command.type} ${answer.ok ? 'ok' : answer.refusal.code}`;
      reached.set(outcome, (reached.get(outcome) ?? 0) + 1);
    });
  }
  const underCovered = ALL_OUTCOMES.filter((outcome) => (reached.get(outcome) ?? 0) < 5);
  expect(underCovered).toEqual([]);
});

/** The possible outcomes of each command, except refusals that have their own test. */
const ALL_OUTCOMES = Object.entries({
  'filament.create': 'ok duplicateId duplicateProduct',
  'filament.edit': 'ok notFound duplicateProduct',
  'filament.retire': 'ok notFound retired inUse',
  'filament.restore': 'ok notFound notRetired',
  'spool.create': 'ok duplicateId notFound retired oneId',
  'spool.edit': 'ok notFound',
  'spool.weigh': 'ok notFound retired reelUnknown belowEmptyWeight',
  'spool.move': 'ok notFound retired printing slotTaken noSuchSlot',
  'spool.retire': 'ok notFound retired inUse',
  'spool.restore': 'ok notFound notRetired',
  'printer.create': 'ok duplicateId',
  'printer.edit': 'ok notFound slotTaken',
  'printer.clear': 'ok notFound plateClear',
  'printer.maintain': 'ok notFound retired',
  'printer.retire': 'ok notFound retired inUse',
  'printer.restore': 'ok notFound notRetired',
  'job.create': 'ok duplicateId notFound retired insufficientFilament noMaterial',
  'job.repeat': 'ok duplicateId notFound',
  'job.edit': 'ok notFound jobEnded running insufficientFilament noMaterial',
  'job.move': 'ok notFound notInQueue',
  'job.hold': 'ok notFound jobEnded',
  'job.approve': 'ok notFound notPending',
  'job.decline': 'ok notFound notPending',
  'job.start':
    'ok notFound held unapproved choiceRequired notOfJob retired printerBusy doesNotFit invalidTransition insufficientFilament',
  'job.changeSpool': 'ok notFound notOfJob invalidTransition insufficientFilament',
  'job.finish': 'ok notFound notOfJob invalidTransition',
  'job.reject': 'ok notOfJob tooManyRejects',
  'job.fail': 'ok notFound notOfJob invalidTransition',
  'job.cancel': 'ok notFound notOfJob invalidTransition',
  'job.dispatch': 'ok staleReport',
  'job.stop': 'ok',
  'job.requeue': 'printerReports',
  'print.advance': 'ok staleReport',
  'print.release': 'ok staleReport',
  'print.end': 'ok staleReport',
  'part.create': 'ok notFound',
  'part.edit': 'ok',
  'part.merge': 'ok notFound',
  'part.setPlate': 'ok notFound otherMaterial',
  'file.delete': 'ok fileInUse',
  'activity.undo': 'ok notFound changedSince notUndoable',
}).flatMap(([type, outcomes]) => outcomes.split(' ').map((outcome) => `${type} ${outcome}`));
