import { expect, it } from 'vitest';
import { Draft } from './draft.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';

it('includes pending changes in openJobs', () => {
  const fixture = new ShopFixture().do(
    printer('P1'),
    spool('S1'),
    job('OVER', { printer: 'P1', spool: 'S1' }),
    job('OPEN'),
    job('NEXT'),
  );
  fixture.do({ type: 'job.start', id: 'OVER' }, { type: 'job.finish', id: 'OVER' });
  const draft = new Draft(fixture);
  const open = () => [...draft.openJobs()].map(({ id }) => id).sort();
  expect(open()).toEqual(['NEXT', 'OPEN']);
  draft.put('jobs', { ...fixture.job('OVER'), id: 'NEW', status: 'Queued', completedAt: null });
  draft.put('jobs', { ...fixture.job('OVER'), status: 'Queued', completedAt: null });
  draft.put('jobs', { ...fixture.job('OPEN'), status: 'Cancelled', completedAt: 1 });
  draft.remove('jobs', 'NEXT');
  expect(open()).toEqual(['NEW', 'OVER']);
});

it('indexes each archived record once, however many lookups follow', () => {
  const draft = new Draft(new ShopFixture());
  const rest = { at: 1, operator: '', workstation: '', action: '', note: '', undoes: null, changes: [] };
  let reads = 0;
  for (let n = 1; n <= 100; n++) {
    const entity = {
      ...rest,
      get id() {
        reads += 1;
        return String(n);
      },
    };
    draft.appendToArchive({ archive: 'activity', entity });
    expect(draft.getArchived('activity', String(n)) === entity).toBe(true);
    expect(draft.getArchived('activity', '1')).toBeDefined();
    expect(draft.getArchived('jobs', '1')).toBeUndefined();
  }
  expect(reads).toBe(100);
});
