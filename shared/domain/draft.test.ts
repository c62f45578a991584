import { expect, it } from 'vitest';
import { Draft } from './draft.ts';
import { job, Play, printer, spool } from './testing/play.ts';

it("includes pending changes in openJobs", () => {
  const play = new Play().do(
    printer('P1'),
    spool('S1'),
    job('OVER', { printer: 'P1', spool: 'S1' }),
    job('OPEN'),
    job('NEXT'),
  );
  play.do({ type: 'job.start', id: 'OVER' }, { type: 'job.finish', id: 'OVER' });
  const draft = new Draft(play);
  const open = () => [...draft.openJobs()].map(({ id }) => id).sort();
  expect(open()).toEqual(['NEXT', 'OPEN']);
  draft.put('jobs', { ...play.job('OVER'), id: 'NEW', status: 'Queued', completedAt: null });
  draft.put('jobs', { ...play.job('OVER'), status: 'Queued', completedAt: null });
  draft.put('jobs', { ...play.job('OPEN'), status: 'Cancelled', completedAt: 1 });
  draft.remove('jobs', 'NEXT');
  expect(open()).toEqual(['NEW', 'OVER']);
});

it("indexes each archived record once, however many lookups follow", () => {
  const draft = new Draft(new Play());
  const rest = { at: 1, operator: '', workstation: '', action: '', note: '', undoes: null, changes: [] };
  let looks = 0;
  for (let n = 1; n <= 100; n++) {
    const entity = {
      ...rest,
      get id() {
        looks += 1;
        return String(n);
      },
    };
    draft.file({ archive: 'activity', entity });
    expect(draft.filed('activity', String(n)) === entity).toBe(true);
    expect(draft.filed('activity', '1')).toBeDefined();
    expect(draft.filed('jobs', '1')).toBeUndefined();
  }
  expect(looks).toBe(100);
});
