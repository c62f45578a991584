/** Delivers one channel's alarms from this workstation, unless another does so first. It never waits for the log. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { type Channel, type DeliveryProblem, isForSoftware } from '#shared/domain/notifications/schema.ts';
import { AlarmLedger, type DueAlarm, SentAlarm } from './alarm-ledger.ts';
import type { Alarm } from './alarms.ts';
import type { Event } from './messages.ts';
import { delivered, type DeliveryError, retryDelayMs, type Sender, toDeliveryError } from './sender.ts';

/** How long each workstation waits for the one before it to send an alarm. */
const TURN_MS = 3_000;
/** How long the other workstations wait for this one's attempt. Waiting for its timeout would delay the alarm too much. */
const ATTEMPT_MS = 8_000;
/** The longest claim that is honoured, because a rate limit may apply only to the workstation that met it. */
const MAX_HOLD_MS = 60_000;
const MAX_RETRY_MS = 30_000;
const MAX_REJECTIONS = 3;
/** People get one message if more printers than this have the same alarm. */
const MAX_SEPARATE_ALARMS = 3;

/** The message with which workstations agree on who sends a channel's alarms, and on which have been sent. */
export const AlarmSync = z.object({
  /** `sent` lists alarms that have just been sent. `history` lists earlier ones, for a workstation that has been away. */
  type: z.enum(['sent', 'history']),
  told: z.array(SentAlarm),
  /** For how long the sender claims the delivery of the channel's alarms. */
  holdMs: z.number(),
});
export type AlarmSync = z.output<typeof AlarmSync>;

export type AlarmWorkerPorts = Readonly<{
  open: (channel: Channel, signal: AbortSignal) => Promise<Sender>;
  send: (channel: Channel, sender: Sender, event: Event) => Promise<void>;
  /** Sends a message to the other workstations. The message may be lost, which causes only a duplicate. */
  broadcast: (sync: AlarmSync) => void;
  /** Records the outcome of a delivery if the shop can be written to. */
  report: (channel: Channel, problem: DeliveryProblem | null) => void;
  /** How many reachable workstations get their turn to send before this one. */
  turn: () => number;
  /** Monotonic milliseconds. */
  now: () => number;
}>;

const withoutPrinter = ({ key }: Alarm) => key.slice(key.indexOf('/'));

export class AlarmWorker {
  readonly ledger = new AlarmLedger();
  readonly #ports: AlarmWorkerPorts;
  /** For each peer, when its claim to send this channel's alarms expires. */
  readonly #holds = new Map<string, number>();
  /** The id and time of each due alarm, so that every attempt sends the same ones. */
  readonly #stamps = new WeakMap<DueAlarm, Pick<Event, 'id' | 'at'>>();
  #session: AbortController | null = null;
  #secretName = '';
  #failures = 0;
  #retry: Readonly<{ at: number; deliveredAt: number | null }> | null = null;

  constructor(ports: AlarmWorkerPorts) {
    this.#ports = ports;
  }

  receive(from: string, { type, told, holdMs }: AlarmSync): void {
    const now = this.#ports.now();
    for (const alarm of told) this.ledger[type === 'sent' ? 'heard' : 'merge'](alarm, now);
    if (type === 'sent') this.#holds.set(from, now + Math.min(holdMs, MAX_HOLD_MS));
  }

  /** Sends whatever is due. Calls may overlap, and never reject. */
  async tick(channel: Channel): Promise<void> {
    const { open, now } = this.#ports;
    if (channel.secretName !== this.#secretName) this.stop();
    this.#secretName = channel.secretName;
    // A successful test changes `deliveredAt`, which ends the wait for a retry.
    if (this.#retry?.deliveredAt !== channel.deliveredAt) this.#retry = null;
    if (this.#session !== null || now() < (this.#retry?.at ?? 0)) return;
    if (this.ledger.due().length === 0) this.#failures = 0;
    let due = this.#next();
    if (due === undefined) return;

    const session = (this.#session = new AbortController());
    try {
      // A workstation that keeps failing must not keep the others waiting.
      if (this.#failures === 0) this.#broadcast([], ATTEMPT_MS);
      const sender = await open(channel, session.signal);
      let problem: DeliveryProblem | null = null;
      for (; due !== undefined && !session.signal.aborted; due = this.#next())
        problem = await this.#deliver(channel, sender, due);
      this.#ports.report(channel, problem);
    } catch (cause) {
      if (!session.signal.aborted && due !== undefined) this.#fail(channel, due, toDeliveryError(cause));
    } finally {
      session.abort();
      if (this.#session === session) this.#session = null;
    }
  }

  /** Ends the current attempt. */
  stop(): void {
    this.#session?.abort();
    this.#session = null;
    this.#retry = null;
    this.#failures = 0;
  }

  #next(): DueAlarm | undefined {
    const before = this.#ports.now() - this.#ports.turn() * TURN_MS;
    if ([...this.#holds.values()].some((until) => until > before)) return undefined;
    return this.ledger.due().find(({ dueAt }) => dueAt <= before);
  }

  async #deliver(channel: Channel, sender: Sender, due: DueAlarm): Promise<DeliveryProblem | null> {
    const { alarm } = due;
    const isAlike = (other: Alarm) =>
      other.key !== alarm.key &&
      [alarm, other].every(({ event }) => event.type === 'printer.attention') &&
      withoutPrinter(other) === withoutPrinter(alarm);
    const alike = isForSoftware(channel) ? [] : this.ledger.unsent().filter(isAlike);
    const included = alike.length < MAX_SEPARATE_ALARMS ? [] : alike;
    const others = included.map(({ event }) => event.data.printer?.name ?? '');
    const stamp = this.#stamps.get(due) ?? { id: `evt_${randomUUID()}`, at: Date.now() };
    this.#stamps.set(due, stamp);
    const data = { ...alarm.event.data, ...(others.length > 0 && { others }) };
    const problem = await delivered(this.#ports.send(channel, sender, { ...stamp, ...alarm.event, data }));
    this.#failures = 0;
    this.#settle([alarm, ...included]);
    return problem;
  }

  #settle(alarms: readonly Alarm[]): void {
    const keys = alarms.flatMap(({ key, covers }) => (covers === undefined ? key : [key, covers]));
    const sent = keys.map((key) => this.ledger.sent(key, this.#ports.now()));
    this.#broadcast(sent, this.#next() === undefined ? 0 : ATTEMPT_MS);
  }

  #fail(channel: Channel, due: DueAlarm, error: DeliveryError): void {
    const { problem, retryAfterMs } = error;
    if (this.#failures === 0 || retryAfterMs > 0) this.#broadcast([], retryAfterMs);
    const at = this.#ports.now() + retryDelayMs(error, this.#failures++, MAX_RETRY_MS);
    this.#retry = { at, deliveredAt: channel.deliveredAt };
    if (++due.attempts >= MAX_REJECTIONS && problem.code === 'rejected') this.#settle([due.alarm]);
    this.#ports.report(channel, problem);
  }

  #broadcast(told: SentAlarm[], holdMs: number): void {
    this.#ports.broadcast({ type: 'sent', told, holdMs });
  }
}
