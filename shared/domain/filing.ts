/** What goes into the archives with a command: what it changed, and jobs that have been over for long. */
import { told } from './activity.ts';
import type { Meta } from './answers.ts';
import type { SingleCommand } from './commands.ts';
import type { Draft } from './draft.ts';
import { isOver } from './indexes.ts';

/** Finished jobs that stay in the tables, where every screen has them. */
export const RECENT_JOBS = 200;
/** Moved with one command at most, so that none takes long: a shop that comes with many has them moved bit by bit. */
const AT_ONCE = 4;

/** Files what an accepted command did, if it changed anything. */
export function fileActivity(draft: Draft, command: SingleCommand, { at, actor }: Meta): void {
  const changes = told(draft);
  if (changes.length === 0) return;
  draft.file({
    archive: 'activity',
    // With its keys in order, as it is written: nothing has to be sorted then.
    entity: {
      action: command.type,
      at,
      changes,
      id: String(draft.filedSoFar('activity') + 1),
      note: command.type === 'spool.weigh' ? command.note : '',
      operator: actor.operator,
      undoes: command.type === 'activity.undo' && typeof command.id === 'string' ? command.id : null,
      workstation: actor.workstation,
    },
  });
}

/** Moves the jobs that were over first out of the tables, with their prints. */
export function fileFinishedJobs(draft: Draft): void {
  let tooMany = draft.finished() - RECENT_JOBS;
  let reopened = 0;
  for (const job of draft.jobs()) {
    const before = draft.original('jobs', job.id);
    const wasOver = before !== undefined && isOver(before);
    if (isOver(job) && !wasOver) tooMany += 1;
    if (!isOver(job) && wasOver) reopened += 1;
  }
  const count = Math.min(tooMany - reopened, AT_ONCE);
  if (count <= 0) return;
  const oldest = draft.oldestFinished(count + reopened).filter((id) => {
    const job = draft.get('jobs', id);
    return job !== undefined && isOver(job);
  });
  for (const id of oldest.slice(0, count)) {
    for (const print of [...draft.printsOf(id)]) draft.archive('prints', print.id);
    draft.archive('jobs', id);
  }
}
