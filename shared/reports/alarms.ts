/** Counts how alarms turned out, so that a shop can judge its failure detection. */
import type { AlarmFigures } from '../contract/reports.ts';
import type { Print } from '../domain/model.ts';

const noAlarms = () => ({ right: 0, wrong: 0, unanswered: 0 });
const COLUMNS = { failed: 'right', fine: 'wrong' } as const;

/** Adds up ended prints. */
export class AlarmTally {
  #figures: AlarmFigures | null = null;

  add({ watched, alarm, outcome }: Print): void {
    if (!watched && alarm === null) return;
    const figures = (this.#figures ??= { watched: 0, missed: 0, detector: noAlarms(), printer: noAlarms() });
    if (watched) figures.watched += 1;
    if (alarm !== null) figures[alarm.seenBy][alarm.verdict ? COLUMNS[alarm.verdict] : 'unanswered'] += 1;
    else if (outcome === 'failed') figures.missed += 1;
  }

  /** Null if no print was watched or had an alarm. */
  figures(): AlarmFigures | null {
    return this.#figures;
  }
}
