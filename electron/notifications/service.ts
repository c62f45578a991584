/** Manages notification channels and sends alarms on any workstation, and delivers the outbox on the leader. */
import { createHash, randomUUID } from 'node:crypto';
import {
  type ChannelAction,
  type ChannelInput,
  type ChannelResult,
  Destination,
  viewChannel,
} from '#shared/contract/channels.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { dueTasks } from '#shared/domain/maintenance/due.ts';
import type { State } from '#shared/domain/model.ts';
import { noSuchChannel } from '#shared/domain/notifications/handlers.ts';
import {
  type Channel,
  type DeliveryProblem,
  isPartlyDelivered,
  isSubscribed,
  type NewEvent,
} from '#shared/domain/notifications/schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { readJson } from '../platform/json.ts';
import type { Library } from '../api/library-interface.ts';
import { readPlatePicture } from '../api/plate-picture.ts';
import { Unavailable, UnknownOutcome, type RequestHandlers } from '../api/workstation-interface.ts';
import { within } from '../platform/deadline.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { SecretStore } from '../cluster/secrets/secret-store.ts';
import { type AlarmPorts, AlarmService } from './alarm-service.ts';
import { Allowance, PACES } from './allowance.ts';
import { discoveryConfigs } from './home-assistant.ts';
import { createHttpSender } from './http-sender.ts';
import { type Event, stateTopics, toDigest, toMessage } from './messages.ts';
import { type PhotoPorts, sendWithPhoto } from './photos.ts';
import { DeliveryError, type Sender, toDeliveryError } from './sender.ts';
import { ChannelWorker } from './worker.ts';
import { activeChannels } from './active-channels.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';

const TICK_MS = 1_000;
/** How long a workstation that has failed delays its exit to send an alarm about that. */
const LAST_ALARM_MS = 2_500;
/** The most alerts that one command raises or clears, to keep its log entry small. The rest follow in the next command. */
const MAX_PER_COMMAND = 100;

export type NotificationPorts = Pick<
  AlarmPorts,
  'self' | 'leader' | 'channel' | 'statuses' | 'health' | 'agenda' | 'hasQuit'
> &
  Pick<PhotoPorts, 'photo' | 'picture'> &
  Readonly<{
    shop: () => State;
    shopName: string;
    library: Pick<Library, 'openThumbnail'>;
    submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
    barrier: () => Promise<void>;
    secrets: Pick<SecretStore, 'read' | 'commit'>;
    /** Whether to send only to this computer. Without authentication, any local user can set a channel's address. */
    loopbackOnly: boolean;
    /** Monotonic milliseconds. */
    now: () => number;
    log: Pick<Logger, 'error'>;
  }>;

/** Identifies a channel's worker by the settings that it was created with, so that a change replaces the worker. */
const workerKey = ({ secretName, settings: { name, events, ...used } }: Channel) =>
  JSON.stringify([secretName, used]);

/** Returns an event for each task that is due, under an id that is new each time it becomes due. */
function dueMaintenance(shop: State, now: number): (readonly [string, NewEvent])[] {
  if (![...shop.channels.values()].some((channel) => isSubscribed(channel, 'maintenance.due'))) return [];
  return dueTasks(shop, now).map(({ id, name, printer, sinceAt }) => {
    const data = {
      task: { id, name },
      printer: { id: printer, name: shop.printers.get(printer)?.name ?? printer },
    };
    return [`task/${id}/${sinceAt}`, { type: 'maintenance.due', data }];
  });
}

export class NotificationService {
  readonly #ports: NotificationPorts;
  readonly #workers = new Map<string, ChannelWorker>();
  /** By host, because the channels on one server share its limit. */
  readonly #allowances = new Map<string, Allowance>();
  readonly #alarms: AlarmService;
  readonly #stopping = new AbortController();
  /** Set once this workstation leads and has applied its predecessor's entries. */
  #isCurrent = false;
  #isUpdatingAlerts = false;
  #timer: NodeJS.Timeout | undefined;
  #lastAlarm: Promise<unknown> | undefined;

  readonly handlers = {
    channels: (action, author) => this.manage(action, author),
  } satisfies Partial<RequestHandlers>;

  constructor(ports: NotificationPorts) {
    this.#ports = ports;
    this.#alarms = new AlarmService({
      ...ports,
      open: (channel, signal) => this.#open(channel, signal),
      send: (...args) => this.#send(...args),
      report: (channel, problem) => {
        // The leader repeats an alarm that has failed elsewhere, but not one that has reached some recipients.
        const isNews =
          problem === null ||
          ((this.#isLeader() || isPartlyDelivered(problem)) && problem.code !== channel.error?.code);
        if (isNews) void this.#report(channel, null, problem);
      },
    });
  }

  start(): void {
    this.#timer = setInterval(
      () => void this.tick().catch((cause: unknown) => this.#logUnexpected(cause)),
      TICK_MS,
    ).unref();
  }

  failed(): void {
    this.#lastAlarm = Promise.resolve()
      .then(() => this.#alarms.failed())
      .catch((cause: unknown) => this.#logUnexpected(cause));
  }

  async stop(): Promise<void> {
    if (this.#lastAlarm) await within(LAST_ALARM_MS, this.#lastAlarm, null);
    this.#stopping.abort();
    this.#alarms.stop();
    clearInterval(this.#timer);
    this.#syncWorkers();
  }

  peerConnected(peer: string): void {
    this.#alarms.peerConnected(peer);
  }

  /** Does whatever is due. Calls may overlap. */
  async tick(): Promise<void> {
    await Promise.all([this.#alarms.tick(), this.#lead()]);
  }

  #isLeader(): boolean {
    return this.#ports.leader() === this.#ports.self;
  }

  async #lead(): Promise<void> {
    const { channels, alerts } = this.#ports.shop();
    if (!this.#isLeader()) this.#isCurrent = false;
    else if (!this.#isCurrent && channels.size + alerts.size > 0) {
      await this.#ports.barrier();
      this.#isCurrent = this.#isLeader();
    }
    this.#syncWorkers();
    await Promise.all([
      this.#updateAlerts(),
      ...Array.from(this.#workers.values(), (worker) => worker.tick()),
    ]);
  }

  /** Answers the request `channels`. */
  async manage(request: ChannelAction, author?: Author): Promise<ChannelResult> {
    const { shop, submit } = this.#ports;
    let result: CommandResult | undefined;
    let problem: DeliveryProblem | null = null;
    const isChange = request.action === 'save' || request.action === 'remove';
    const withdraw = isChange ? await this.#prepareWithdrawal(request.id) : undefined;
    if (request.action === 'save') result = await this.#save(request.id, request.channel, author);
    else if (request.action === 'remove')
      result = await submit({ type: 'channel.remove', id: request.id }, author);
    else if (request.action === 'test') {
      const channel = shop().channels.get(request.id);
      if (channel === undefined) result = noSuchChannel(request.id);
      else problem = await this.#test(channel);
    }
    if (result?.ok === false) return result;
    void withdraw?.();
    const channels = Array.from(shop().channels.values(), viewChannel)
      .map((view) => ({ ...view, backlog: view.backlog + this.#alarms.backlog(view) }))
      .sort((a, b) => a.name.localeCompare(b.name));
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
    const event = { id: `evt_${randomUUID()}`, type: 'test', at: Date.now(), data: {} } as const;
    try {
      await this.#inSession(async (signal) => this.#send(channel, await this.#open(channel, signal), event));
    } catch (cause) {
      return toDeliveryError(cause).problem;
    }
    const reporting = this.#report(channel, null, null);
    if (this.#ports.leader() !== null) await reporting;
    return null;
  }

  /**
   * Returns a function that removes a channel's devices from Home Assistant, if a change has ended its discovery. Call
   * this before the change, which may delete the broker's address.
   */
  async #prepareWithdrawal(id: string): Promise<(() => Promise<void>) | undefined> {
    const { shop } = this.#ports;
    const channel = shop().channels.get(id);
    if (channel?.kind !== 'mqtt' || !channel.settings.homeAssistant) return undefined;
    // A backup that is restored for practice must leave the working shop's devices alone.
    if (settingsOf(shop()).accessHeld) return undefined;
    const destination = await this.#destinationOf(channel).catch(() => undefined);
    if (destination === undefined) return undefined;
    return async () => {
      const topicsOf = ({ settings }: Channel) => [
        ...discoveryConfigs(shop().printers.values(), settings).keys(),
      ];
      const kept = new Set([...shop().channels.values()].flatMap(topicsOf));
      const gone = topicsOf(channel).filter((topic) => !kept.has(topic));
      if (gone.length === 0) return;
      const empty = new Map(gone.map((topic) => [topic, '']));
      // After a failure, the devices stay, and show as unavailable.
      await this.#inSession(async (signal) =>
        (await this.#connect(channel, destination, signal, null)).publishState?.(empty),
      ).catch(() => undefined);
    };
  }

  #send(channel: Channel, sender: Sender, event: Event): Promise<void> {
    const { shop, shopName, library, photo, picture } = this.#ports;
    const ports: PhotoPorts = {
      photo,
      picture,
      platePicture: ({ data }) => readPlatePicture(library, shop(), data),
      withSender: (task) => this.#inSession(async (signal) => task(await this.#open(channel, signal))),
    };
    return sendWithPhoto(
      ports,
      channel,
      sender,
      event,
      toMessage(event, shopName, channel.settings.language),
    );
  }

  /** Closes whatever the task has opened with `signal` when it ends, or when the service stops. */
  async #inSession(task: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const session = new AbortController();
    await task(AbortSignal.any([session.signal, this.#stopping.signal])).finally(() => session.abort());
  }

  async #destinationOf({ secretName }: Channel): Promise<Destination> {
    const stored = await this.#ports.secrets.read(secretName).catch(() => {
      throw new DeliveryError('keyMissing');
    });
    const destination = Destination.safeParse(readJson(stored ?? '')).data;
    if (destination === undefined) throw new DeliveryError('secretMissing');
    return destination;
  }

  async #open(channel: Channel, signal: AbortSignal, clientId: string | null = null): Promise<Sender> {
    return this.#connect(channel, await this.#destinationOf(channel), signal, clientId);
  }

  async #connect(
    { settings }: Channel,
    destination: Destination,
    signal: AbortSignal,
    clientId: string | null,
  ): Promise<Sender> {
    const options = { destination, loopbackOnly: this.#ports.loopbackOnly, signal };
    // These senders are loaded on first use, so that their libraries add nothing to the startup time.
    if (destination.kind === 'mqtt')
      return (await import('./mqtt-sender.ts')).connectMqtt(options, settings, clientId);
    if (destination.kind === 'email') return (await import('./email-sender.ts')).createEmailSender(options);
    return createHttpSender(options);
  }

  #syncWorkers(): void {
    const isActive = this.#isCurrent && !this.#stopping.signal.aborted;
    const channels = isActive ? activeChannels(this.#ports.shop()) : [];
    const wanted = new Map(channels.map((channel) => [workerKey(channel), channel]));
    for (const [key, worker] of this.#workers) {
      if (wanted.has(key)) continue;
      worker.stop();
      this.#workers.delete(key);
    }
    for (const [key, channel] of wanted)
      if (!this.#workers.has(key)) this.#workers.set(key, this.#createWorker(channel));
  }

  #allowanceOf({ kind, host }: Channel): Allowance | null {
    const pace = PACES[kind];
    if (pace === undefined) return null;
    const allowance = this.#allowances.get(host) ?? new Allowance(pace, this.#ports.now);
    this.#allowances.set(host, allowance);
    return allowance;
  }

  #createWorker(channel: Channel): ChannelWorker {
    const { shop, shopName, statuses, now } = this.#ports;
    const { id, settings } = channel;
    const hash = createHash('sha256').update(`${id} ${settings.topicPrefix} ${shopName}`).digest('hex');
    // An MQTT broker only has to accept client ids of up to 23 letters and digits.
    const clientId = `printraft${hash}`.slice(0, 23);
    return new ChannelWorker(id, {
      shop,
      now,
      open: (signal) => this.#open(channel, signal, clientId),
      send: (sender, event) => this.#send(channel, sender, event),
      sendDigest: (sender, events) => sender.send(toDigest(events, shopName, settings.language)),
      allowance: this.#allowanceOf(channel),
      hasAlarms: () => this.#alarms.backlog(channel) > 0,
      hasSent: (event) => this.#alarms.hasSent(id, event.id),
      state: () =>
        new Map([
          ...discoveryConfigs(shop().printers.values(), settings),
          ...stateTopics(shop(), settings.topicPrefix, shopName, statuses()),
        ]),
      report: (position, problem) => this.#report(channel, position, problem),
    });
  }

  /** Announces maintenance that has become due, and records the alarms that were sent, so that no restart repeats them. */
  async #updateAlerts(): Promise<void> {
    if (this.#isUpdatingAlerts || !this.#isCurrent) return;
    const shop = this.#ports.shop();
    const wanted = new Map<string, NewEvent | null>([
      ...dueMaintenance(shop, Date.now()),
      ...this.#alarms.rows().map((id) => [id, null] as const),
    ]);
    const raise = [...wanted]
      .flatMap(([id, event]) => (shop.alerts.has(id) ? [] : { id, event }))
      .slice(0, MAX_PER_COMMAND);
    const clear = [...shop.alerts.keys()].filter((id) => !wanted.has(id)).slice(0, MAX_PER_COMMAND);
    if (raise.length + clear.length === 0) return;
    this.#isUpdatingAlerts = true;
    await this.#trySubmit({ type: 'alerts.update', raise, clear });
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
