/** Regression cases: the last command undoes more than is left and must be refused. Each command files one activity. */
import type { CommandInput } from '../commands.ts';
import { job, printer, spool } from './play.ts';

const undo = (activity: number): CommandInput => ({ type: 'activity.undo', id: String(activity) });
const edit = (fields: object): CommandInput => ({ type: 'job.edit', id: 'J', ...fields });
const FINISH = { type: 'job.finish', id: 'J' } as const;
const GIVE_UP = { type: 'job.fail', id: 'J', retry: false } as const;

/** Five activities, after which a copy of the job `J` is being printed. */
const started = (order: object): readonly CommandInput[] => [
  ...[printer('P'), spool('S1'), spool('S2'), job('J', { copies: 2, ...order })],
  { type: 'job.start', id: 'J', printer: 'P', spool: 'S1' },
];

export const OVERDONE = {
  noCopies: [...started({}), GIVE_UP, undo(6), edit({ copies: 1 }), undo(7)],
  tooManyCopies: [...started({ weightMg: 10 }), GIVE_UP, edit({ copies: 10_000 }), undo(6)],
  /** Five copies become nine. */
  copiesTwice: [...started({ copies: 5 }), FINISH, edit({ copies: 1 }), undo(7), undo(7)],
  /** Where a second passes before the first weighing, the print is promised 10 g less than nothing. */
  gramsBelowNothing: [
    ...started({ estimateSeconds: 1 }),
    { type: 'spool.weigh', id: 'S1', remainingMg: 900_000 },
    { type: 'spool.weigh', id: 'S1', remainingMg: 1_000_000 },
    { type: 'job.changeSpool', id: 'J', spool: 'S2' },
    ...[FINISH, edit({ weightMg: 90_000 }), undo(9), undo(8), undo(7)],
  ],
  /** Likewise, the print has taken nothing in all, and 100 g from its first spool. */
  lessThanEarlier: [
    ...started({ estimateSeconds: 1, copies: 1 }),
    ...[undo(5), undo(6)],
    { type: 'spool.weigh', id: 'S1', remainingMg: 900_000 },
    ...[undo(5), undo(9)],
    { type: 'job.changeSpool', id: 'J', spool: 'S2' },
    undo(10),
  ],
} as const satisfies Record<string, readonly CommandInput[]>;
