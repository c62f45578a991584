/** Notification channels and the events that wait for them. See docs/development/architecture.md#notifications. */
import { z } from 'zod';
import { Obstacle } from '../ejection/schema.ts';
import { managed, type RecordOf } from '../fields.ts';
import { reportedText } from '../machines/schema.ts';
import { Source, USAGE_QUESTIONS } from '../prints/usage-schema.ts';
import { Count } from '../quantities.ts';
import { Id, requiredLine } from '../text.ts';

export const CHANNEL_KINDS = ['ntfy', 'telegram', 'email', 'discord', 'slack', 'webhook', 'mqtt'] as const;

export const KINDS_WITH_PHOTOS: readonly Channel['kind'][] = ['ntfy', 'telegram', 'email', 'discord'];

/** The events that a channel can subscribe to. `events.ts` says which change of a record causes each. */
export const EVENT_TYPES = [
  'print.started',
  'print.finished',
  'print.failed',
  'print.cancelled',
  'print.review',
  'job.created',
  'job.pending',
  'job.finished',
  'order.ready',
  'spool.low',
  'printer.attention',
  'shop.attention',
  'maintenance.due',
] as const;
export type EventType = (typeof EVENT_TYPES)[number];

/** The most events that may wait for one channel. Beyond this, the oldest are dropped. */
export const MAX_BACKLOG = 1_000;

const Named = z.object({ id: z.string(), name: z.string() });

/** What an event is about, as it was at the time. */
const EventData = z
  .object({
    printer: Named,
    job: Named.extend({ file: z.string(), customer: z.string(), copies: Count, done: Count }),
    /** Whose parts are on a plate that several customers share. */
    customers: z.array(z.string()),
    print: z.object({
      id: z.string(),
      name: z.string(),
      startedAt: z.number(),
      endedAt: z.number().nullable(),
      usedMg: Count,
      /** Where `usedMg` comes from. Null while the print is running. */
      source: Source.nullable(),
    }),
    order: z.object({ id: z.string(), customer: z.string(), externalId: z.string().nullable() }),
    questions: z.array(z.enum(USAGE_QUESTIONS)),
    /** Why a self-clearing printer now waits for a person. */
    obstacle: Obstacle,
    /** The print has finished with an alarm that nobody has answered, so its parts may be bad. */
    alarm: z.literal(true),
    /** The print had already ended when it was first seen. */
    late: z.literal(true),
    /** For a channel that people read: this is the last late print to be announced for now. */
    muted: z.literal(true),
    spool: Named.extend({ remainingMg: Count }),
    task: Named,
    /** The operator's or the printer's own words. */
    detail: reportedText(1_000),
    /** For a channel that people read: how many other events of the same type this one stands for. */
    more: Count,
  })
  .partial();

export const NewEvent = z.object({ type: z.enum(EVENT_TYPES), data: EventData });
export type NewEvent = z.output<typeof NewEvent>;

const ShopEvent = NewEvent.extend({ id: z.string(), at: z.number() });
export type ShopEvent = z.output<typeof ShopEvent>;

export const DeliveryProblem = z.object({
  code: z.enum([
    'unreachable',
    'timeout',
    'certificate',
    'unencrypted',
    'unauthorized',
    'notFound',
    'recipient',
    'someRecipients',
    'redirected',
    'rejected',
    'rateLimited',
    'badResponse',
    'tooManyOrders',
    'secretMissing',
    'keyMissing',
    'loopbackOnly',
  ]),
  detail: reportedText().meta({
    description: 'An HTTP or SMTP status, a system error code, a limit, or empty.',
  }),
});
export type DeliveryProblem = z.output<typeof DeliveryProblem>;

/** Whether only some recipients were refused. The others have the message, so it is not sent again. */
export const isPartlyDelivered = ({ code }: DeliveryProblem): boolean => code === 'someRecipients';

export const ChannelId = z
  .string()
  .regex(/^[\w-]+$/, 'may contain only letters, digits, _ and -')
  .pipe(Id);

const TopicPrefix = requiredLine(200).refine((text) => /^(?!\$)[^/+#]+(\/[^/+#]+)*$/.test(text), {
  error: 'must be a topic like printraft/berlin',
  params: { reason: 'topic' },
});

export const ChannelSettings = z.object({
  name: requiredLine(80),
  enabled: z.boolean().default(true).meta({ description: 'Turning a channel off discards its backlog.' }),
  events: z.array(z.enum(EVENT_TYPES)).max(EVENT_TYPES.length),
  language: z.enum(['en', 'de']).default('en'),
  photos: z.boolean().default(false).meta({
    description: "For ntfy, Telegram, email and Discord. Adds the camera's photo or the plate's picture.",
  }),
  topicPrefix: TopicPrefix.default('printraft').meta({ description: 'For MQTT. Give each site its own.' }),
  homeAssistant: z
    .boolean()
    .default(false)
    .meta({ description: "For MQTT. Announces each printer through Home Assistant's MQTT discovery." }),
  discoveryPrefix: TopicPrefix.default('homeassistant').meta({
    description: "Home Assistant's discovery prefix.",
  }),
});
export type ChannelSettings = z.output<typeof ChannelSettings>;

export const channelFields = {
  id: managed(z.string()),
  settings: managed(ChannelSettings),
  kind: managed(z.enum(CHANNEL_KINDS)),
  /** The only part of the address that is not encrypted. */
  host: managed(z.string()),
  /** The name of the secret that holds the destination. Each destination gets a new name. */
  secretName: managed(z.string()),
  /** The backlog is the outbox positions from `head` up to, but not including, `tail`. */
  head: managed(Count),
  tail: managed(Count),
  dropped: managed(Count),
  /** How many late prints have been found in a row, and when the last was. */
  latePrints: managed(z.object({ count: Count, at: z.number() }).nullable()),
  deliveredAt: managed(z.number().nullable()),
  error: managed(DeliveryProblem.extend({ since: z.number() }).nullable()),
};
export type Channel = RecordOf<typeof channelFields>;

export const outboxFields = { id: managed(z.string()), event: managed(ShopEvent) };
export const outboxId = (channel: Id, position: number): string => `${channel}/${position}`;

/** A lasting condition, such as a paused printer, that has been announced. */
export const alertFields = { id: managed(z.string()), raisedAt: managed(z.number()) };

/** Whether a program reads the channel. A program gets every event separately, whereas people get a summary of many. */
export const isForSoftware = ({ kind }: Channel): boolean => kind === 'webhook' || kind === 'mqtt';

export const isSubscribed = ({ settings }: Channel, type: EventType): boolean =>
  settings.enabled && settings.events.includes(type);
