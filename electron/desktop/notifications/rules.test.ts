import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Mode } from '#shared/contract/health.ts';
import { JOB_STATUSES, type Change, type Print } from '#shared/domain/model.ts';
import { newRecord } from '#shared/domain/fields.ts';
import { printFields } from '#shared/domain/prints/schema.ts';
import { isLow } from '#shared/domain/spools/warning.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { aHealth, jobChange, spoolChange } from '../testing/fake-workstation.ts';
import type { AppNotification } from './types.ts';
import { NotificationRules } from './rules.ts';

/** Late enough for everything to be due. */
const MUCH_LATER = 3_600_000;

function shopOf(...changes: Change[]): Tables {
  const tables = new Tables();
  tables.commit(changes);
  return tables;
}

function rulesFor(...changes: Change[]): NotificationRules {
  const rules = new NotificationRules();
  rules.reset(shopOf(...changes));
  return rules;
}

const kinds = (notifications: readonly AppNotification[]) => notifications.map(({ kind }) => kind);

/** Applies one batch of changes and returns the resulting notifications. */
function notificationsFor(rules: NotificationRules, ...changes: Change[]): readonly AppNotification[] {
  rules.onChanges(changes, 0);
  return rules.takeDue(MUCH_LATER);
}

describe('finished prints', () => {
  it('notifies once when an outside print ends, even if its start was not seen', () => {
    const change = (id: string, fields: Partial<Print>): Change => {
      const print = { id, job: null, printer: 'P', spool: '', startedAt: 0, outside: { file: 'own.gcode' } };
      return { table: 'prints', id, entity: { ...newRecord(printFields, print), ...fields } };
    };
    const rules = rulesFor(change('P-1', { outcome: 'done' }));
    expect(notificationsFor(rules, change('P-1', { outcome: 'failed' }), change('P-2', {}))).toEqual([]);
    const imported = change('P-4', { outcome: 'done', outside: { file: null, imported: true } });
    expect(notificationsFor(rules, imported)).toEqual([]);
    const endings = [change('P-2', { outcome: 'failed' }), change('P-3', { outcome: 'done' })];
    expect(kinds(notificationsFor(rules, ...endings, ...endings))).toEqual(['outside', 'outside']);
  });

  it('notifies once when a running job finishes', () => {
    const rules = rulesFor(jobChange('J-1', 'Running'));
    expect(notificationsFor(rules, jobChange('J-1', 'Done'))).toMatchObject([
      { kind: 'finished', job: { id: 'J-1' } },
    ]);
    expect(notificationsFor(rules, jobChange('J-1', 'Done', { note: 'edited' }))).toEqual([]);
  });

  it('names the printer of a job that could have printed anywhere', () => {
    const rules = rulesFor(jobChange('J-1', 'Running', { printer: null }));
    const entity = newRecord(printFields, { id: 'P-1', job: 'J-1', printer: 'MK4', spool: '', startedAt: 0 });
    const changes = [
      jobChange('J-1', 'Done', { printer: null }),
      { table: 'prints', id: 'P-1', entity },
    ] as const;
    expect(notificationsFor(rules, ...changes)).toMatchObject([{ kind: 'finished', printer: 'MK4' }]);
  });

  it('says that a job has finished with an unanswered alarm', () => {
    const alarm = {
      at: 0,
      seenBy: 'detector',
      finding: null,
      photoAt: null,
      pause: null,
      verdict: null,
    } as const;
    const entity = newRecord(printFields, {
      id: 'P-1',
      job: 'J-1',
      printer: 'MK4',
      spool: '',
      startedAt: 0,
      alarm,
    });
    const changes = [jobChange('J-1', 'Done'), { table: 'prints', id: 'P-1', entity }] as const;
    const rules = rulesFor(jobChange('J-1', 'Running'));
    expect(notificationsFor(rules, ...changes)).toMatchObject([{ kind: 'finished', hasOpenAlarm: true }]);
  });

  it('ignores jobs that were already done, cancelled or never started', () => {
    const rules = rulesFor(jobChange('J-1', 'Done'), jobChange('J-2', 'Running'), jobChange('J-3', 'Queued'));
    const changes = [
      jobChange('J-1', 'Done', { note: '' }),
      jobChange('J-2', 'Cancelled'),
      jobChange('J-3', 'Cancelled'),
    ];
    expect(notificationsFor(rules, ...changes)).toEqual([]);
  });

  it('ignores a waiting job that is completed without a print', () => {
    expect(notificationsFor(rulesFor(jobChange('J-1', 'Queued')), jobChange('J-1', 'Done'))).toEqual([]);
  });

  it('detects a job that starts and finishes in one batch', () => {
    const steps = [jobChange('J-1', 'Queued'), jobChange('J-1', 'Running'), jobChange('J-1', 'Done')];
    expect(kinds(notificationsFor(rulesFor(), ...steps))).toEqual(['finished']);
  });
});

it('notifies of a join request immediately and only once', () => {
  const rules = rulesFor();
  const request = { id: 'r', name: 'Laser-PC', host: '10.0.0.9', digits: '123456' };
  const health = aHealth({ membership: { requests: [request], invitations: [], reasons: [] } });
  rules.onHealth(health, 5);
  expect(rules.nextAt).toBe(5);
  expect(rules.takeDue(5)).toEqual([{ kind: 'joinRequest', name: 'Laser-PC' }]);
  rules.onHealth(health, 6);
  expect([rules.nextAt, rules.takeDue(MUCH_LATER)]).toEqual([null, []]);
});

describe('low spools', () => {
  const full = spoolChange('S-1', 500_000);

  it('notifies each time a spool drops below a tenth of its full weight', () => {
    const rules = rulesFor(full);
    expect(notificationsFor(rules, spoolChange('S-1', 100_000))).toEqual([]);
    expect(notificationsFor(rules, spoolChange('S-1', 99_999))).toMatchObject([
      { kind: 'low', spool: { remainingMg: 99_999 } },
    ]);
    expect(notificationsFor(rules, spoolChange('S-1', 50_000), spoolChange('S-1', 0))).toEqual([]);
    expect(notificationsFor(rules, spoolChange('S-1', 200_000))).toEqual([]);
    expect(kinds(notificationsFor(rules, spoolChange('S-1', 80_000)))).toEqual(['low']);
  });

  it('notifies of a spool that returns to use and runs low in one change', () => {
    const rules = rulesFor(spoolChange('S-1', 500_000, { retired: true }));
    expect(kinds(notificationsFor(rules, spoolChange('S-1', 10_000)))).toEqual(['low']);
  });

  it('ignores spools that were already low, added low or retired', () => {
    const rules = rulesFor(spoolChange('S-2', 10_000), full);
    const changes = [
      spoolChange('S-2', 5_000),
      spoolChange('S-3', 10_000),
      spoolChange('S-1', 10_000, { retired: true }),
    ];
    expect(notificationsFor(rules, ...changes)).toEqual([]);
  });
});

describe('reset', () => {
  it('notifies only of later changes', () => {
    const rules = rulesFor(
      jobChange('J-1', 'Running'),
      jobChange('J-2', 'Queued'),
      spoolChange('S-1', 500_000),
    );
    rules.reset(shopOf(jobChange('J-1', 'Done'), jobChange('J-2', 'Running'), spoolChange('S-1', 10_000)));
    expect(rules.takeDue(MUCH_LATER)).toEqual([]);
    expect(notificationsFor(rules, jobChange('J-1', 'Done'), spoolChange('S-1', 5_000))).toEqual([]);
    expect(kinds(notificationsFor(rules, jobChange('J-2', 'Done')))).toEqual(['finished']);
  });
});

describe('batching', () => {
  const done = (count: number) =>
    Array.from({ length: count }, (_, n) => [
      jobChange(`J-${n}`, 'Running'),
      jobChange(`J-${n}`, 'Done'),
    ]).flat();

  it('summarises large bursts but not small ones', () => {
    expect(kinds(notificationsFor(rulesFor(), ...done(3)))).toEqual(['finished', 'finished', 'finished']);
    const rules = rulesFor(spoolChange('S-1', 500_000));
    expect(notificationsFor(rules, ...done(40), spoolChange('S-1', 1))).toEqual([
      { kind: 'summary', finished: 40, low: 1 },
    ]);
  });

  it('flushes after a quiet period or the maximum wait', () => {
    const rules = rulesFor();
    const notifiedAt: number[] = [];
    for (let now = 0; now < 20_000; now += 100) {
      rules.onChanges([jobChange('J-1', 'Running'), jobChange('J-1', 'Done')], now);
      if (rules.takeDue(now).length > 0) notifiedAt.push(now);
    }
    expect(notifiedAt).toEqual([15_000]);
    expect(rules.nextAt).toBe(19_900 + 1_500);
  });
});

describe('quorum', () => {
  const healthy = aHealth();
  const readOnly = aHealth({ mode: 'readOnly' });

  it('notifies of loss and recovery once they persist', () => {
    const rules = rulesFor();
    rules.onHealth(healthy, 0);
    rules.onHealth(readOnly, 1_000);
    expect(rules.takeDue(3_999)).toEqual([]);
    expect(rules.takeDue(4_000)).toEqual([{ kind: 'lost', health: readOnly }]);
    rules.onHealth(healthy, 5_000);
    expect(rules.takeDue(MUCH_LATER)).toEqual([{ kind: 'back', health: healthy }]);
  });

  it('ignores brief losses', () => {
    const rules = rulesFor();
    rules.onHealth(healthy, 0);
    for (let now = 1_000; now < 60_000; now += 2_000) {
      rules.onHealth(readOnly, now);
      rules.onHealth(aHealth({ mode: 'starting' }), now + 500);
      rules.onHealth(healthy, now + 1_000);
      expect(rules.takeDue(now + 1_999)).toEqual([]);
    }
  });

  it('notifies only of recovery if there was no quorum at startup', () => {
    const rules = rulesFor();
    rules.onHealth(aHealth({ mode: 'starting' }), 0);
    rules.onHealth(readOnly, 2_000);
    expect(rules.nextAt).toBeNull();
    rules.onHealth(aHealth({ mode: 'degraded' }), 60_000);
    expect(kinds(rules.takeDue(MUCH_LATER))).toEqual(['back']);
  });

  it('names the workstations missing at the time of the notification', () => {
    const rules = rulesFor();
    rules.onHealth(healthy, 0);
    rules.onHealth(readOnly, 1_000);
    const later = aHealth({ mode: 'readOnly', waitingFor: { count: 1, names: ['Workshop'] } });
    rules.onHealth(later, 2_000);
    expect(rules.takeDue(4_000)).toEqual([{ kind: 'lost', health: later }]);
  });
});

describe('quorum properties', () => {
  const steps = fc.array(
    fc.record({ mode: fc.constantFrom(...Mode.options), lasts: fc.integer({ min: 100, max: 30_000 }) }),
    { maxLength: 200 },
  );
  /** Simulates the timer and returns each notification with its time. */
  function simulate(run: readonly { mode: Mode; lasts: number }[]) {
    const rules = rulesFor();
    const all: { kind: string; at: number }[] = [];
    let now = 0;
    for (const { mode, lasts } of run) {
      rules.onHealth(aHealth({ mode }), now);
      const end = now + lasts;
      for (let at = rules.nextAt; at !== null && at <= end; at = rules.nextAt) {
        all.push(...rules.takeDue(at).map(({ kind }) => ({ kind, at })));
      }
      now = end;
    }
    return all;
  }

  it('alternates between lost and back', async () => {
    await fc.assert(
      fc.property(steps, (run) => {
        const all = simulate(run);
        for (const [n, { kind }] of all.entries()) if (n > 0) expect(kind).not.toBe(all[n - 1]!.kind);
      }),
    );
  });

  it('notifies at most twelve times in any ten minutes', async () => {
    await fc.assert(
      fc.property(steps, (run) => {
        const times = simulate(run).map(({ at }) => at);
        for (const from of times) {
          expect(times.filter((at) => at >= from && at < from + 600_000).length).toBeLessThanOrEqual(12);
        }
      }),
    );
  });

  it('eventually reports a persistent state', async () => {
    await fc.assert(
      fc.property(steps, (run) => {
        const all = simulate([...run, { mode: 'readOnly', lasts: 100_000 }]);
        const first = run.map(({ mode }) => mode).find((mode) => mode !== 'starting' && mode !== 'noShop');
        // No notification is expected if the shop was never writable.
        const wasWritable = (first !== undefined && first !== 'readOnly') || all.length > 0;
        expect(all.at(-1)?.kind).toBe(wasWritable ? 'lost' : undefined);
      }),
    );
  });
});

describe('record properties', () => {
  const change = fc.oneof(
    fc
      .tuple(fc.nat({ max: 3 }), fc.option(fc.constantFrom(...JOB_STATUSES)))
      .map(([n, to]) => jobChange(`J-${n}`, to)),
    fc
      .tuple(fc.nat({ max: 3 }), fc.integer({ min: 0, max: 300_000 }), fc.boolean())
      .map(([n, mg, retired]) => spoolChange(`S-${n}`, mg, { retired })),
  );
  const batches = fc.array(fc.tuple(fc.array(change, { maxLength: 5 }), fc.nat({ max: 3_000 })), {
    maxLength: 30,
  });

  it('reports every event exactly once, individually or in a summary', async () => {
    await fc.assert(
      fc.property(batches, (run) => {
        const rules = rulesFor();
        const tables = new Tables();
        let happened = 0;
        let reported = 0;
        let now = 0;
        for (const [changes, wait] of run) {
          for (const recordChange of changes) {
            const { table, id, entity } = recordChange;
            if (table === 'jobs' && tables.jobs.get(id)?.status === 'Running' && entity?.status === 'Done')
              happened++;
            const before = tables.spools.get(id);
            const wasStocked = before !== undefined && !isLow(before);
            if (table === 'spools' && entity && wasStocked && !entity.retired && isLow(entity)) happened++;
            tables.commit([recordChange]);
          }
          rules.onChanges(changes, now);
          now += wait;
          reported += count(rules.takeDue(now));
        }
        reported += count(rules.takeDue(MUCH_LATER));
        expect(reported).toBe(happened);
        expect(rules.nextAt).toBeNull();
      }),
    );
  });

  function count(notifications: readonly AppNotification[]): number {
    return notifications.reduce(
      (sum, notification) =>
        sum + (notification.kind === 'summary' ? notification.finished + notification.low : 1),
      0,
    );
  }
});
