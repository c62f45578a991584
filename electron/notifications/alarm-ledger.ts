/** Remembers which alarms have been sent to one channel, and decides which are due. Times are monotonic milliseconds. */
import { z } from 'zod';
import { STOP_MEMORY_MS } from '#shared/attention/trouble.ts';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { type Alarm, isStopKey, printerOfKey, topicOfKey } from './alarms.ts';

/** An alarm that returns within this time is flapping. */
const MEMORY_MS = 10 * MINUTE_MS;
/** A flapping alarm is sent again only if it then lasts this long, and twice as long each time. */
const REPEAT_MS = 2 * MINUTE_MS;
const MAX_REPEAT_MS = HOUR_MS;
/** This workstation may see an alarm this long after it was sent, by another workstation or as a print's failure. */
const LAG_MS = 5_000;
/** For each rank, how many causes a topic may have before further ones count as flapping. A heater's fault gets more. */
const MAX_CAUSES = [8, 4, 4];

/** An alarm that has been sent `count` times, in the form that workstations exchange. */
export const SentAlarm = z.object({ key: z.string(), count: z.int().positive(), isOver: z.boolean() });
export type SentAlarm = z.output<typeof SentAlarm>;

type Entry = Omit<SentAlarm, 'key'> & { seenAt: number; endsAfter: number; isAttended?: true };
export type DueAlarm = { alarm: Alarm; readonly dueAt: number; seenAt: number; attempts: number };

export class AlarmLedger {
  readonly #sent = new Map<string, Entry>();
  readonly #due = new Map<string, DueAlarm>();
  /** The alarms that stand, and since when. */
  #standing = new Map<string, Readonly<{ alarm: Alarm; since: number }>>();

  get isEmpty(): boolean {
    return this.#sent.size + this.#due.size + this.#standing.size === 0;
  }

  /**
   * Takes the alarms that stand now, and works out which have ended and which have become due.
   * @param isUnknown whether the state of a printer, or of the shop for an empty id, is unknown. Its alarms then do not end.
   */
  update(alarms: readonly Alarm[], isUnknown: (printer: string) => boolean, now: number): void {
    const before = this.#standing;
    this.#standing = new Map();
    for (const alarm of alarms)
      if (!this.#standing.has(alarm.key))
        this.#standing.set(alarm.key, { alarm, since: before.get(alarm.key)?.since ?? now });

    for (const [key, entry] of this.#sent) {
      // A print that stays paused once its spool is replaced is still the same alarm.
      if (this.#standing.has(key) || (!entry.isOver && this.#standing.has(topicOfKey(key))))
        entry.seenAt = now;
      else if (isStopKey(key) && now - entry.seenAt <= STOP_MEMORY_MS) continue;
      else if (now < entry.endsAfter || (!entry.isOver && isUnknown(printerOfKey(key)))) continue;
      else if (entry.isAttended || now - entry.seenAt > MEMORY_MS) this.#sent.delete(key);
      else entry.isOver = true;
    }
    for (const [key, due] of this.#due) {
      if (this.#standing.has(key)) due.seenAt = now;
      else if (due.alarm.isTransient || now - due.seenAt > MEMORY_MS) this.#due.delete(key);
    }
    for (const [key, { alarm, since }] of this.#standing) {
      const due = this.#due.get(key);
      if (due !== undefined && alarm.event.id !== undefined) due.alarm = alarm;
      else if (alarm.follows !== undefined && this.#standing.has(alarm.follows))
        this.#follow(key, alarm.follows, now);
      else if (due === undefined && now - since >= Math.max(alarm.graceMs, this.#delayMs(alarm)))
        this.#due.set(key, { alarm, dueAt: now, seenAt: now, attempts: 0 });
    }
  }

  /** The alarms to send, worst first. An alarm whose delivery keeps failing does not hold up the others. */
  due(): DueAlarm[] {
    return [...this.#due.values()].sort((a, b) => a.attempts - b.attempts || a.alarm.rank - b.alarm.rank);
  }

  /** The alarms that stand and have never been sent, whether or not they are due yet. */
  unsent(): Alarm[] {
    return [...this.#standing.values()].flatMap(({ alarm }) => (this.#sent.has(alarm.key) ? [] : alarm));
  }

  knows(key: string): boolean {
    return this.#sent.has(key);
  }

  entries(): SentAlarm[] {
    return Array.from(this.#sent, ([key, { count, isOver }]) => ({ key, count, isOver }));
  }

  /** Notes that this workstation has sent an alarm. Returns the entry to pass to the other workstations. */
  sent(key: string, now: number): SentAlarm {
    const sent = { key, count: (this.#sent.get(key)?.count ?? 0) + 1, isOver: false };
    this.heard(sent, now);
    return sent;
  }

  /** Notes that any workstation has just sent an alarm. */
  heard(sent: SentAlarm, now: number): void {
    this.#set(sent, now);
  }

  /**
   * Adds an alarm that was sent earlier. With a `seenAt` of -Infinity, the alarm is forgotten as soon as it is
   * seen to be over.
   */
  merge(sent: SentAlarm, seenAt: number): void {
    if (sent.count > (this.#sent.get(sent.key)?.count ?? 0)) this.#set(sent, seenAt);
  }

  /** Forgets a printer's past alarms once a person has dealt with it, so that its next alarm is sent at once. */
  rearm(printer: string): void {
    for (const [key, entry] of this.#sent) {
      // A start that is withdrawn does not end a stop, and the stop after a print has another key.
      if (printerOfKey(key) !== printer || isStopKey(key)) continue;
      if (this.#standing.has(key) && !entry.isOver) {
        entry.isAttended = true;
        entry.endsAfter = -Infinity;
      } else this.#sent.delete(key);
    }
  }

  #set({ key, count, isOver }: SentAlarm, seenAt: number): void {
    this.#sent.set(key, { count, isOver, seenAt, endsAfter: seenAt + LAG_MS });
    this.#due.delete(key);
  }

  /** An alarm counts as sent along with its cause, so it stays quiet even if it outlasts the cause. */
  #follow(key: string, cause: string, now: number): void {
    const isSent = (alarmKey: string) => this.#sent.get(alarmKey)?.isOver === false;
    if (isSent(cause) && !isSent(key)) this.sent(key, now);
  }

  /** How long an alarm must last before it is due, given the alarms that have been sent. */
  #delayMs({ key, rank }: Alarm): number {
    const entry = this.#sent.get(key);
    if (entry?.isOver === false) return Infinity;
    const topic = topicOfKey(key);
    const related = [...this.#sent.keys(), ...this.#due.keys()].filter((other) => other.startsWith(topic));
    if (key === topic && related.some((other) => this.#sent.get(other)?.isOver !== true)) return Infinity;
    if (entry !== undefined) return Math.min(REPEAT_MS * 2 ** (entry.count - 1), MAX_REPEAT_MS);
    return related.length >= (MAX_CAUSES[rank] ?? 0) ? REPEAT_MS : 0;
  }
}
