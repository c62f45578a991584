/** Manages notification channels on any workstation, and delivers their events on the leader. */
import { createHash, randomUUID } from 'node:crypto';
import {
  type ChannelAction,
  type ChannelInput,
  type ChannelResult,
  Destination,
  viewChannel,
} from '../../shared/contract/channels.ts';
import type { PrinterStatus } from '../../shared/contract/printer-status.ts';
import type { Author } from '../../shared/domain/access/permissions.ts';
import type { InternalCommand } from '../../shared/domain/commands.ts';
import type { State } from '../../shared/domain/model.ts';
import { noSuchChannel } from '../../shared/domain/notifications/handlers.ts';
import type { Channel, DeliveryProblem } from '../../shared/domain/notifications/schema.ts';
import type { CommandResult } from '../../shared/domain/results.ts';
import { Unavailable, UnknownOutcome } from '../api/workstation-interface.ts';
import { readJson } from '../printers/drivers/http.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { SecretStore } from '../cluster/secrets/secret-store.ts';
import { AlertMonitor } from './alerts.ts';
import { createHttpSender } from './http-sender.ts';
import { stateTopics, toMessage } from './messages.ts';
import { DeliveryError, type Sender, toDeliveryError } from './sender.ts';
import { ChannelWorker } from './worker.ts';

const TICK_MS = 1_000;

export type NotificationPorts = Readonly<{
  shop: () => State;
  shopName: string;
  statuses: () => ReadonlyMap<string, PrinterStatus>;
  isLeader: () => boolean;
  submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
  barrier: () => Promise<void>;
  secrets: Pick<SecretStore, 'read' | 'commit'>;
  /** Anyone on this computer may set an address, so nothing is sent beyond it. */
  loopbackOnly: boolean;
  /** Monotonic milliseconds. */
  now: () => number;
  log: Pick<Logger, 'error'>;
}>;

/** A worker is replaced when any of these changes. */
const workerKey = ({ secretName, settings }: Channel) =>
  `${secretName} ${settings.language} ${settings.topicPrefix}`;

export class NotificationService {
  readonly #ports: NotificationPorts;
  readonly #workers = new Map<string, ChannelWorker>();
  /** Set once this workstation leads and has applied its predecessor's entries. */
  #monitor: AlertMonitor | null = null;
  #isUpdatingAlerts = false;
  #isStopped = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(ports: NotificationPorts) {
    this.#ports = ports;
  }

  start(): void {
    this.#timer = setInterval(
      () => void this.tick().catch((cause: unknown) => this.#logUnexpected(cause)),
      TICK_MS,
    ).unref();
  }

  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
    this.#syncWorkers();
  }

  /** Does whatever is due. Calls may overlap. */
  async tick(): Promise<void> {
    const { channels, alerts } = this.#ports.shop();
    if (!this.#ports.isLeader()) this.#monitor = null;
    else if (this.#monitor === null && channels.size + alerts.size > 0) {
      await this.#ports.barrier();
      this.#monitor = new AlertMonitor();
    }
    this.#syncWorkers();
    await Promise.all([
      this.#updateAlerts(),
      ...Array.from(this.#workers.values(), (worker) => worker.tick()),
    ]);
  }

  /** See `Workstation.manageChannels`. */
  async manage(request: ChannelAction, author?: Author): Promise<ChannelResult> {
    const { shop, submit } = this.#ports;
    let result: CommandResult | undefined;
    let problem: DeliveryProblem | null = null;
    if (request.action === 'save') result = await this.#save(request.id, request.channel, author);
    else if (request.action === 'remove')
      result = await submit({ type: 'channel.remove', id: request.id }, author);
    else if (request.action === 'test') {
      const channel = shop().channels.get(request.id);
      if (channel === undefined) result = noSuchChannel(request.id);
      else problem = await this.#test(channel);
    }
    if (result?.ok === false) return result;
    const channels = Array.from(shop().channels.values(), viewChannel).sort((a, b) =>
      a.name.localeCompare(b.name),
    );
    return { ok: true, channels, problem };
  }

  #save(id: string, { destination, ...settings }: ChannelInput, author?: Author): Promise<CommandResult> {
    const { submit, secrets } = this.#ports;
    const command = { type: 'channel.save', id, settings } as const;
    if (destination === undefined) return submit(command, author);
    const { host } = new URL(destination.url);
    return secrets.commit(`channel.${randomUUID()}`, JSON.stringify(destination), (secret) =>
      submit({ ...command, destination: { kind: destination.kind, host, secret } }, author),
    );
  }

  async #test(channel: Channel): Promise<DeliveryProblem | null> {
    const session = new AbortController();
    const event = { id: `evt_${randomUUID()}`, type: 'test', at: Date.now(), data: {} } as const;
    try {
      const sender = await this.#open(channel, session.signal, null);
      await sender.send(toMessage(event, this.#ports.shopName, channel.settings.language));
    } catch (cause) {
      return toDeliveryError(cause).problem;
    } finally {
      session.abort();
    }
    await this.#report(channel, null, null);
    return null;
  }

  async #open(
    { secretName, settings }: Channel,
    signal: AbortSignal,
    clientId: string | null,
  ): Promise<Sender> {
    const { secrets, loopbackOnly } = this.#ports;
    const stored = await secrets.read(secretName).catch(() => {
      throw new DeliveryError('keyMissing');
    });
    const destination = Destination.safeParse(readJson(stored ?? '')).data;
    if (destination === undefined) throw new DeliveryError('secretMissing');
    const options = { destination, loopbackOnly, signal };
    if (destination.kind !== 'mqtt') return createHttpSender(options);
    // Loaded on first use, so that the library adds nothing to the startup time.
    return (await import('./mqtt-sender.ts')).connectMqtt(options, settings.topicPrefix, clientId);
  }

  #syncWorkers(): void {
    const { shop, isLeader } = this.#ports;
    const channels = this.#isStopped || !isLeader() ? [] : [...shop().channels.values()];
    const wanted = new Map(
      channels.filter(({ settings }) => settings.enabled).map((one) => [workerKey(one), one]),
    );
    for (const [key, worker] of this.#workers) {
      if (wanted.has(key)) continue;
      worker.stop();
      this.#workers.delete(key);
    }
    for (const [key, channel] of wanted)
      if (!this.#workers.has(key)) this.#workers.set(key, this.#createWorker(channel));
  }

  #createWorker(channel: Channel): ChannelWorker {
    const { shop, shopName, statuses, now } = this.#ports;
    const { id, settings } = channel;
    const hash = createHash('sha256').update(`${id} ${settings.topicPrefix} ${shopName}`).digest('hex');
    // Brokers need only accept 23 letters and digits.
    const clientId = `printraft${hash}`.slice(0, 23);
    return new ChannelWorker(id, {
      shop,
      now,
      open: (signal) => this.#open(channel, signal, clientId),
      format: (event) => toMessage(event, shopName, settings.language),
      state: () => stateTopics(shop(), shopName, statuses()),
      report: (position, problem) => this.#report(channel, position, problem),
    });
  }

  async #updateAlerts(): Promise<void> {
    if (this.#isUpdatingAlerts) return;
    const command = this.#monitor?.check(this.#ports.shop(), this.#ports.statuses(), Date.now());
    if (!command) return;
    this.#isUpdatingAlerts = true;
    await this.#trySubmit(command);
    this.#isUpdatingAlerts = false;
  }

  #report({ id, secretName }: Channel, position: number | null, problem: DeliveryProblem | null) {
    return this.#trySubmit({ type: 'channel.report', id, secretName, position, problem });
  }

  async #trySubmit(command: InternalCommand): Promise<boolean> {
    const result = await this.#ports.submit(command).catch((cause: unknown) => this.#logUnexpected(cause));
    return result?.ok === true;
  }

  /** Losing the majority is expected; a later tick tries again. */
  #logUnexpected(cause: unknown): undefined {
    if (!(cause instanceof Unavailable || cause instanceof UnknownOutcome))
      this.#ports.log.error({ err: cause }, 'Could not process notifications.');
  }
}
