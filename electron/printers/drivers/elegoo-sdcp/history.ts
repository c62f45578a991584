/** The printer's last 50 prints. A record is made when one starts (`print_history.c` in the firmware). */
import { DriverError, type HistoryEntry } from '../driver.ts';
import { type Task, TaskIds, Tasks } from './messages.ts';
import { CMD, type Session } from './session.ts';

const MAX_TASKS = 200;
const BATCH = 20;
const OUTCOMES: Partial<Record<number, HistoryEntry['outcome']>> = { 1: 'done', 2: 'failed', 3: 'cancelled' };
/** As on the printer's web page, a time before 2023 is from a clock that had not been set. */
const FIRST_TIME = 1_672_502_400;

/** Reads the history, newest first. A print that is still running looks `interrupted`. */
export async function readHistory(session: Session, limit = MAX_TASKS): Promise<HistoryEntry[]> {
  async function ask(cmd: number, list: string, data?: object) {
    const answer = await session.request(cmd, data);
    if (answer.reply.Ack) throw new DriverError('refused', `Ack ${answer.reply.Ack}`);
    if (list in answer.reply) return answer;
    // In elegoo-homeassistant's test server, the list follows its acknowledgement.
    return (await session.follow((frame) => (list in frame.reply ? frame : null))) ?? answer;
  }
  const { HistoryData } = TaskIds.parse((await ask(CMD.taskIds, 'HistoryData')).reply);
  const ids = HistoryData.slice(0, Math.min(limit, MAX_TASKS));
  const entries: HistoryEntry[] = [];
  for (let at = 0; at < ids.length; at += BATCH) {
    const Id = ids.slice(at, at + BATCH);
    const { reply, time } = await ask(CMD.tasks, 'HistoryDetailList', { Id });
    const tasks = Tasks.parse(reply).HistoryDetailList;
    for (const [index, id] of Id.entries()) {
      const task = tasks.find(({ TaskId }, place) => (TaskId === null ? place === index : TaskId === id));
      if (task?.TaskName) entries.push(entryOf(id, task.TaskName, task, time));
    }
  }
  return entries;
}

function entryOf(runId: string, file: string, task: Task, now: number | null): HistoryEntry {
  const { BeginTime: begin, EndTime: end, ErrorStatusReason: reason } = task;
  const outcome = OUTCOMES[task.TaskStatus ?? -1] ?? 'interrupted';
  const isTimed = outcome !== 'interrupted';
  return {
    file,
    runId,
    key: runId,
    outcome,
    endedAgoMs: msBetween(end || begin, now),
    durationSeconds: isTimed && msBetween(begin, end) !== null ? Number(end) - Number(begin) : null,
    filamentUsedMm: null,
    ...(outcome === 'failed' && reason ? { fault: `Reason ${reason}` } : {}),
  };
}

/** The ms between two times in epoch seconds. Null if the clock must have been set in between. */
function msBetween(from: number | null, to: number | null): number | null {
  if (from === null || to === null || from < FIRST_TIME) return null;
  return to >= from && to - from < FIRST_TIME ? Math.round((to - from) * 1000) : null;
}
