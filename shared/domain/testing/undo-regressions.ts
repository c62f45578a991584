/**
 * Regression cases: the last command undoes more than is left and must be refused. Each command logs one
 * activity.
 */
import type { CommandInput } from '../commands.ts';
import { job, printer, spool } from './shop-fixture.ts';

const undo = (activity: number): CommandInput => ({ type: 'activity.undo', id: String(activity) });
const edit = (fields: object): CommandInput => ({ type: 'job.edit', id: 'J', ...fields });
const FINISH = { type: 'job.finish', id: 'J' } as const;
const GIVE_UP = { type: 'job.fail', id: 'J', retry: false } as const;

/** Five activities that leave a copy of job `J` printing. */
const started = (fields: object): readonly CommandInput[] => [
  printer('P'),
  spool('S1'),
  spool('S2'),
  job('J', { copies: 2, ...fields }),
  { type: 'job.start', id: 'J', printer: 'P', spool: 'S1' },
];

export const UNDO_REGRESSIONS = {
  noCopies: [...started({}), GIVE_UP, undo(6), edit({ copies: 1 }), undo(7)],
  tooManyCopies: [...started({ weightMg: 10 }), GIVE_UP, edit({ copies: 10_000 }), undo(6)],
  /** Would turn five copies into nine. */
  copiesTwice: [...started({ copies: 5 }), FINISH, edit({ copies: 1 }), undo(7), undo(7)],
  /** If a second passes before the weighing, this would leave no total usage but 100 g used from the first spool. */
  lessThanEarlier: [
    ...started({ estimateSeconds: 1, copies: 1 }),
    undo(5),
    undo(6),
    { type: 'spool.weigh', id: 'S1', remainingMg: 900_000 },
    undo(5),
    undo(9),
    { type: 'job.changeSpool', id: 'J', spool: 'S2' },
    undo(10),
  ],
} as const satisfies Record<string, readonly CommandInput[]>;
