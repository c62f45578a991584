/** Remembers which alarms one channel has been told, and decides which are due. Times are monotonic milliseconds. */
import { z } from 'zod';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { type Alarm, printerOfKey, topicOfKey } from './alarms.ts';

/** An alarm that returns within this time is flapping. */
const MEMORY_MS = 10 * MINUTE_MS;
/** It is told again only if it then lasts this long, and twice as long each time. */
const REPEAT_MS = 2 * MINUTE_MS;
const MAX_REPEAT_MS = HOUR_MS;
/** An alarm may show here this long after it was told, by another workstation or as a print's failure. */
const LAG_MS = 5_000;
/** More causes on one topic count as flapping, by the alarm's rank. A heater's fault has room above the others. */
const MAX_CAUSES = [8, 4, 4];

/** What workstations share. `count` is how often the alarm has been told. */
export const Told = z.object({ key: z.string(), count: z.int().positive(), isOver: z.boolean() });
export type Told = z.output<typeof Told>;

type Entry = Omit<Told, 'key'> & { seenAt: number; endsAfter: number; isAttended?: true };
export type DueAlarm = { alarm: Alarm; readonly dueAt: number; seenAt: number; attempts: number };

export class AlarmLedger {
  readonly #told = new Map<string, Entry>();
  readonly #due = new Map<string, DueAlarm>();
  /** The alarms that stand, and since when. */
  #standing = new Map<string, Readonly<{ alarm: Alarm; since: number }>>();

  get isEmpty(): boolean {
    return this.#told.size + this.#due.size + this.#standing.size === 0;
  }

  /** @param isUnknown whether a printer, or the shop for an empty id, is out of sight. Its alarms then do not end. */
  update(alarms: readonly Alarm[], isUnknown: (printer: string) => boolean, now: number): void {
    const before = this.#standing;
    this.#standing = new Map();
    for (const alarm of alarms)
      if (!this.#standing.has(alarm.key))
        this.#standing.set(alarm.key, { alarm, since: before.get(alarm.key)?.since ?? now });

    for (const [key, entry] of this.#told) {
      // A print that stays paused once its spool is replaced is still the same alarm.
      if (this.#standing.has(key) || (!entry.isOver && this.#standing.has(topicOfKey(key))))
        entry.seenAt = now;
      else if (now < entry.endsAfter || (!entry.isOver && isUnknown(printerOfKey(key)))) continue;
      else if (entry.isAttended || now - entry.seenAt > MEMORY_MS) this.#told.delete(key);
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

  /** The alarms to send, worst first. One that keeps failing does not hold up the others. */
  due(): DueAlarm[] {
    return [...this.#due.values()].sort((a, b) => a.attempts - b.attempts || a.alarm.rank - b.alarm.rank);
  }

  /** The alarms that stand and have never been told, whether or not they are due yet. */
  untold(): Alarm[] {
    return [...this.#standing.values()].flatMap(({ alarm }) => (this.#told.has(alarm.key) ? [] : alarm));
  }

  knows(key: string): boolean {
    return this.#told.has(key);
  }

  entries(): Told[] {
    return Array.from(this.#told, ([key, { count, isOver }]) => ({ key, count, isOver }));
  }

  /** Notes that this workstation has sent an alarm. Returns what the others need to know. */
  sent(key: string, now: number): Told {
    const told = { key, count: (this.#told.get(key)?.count ?? 0) + 1, isOver: false };
    this.heard(told, now);
    return told;
  }

  /** Notes that an alarm has just been sent. */
  heard(told: Told, now: number): void {
    this.#set(told, now);
  }

  /** Adds what was sent earlier. With a `seenAt` of -Infinity, it is forgotten as soon as it is seen to be over. */
  merge(told: Told, seenAt: number): void {
    if (told.count > (this.#told.get(told.key)?.count ?? 0)) this.#set(told, seenAt);
  }

  /** Forgets a printer's past alarms once a person has dealt with it, so that the next one is news. */
  rearm(printer: string): void {
    for (const [key, entry] of this.#told) {
      if (printerOfKey(key) !== printer) continue;
      if (this.#standing.has(key) && !entry.isOver) {
        entry.isAttended = true;
        entry.endsAfter = -Infinity;
      } else this.#told.delete(key);
    }
  }

  #set({ key, count, isOver }: Told, seenAt: number): void {
    this.#told.set(key, { count, isOver, seenAt, endsAfter: seenAt + LAG_MS });
    this.#due.delete(key);
  }

  /** An alarm counts as told along with its cause, so it stays quiet if it outlasts that. */
  #follow(key: string, cause: string, now: number): void {
    const isTold = (one: string) => this.#told.get(one)?.isOver === false;
    if (isTold(cause) && !isTold(key)) this.sent(key, now);
  }

  /** How long an alarm must last, given what has been told. */
  #delayMs({ key, rank }: Alarm): number {
    const entry = this.#told.get(key);
    if (entry?.isOver === false) return Infinity;
    const topic = topicOfKey(key);
    const related = [...this.#told.keys(), ...this.#due.keys()].filter((other) => other.startsWith(topic));
    if (key === topic && related.some((other) => this.#told.get(other)?.isOver !== true)) return Infinity;
    if (entry !== undefined) return Math.min(REPEAT_MS * 2 ** (entry.count - 1), MAX_REPEAT_MS);
    return related.length >= (MAX_CAUSES[rank] ?? 0) ? REPEAT_MS : 0;
  }
}
