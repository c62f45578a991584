/** Delivers one channel's backlog in order. Channels share nothing, so a dead target delays only its own events. */
import type { Shop } from '#shared/domain/model.ts';
import {
  type Channel,
  type DeliveryProblem,
  isPartlyDelivered,
  outboxId,
  type ShopEvent,
} from '#shared/domain/notifications/schema.ts';
import type { Allowance } from './allowance.ts';
import { isUrgent } from './messages.ts';
import { delivered, type DeliveryError, retryDelayMs, type Sender, toDeliveryError } from './sender.ts';

const MAX_RETRY_MS = 5 * 60_000;
/** An event that the target calls invalid this often is dropped, so that it cannot block the others for ever. */
const MAX_REJECTIONS = 12;

type WorkerPorts = Readonly<{
  shop: () => Shop;
  open: (signal: AbortSignal) => Promise<Sender>;
  send: (sender: Sender, event: ShopEvent) => Promise<void>;
  /** Sends several events as one message. */
  sendDigest: (sender: Sender, events: readonly [ShopEvent, ...ShopEvent[]]) => Promise<void>;
  /** Null if the target has no daily limit. */
  allowance: Allowance | null;
  /** Whether alarms are waiting, which are sent before the backlog. */
  hasAlarms: () => boolean;
  /** Whether an urgent event has gone out as an alarm. This worker never sends one. */
  hasSent: (event: ShopEvent) => boolean;
  state: () => ReadonlyMap<string, string>;
  /** Commits `channel.report`, and resolves with whether it was accepted. Never rejects. */
  report: (position: number | null, problem: DeliveryProblem | null) => Promise<boolean>;
  /** Monotonic milliseconds. */
  now: () => number;
}>;

export class ChannelWorker {
  readonly #id: string;
  readonly #ports: WorkerPorts;
  #session = new AbortController();
  #sender: Sender | null = null;
  #isBusy = false;
  #isStopped = false;
  #failures = 0;
  #rejections = 0;
  /** When to try again after a failure. A successful test changes `deliveredAt`, which ends the wait early. */
  #retry: Readonly<{ at: number; deliveredAt: number | null }> | null = null;
  /** The last position that the target acknowledged. It is not sent again if only the commit failed. */
  #sent = -1;
  /** Why the last message did not reach all of its recipients. */
  #shortfall: DeliveryProblem | null = null;

  constructor(id: string, ports: WorkerPorts) {
    this.#id = id;
    this.#ports = ports;
  }

  /** Does whatever is due. Calls may overlap, and never reject. */
  async tick(): Promise<void> {
    if (this.#isBusy) return;
    const retry = this.#retry;
    if (retry && this.#ports.now() < retry.at && retry.deliveredAt === this.#channel()?.deliveredAt) return;
    this.#isBusy = true;
    while (await this.#step());
    this.#isBusy = false;
  }

  stop(): void {
    this.#isStopped = true;
    this.#session.abort();
  }

  #channel(): Channel | undefined {
    return this.#isStopped ? undefined : this.#ports.shop().channels.get(this.#id);
  }

  /** Returns whether there may be more to send. */
  async #step(): Promise<boolean> {
    const { shop, open, hasAlarms, hasSent, state, report, allowance } = this.#ports;
    const channel = this.#channel();
    if (channel === undefined) return false;
    const { head, kind, error, deliveredAt } = channel;
    const event = shop().outbox.get(outboxId(this.#id, head))?.event;
    if (event !== undefined && isUrgent(event) && hasSent(event))
      return report(
        head,
        error && isPartlyDelivered(error) ? { code: error.code, detail: error.detail } : null,
      );
    if (this.#sent >= head) return report(this.#sent, this.#shortfall);
    if (allowance !== null && allowance.left < 1) return false;
    const next = event === undefined || isUrgent(event) || hasAlarms() ? undefined : event;
    try {
      this.#sender ??= await open(this.#session.signal);
      await this.#sender.publishState?.(state());
      if (next !== undefined) this.#sent = await this.#send(this.#sender, channel, next);
    } catch (cause) {
      await this.#fail(toDeliveryError(cause), head);
      return false;
    }
    this.#failures = 0;
    this.#rejections = 0;
    if (next === undefined) {
      if (kind === 'mqtt' && !hasAlarms() && (error !== null || deliveredAt === null))
        await report(null, null);
      return false;
    }
    return report(this.#sent, this.#shortfall);
  }

  /**
   * Sends the first event. The last message of an allowance takes along all that are waiting, so none is lost or late
   * for long. Resolves with the last position that has been dealt with.
   */
  async #send(sender: Sender, { head, tail }: Channel, first: ShopEvent): Promise<number> {
    const { shop, send, sendDigest, hasSent, allowance } = this.#ports;
    const events: [ShopEvent, ...ShopEvent[]] = [first];
    let last = head;
    const { recipients = 1 } = sender;
    const isLastMessage = allowance !== null && allowance.left <= recipients;
    for (; isLastMessage && last + 1 < tail; last++) {
      const event = shop().outbox.get(outboxId(this.#id, last + 1))?.event;
      if (event === undefined || (isUrgent(event) && !hasSent(event))) break;
      if (!isUrgent(event)) events.push(event);
    }
    this.#shortfall = await delivered(events.length > 1 ? sendDigest(sender, events) : send(sender, first));
    allowance?.spend(recipients);
    return last;
  }

  async #fail(error: DeliveryError, position: number): Promise<void> {
    const { problem } = error;
    const channel = this.#channel();
    if (channel === undefined) return;
    const { now, report } = this.#ports;
    const lostSession = channel.kind === 'mqtt' && this.#sender !== null && this.#failures === 0;
    this.#session.abort();
    this.#session = new AbortController();
    this.#sender = null;
    const waitMs = retryDelayMs(error, this.#failures++, MAX_RETRY_MS);
    this.#retry = { at: now() + waitMs, deliveredAt: channel.deliveredAt };
    if (problem.code === 'rejected' && ++this.#rejections >= MAX_REJECTIONS) {
      this.#rejections = 0;
      await report(position, problem);
    } else if (!lostSession && channel.error?.code !== problem.code) {
      // Neither a repeated failure nor a quick reconnect is worth a log entry.
      await report(null, problem);
    }
  }
}
