import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput } from '../commands.ts';
import { stockOf } from '../spools/stock.ts';
import { reviewOf } from './approval.ts';
import { waitingJobs } from '../preflight/suggest.ts';
import { waitingJob } from '../testing/waiting-job.ts';
import { undoHeavyLogs } from '../testing/commands.ts';
import { file, fileId } from '../testing/files.ts';
import { OPERATOR, PEOPLE, sentBy, SUBMITTER } from '../testing/people.ts';
import { recount } from '../testing/recount.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { V1_CLIENT, viaV1 } from '../access/permissions.ts';

const FILE = fileId('a.gcode');
const start = (id: string) => ({ type: 'job.start', id, printer: 'P', spool: 'S', anyway: true }) as const;
const lacks = (permission: string) => ({ code: 'forbidden', params: { permission } });
const undoLast = ({ archive }: ShopFixture) =>
  ({ type: 'activity.undo', id: String(archive.activity.length) }) as const;

const shop = (approvalRequired = false) =>
  new ShopFixture().do(...PEOPLE, printer('P'), spool('S'), file('a.gcode'), {
    type: 'settings.edit',
    approvalRequired,
    v1Enabled: true,
  });

describe('a submitter', () => {
  const withJobs = () => shop().as(OPERATOR).do(job('other')).as(SUBMITTER).do(job('own'));

  it.each<[string, (id: string) => CommandInput]>([
    ['edit', (id) => ({ type: 'job.edit', id, note: 'x' })],
    ['repeat', (id) => ({ type: 'job.repeat', job: id })],
    ['cancel', (id) => ({ type: 'job.cancel', id })],
  ])('can %s only their own jobs', (_, command) => {
    expect(withJobs().refusal(command('own'))).toBe('accepted');
    expect(withJobs().refusal(command('other'))).toMatchObject({ code: 'notYours' });
  });

  it('cannot change or stop a job that is printing', () => {
    const fixture = withJobs().as(OPERATOR).do(start('own')).as(SUBMITTER);
    expect(fixture.refusal({ type: 'job.cancel', id: 'own' })).toEqual(lacks('prints.control'));
    expect(fixture.refusal({ type: 'job.edit', id: 'own', copies: 9 })).toEqual(lacks('prints.control'));
  });

  it('cannot raise a priority or take stock from jobs ahead', () => {
    const raise = { type: 'job.edit', id: 'own', priority: 1 } as const;
    for (const command of [job('new', { priority: 1 }), job('new', { anyway: true }), raise])
      expect(withJobs().refusal(command)).toEqual(lacks('jobs.manage'));
    const fixture = withJobs().as(OPERATOR).do(raise).as(SUBMITTER);
    fixture.do({ ...raise, note: 'The form resends it' }, { type: 'job.repeat', id: 'again', job: 'own' });
    expect(fixture.job('again').priority).toBe(0);
  });

  it('can set a due date, which does not change the order', () => {
    const fixture = withJobs().do(job('new', { dueAt: 1, orderDueAt: 1 }), {
      type: 'job.edit',
      id: 'own',
      dueAt: 2,
    });
    expect([...waitingJobs(fixture)].map((entry) => entry.job)).toEqual(['other', 'own', 'new']);
    expect(fixture.job('own').dueAt).toBe(2);
  });
});

describe('approval', () => {
  const approve = { type: 'job.approve', id: 'J' } as const;
  const submitted = (
    overrides: Readonly<{ spool?: string; copies?: number; approval?: null }> = { spool: 'S' },
  ) =>
    sentBy(SUBMITTER, shop(true))
      .as(SUBMITTER)
      .do(job('J', { ...overrides, spool: null }))
      .as(OPERATOR)
      .do({ type: 'job.edit', id: 'J', spool: overrides.spool });
  const freeMg = (fixture: ShopFixture) => stockOf(fixture)[0]?.freeMg;

  it.each([{ spool: 'S' }, { approval: null }])(
    'keeps a job with %o from starting or holding stock',
    (overrides) => {
      const fixture = submitted(overrides);
      expect(fixture.refusal(start('J'))).toMatchObject({ code: 'unapproved' });
      expect(waitingJob(fixture, fixture.job('J'))).toMatchObject({
        places: [],
        reasons: [{ code: 'unapproved' }],
      });
      expect(freeMg(fixture)).toBe(1_000_000);
      expect(freeMg(fixture.do(approve))).toBe(900_000);
      expect(fixture.refusal(start('J'))).toBe('accepted');
    },
  );

  it.each([{ fileId: FILE }, { file: 'other.gcode' }, { copies: 2 }, { weightMg: 5_000 }, { printer: 'P' }])(
    'is refused if the submitter set %o after the review',
    (edit) => {
      const fixture = submitted();
      const review = () => reviewOf(fixture.job('J'), undefined);
      const reviewed = review();
      fixture
        .as(SUBMITTER)
        .do({ type: 'job.edit', id: 'J', ...edit })
        .as(OPERATOR);
      expect(fixture.refusal({ ...approve, reviewed })).toMatchObject({ code: 'changedSince' });
      expect(fixture.refusal({ ...approve, reviewed: review() })).toBe('accepted');
    },
  );

  it('is not needed by operators, and cannot be claimed by submitters', () => {
    expect(submitted().do(job('K')).job('K').approval).toBeNull();
    expect(
      shop()
        .as(SUBMITTER)
        .refusal(job('K', { approval: 'approved' })),
    ).toEqual(lacks('jobs.approve'));
  });

  it('is refused if the assigned spool has too little', () => {
    expect(submitted({ spool: 'S', copies: 11 }).refusal(approve)).toMatchObject({
      code: 'insufficientFilament',
    });
  });

  it("is needed again after a submitter's edit or repeat", () => {
    const edit = { type: 'job.edit', id: 'J', copies: 2 } as const;
    // An operator's edit and one that changes nothing keep it.
    const fixture = submitted().do(approve, edit).as(SUBMITTER).do(edit);
    expect(fixture.job('J').approval).toBe('approved');
    fixture.do({ type: 'job.repeat', id: 'K', job: 'J' }, { ...edit, copies: 3 });
    expect([fixture.job('J').approval, fixture.job('K').approval]).toEqual(['pending', 'pending']);
    expect(freeMg(fixture)).toBe(1_000_000);
  });

  it('does not come back by undoing the first of two edits', () => {
    const fixture = submitted().do(approve).as(SUBMITTER).do({ type: 'job.edit', id: 'J', note: 'x' });
    const undo = undoLast(fixture);
    fixture.do({ type: 'job.edit', id: 'J', fileId: FILE }).as(OPERATOR).do(undo);
    expect(fixture.job('J')).toMatchObject({ note: '', approval: 'pending' });
  });

  it('does not come back by reopening a job that an edit completed', () => {
    const fixture = submitted({ copies: 2 }).do(approve, start('J'), { type: 'job.finish', id: 'J' });
    fixture.as(SUBMITTER).do({ type: 'job.edit', id: 'J', copies: 1, fileId: FILE });
    fixture.as(OPERATOR).do({ type: 'job.reject', id: 'J', reason: 'Warped' });
    expect(fixture.refusal(start('J'))).toMatchObject({ code: 'unapproved' });
  });

  it('cannot be undone while the job is printing', () => {
    const fixture = submitted().do(approve);
    const undo = undoLast(fixture);
    expect(fixture.do(start('J')).refusal(undo)).toMatchObject({ code: 'changedSince' });
  });

  it('can be declined with a reason, and that can be undone', () => {
    const fixture = submitted().do({ type: 'job.decline', id: 'J', reason: 'Too big' });
    expect(fixture.job('J')).toMatchObject({
      status: 'Cancelled',
      approval: 'declined',
      declineReason: 'Too big',
    });
    expect(fixture.refusal(approve)).toMatchObject({ code: 'notPending' });
    expect(fixture.do(undoLast(fixture)).job('J')).toMatchObject({ status: 'Queued', approval: 'pending' });
  });
});

describe.each([V1_CLIENT, viaV1(OPERATOR)])('/api/v1 as $kind', (client) => {
  it('runs its own jobs as records, without approval', () => {
    const fixture = shop(true)
      .as(client)
      .do(job('J', { recordOnly: false }), start('J'), { type: 'job.finish', id: 'J' });
    expect(fixture.job('J')).toMatchObject({ status: 'Done', recordOnly: true });
    expect(fixture.print('P-0001').recordOnly).toBe(true);
  });

  it('creates jobs that never get a file, even when repeated', () => {
    const fixture = shop().as(client).do(job('J'));
    expect(fixture.refusal(job('K', { fileId: FILE }))).toMatchObject({ code: 'recordOnly' });
    fixture.as(OPERATOR).do({ type: 'job.repeat', id: 'K', job: 'J' });
    for (const id of ['J', 'K'])
      expect(fixture.refusal({ type: 'job.edit', id, fileId: FILE })).toMatchObject({ code: 'recordOnly' });
  });

  it('cannot change a job that has a file or awaits approval', () => {
    const fixture = shop().do(
      job('file', { fileId: FILE, copies: 2 }),
      start('file'),
      job('new', { approval: 'pending' }),
    );
    expect(fixture.print('P-0001').recordOnly).toBe(false);
    const commands: CommandInput[] = [
      start('file'),
      start('new'),
      { type: 'job.finish', id: 'file' },
      { type: 'job.cancel', id: 'file' },
      { type: 'job.cancel', id: 'new' },
    ];
    for (const command of commands)
      expect(fixture.as(client).refusal(command)).toMatchObject({ code: 'closedToV1' });
  });

  it('never makes a printer available', () => {
    const run = (id: string): CommandInput[] => [job(id), start(id), { type: 'job.cancel', id }];
    expect(
      shop()
        .as(client)
        .do(...run('J'), ...run('K'))
        .printer('P').state,
    ).toBe('plate');
    const fixture = shop().do({ type: 'printer.maintain', id: 'P', on: true });
    expect(
      fixture
        .as(client)
        .do(...run('J'))
        .printer('P').state,
    ).toBe('maintenance');
  });
});

it('in any log, a submitter changes only their own jobs, leaves them pending, and keeps reservations right', async () => {
  const senders = fc.array(fc.constantFrom(OPERATOR, OPERATOR, SUBMITTER, SUBMITTER, V1_CLIENT), {
    minLength: 200,
  });
  await fc.assert(
    fc.property(undoHeavyLogs, senders, (log, order) => {
      const fixture = new ShopFixture().do(...PEOPLE, { type: 'settings.edit', approvalRequired: true });
      log.forEach((command, n) => {
        // The first four commands add the printers and spools.
        const sender = order[n - 4] ?? OPERATOR;
        const { length } = fixture.archive.activity;
        fixture.as(sender).try(command);
        const { reservedMg } = recount(fixture);
        for (const stored of fixture.spools.values())
          expect(stored.reservedMg).toBe(reservedMg.get(stored.id) ?? 0);
        if (sender !== SUBMITTER) return;
        for (const { table, id } of fixture.archive.activity.at(length)?.changes ?? []) {
          expect([table, fixture.job(id).submittedBy]).toEqual(['jobs', SUBMITTER.id]);
          if (fixture.job(id).completedAt === null) expect(fixture.job(id).approval).toBe('pending');
        }
      });
    }),
    { numRuns: fuzzRuns(100) },
  );
});
