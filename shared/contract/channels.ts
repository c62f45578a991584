/** Requests that manage notification channels. A destination can be set, but is never returned. */
import { z } from 'zod';
import {
  type Channel,
  CHANNEL_KINDS,
  ChannelId,
  ChannelSettings,
  DeliveryProblem,
} from '../domain/notifications/schema.ts';
import type { Refusal } from '../domain/results.ts';
import { line } from '../domain/text.ts';
import type { Translator } from '../i18n/translator.ts';

const HttpUrl = z.url({ protocol: /^https?$/ });
const URLS = {
  webhook: HttpUrl,
  discord: HttpUrl,
  slack: HttpUrl,
  telegram: HttpUrl,
  email: z.url({ protocol: /^smtps?$/, hostname: /./ }),
  ntfy: HttpUrl.regex(/^\w+:\/\/[^?#]+\/[\w-]{1,64}(\?.*)?$/),
  mqtt: z.url({ protocol: /^mqtts?$/, hostname: /./ }),
};

const TELEGRAM_URL = 'https://api.telegram.org';

const URL_ISSUES: Partial<Record<Channel['kind'], keyof typeof ISSUES>> = {
  ntfy: 'ntfyAddress',
  mqtt: 'brokerAddress',
  email: 'mailServer',
};

/** Unlike `z.email()`, it allows a host without a dot, as in `root@localhost`. */
const isEmailAddress = (text: string) => z.regexes.html5Email.test(text);
export const splitRecipients = (to: string): string[] => to.split(/[\s,;]+/).filter(Boolean);

const ISSUES = {
  mailServer: 'must start with smtp:// or smtps://',
  emailAddress: 'must be an email address',
  botToken: 'must be a bot token like 123456:ABC-DEF',
  chatId: 'must be a number, or a channel name that starts with @',
  webAddress: 'must start with http:// or https://',
  ntfyAddress: 'must be the address of a topic, like https://ntfy.sh/my-topic',
  brokerAddress: 'must start with mqtt:// or mqtts://',
  signingSecret: 'must be whsec_ followed by at least 24 bytes in base64',
  empty: 'must not be empty',
};

/** Where a channel delivers to. All of it is stored as one secret. */
export const Destination = z
  .strictObject({
    kind: z.enum(CHANNEL_KINDS),
    url: line(2_000)
      .default('')
      .meta({
        description: `Required, except for Telegram, where it is the Bot API server and defaults to ${TELEGRAM_URL}.`,
      }),
    username: line(200)
      .default('')
      .meta({ description: 'For MQTT, email, or HTTP Basic authentication with ntfy.' }),
    secret: z.string().max(500).default('').meta({
      description:
        "A webhook's signing secret (required), a Telegram bot token (required), an ntfy access token, or the password for `username`.",
    }),
    chatId: line(100)
      .default('')
      .meta({ description: "For Telegram: a chat's id, or `@` and a channel's name." }),
    from: line(254).default('').meta({ description: "For email: the sender's address." }),
    to: line(2_000)
      .default('')
      .meta({ description: "For email: the recipients' addresses, separated by commas." }),
  })
  .overwrite((channel) =>
    channel.kind === 'telegram'
      ? { ...channel, url: channel.url || TELEGRAM_URL, secret: channel.secret.trim() }
      : channel,
  )
  .superRefine(({ kind, url, username, secret, chatId, from, to }, context) => {
    const reject = (field: string, reason: keyof typeof ISSUES) =>
      context.addIssue({ code: 'custom', path: [field], message: ISSUES[reason], params: { reason } });
    if (!URLS[kind].safeParse(url).success) reject('url', URL_ISSUES[kind] ?? 'webAddress');
    if (kind === 'webhook' && !/^whsec_[A-Za-z0-9+/]{32,}={0,2}$/.test(secret))
      reject('secret', 'signingSecret');
    if ((kind === 'mqtt' || kind === 'email') && secret !== '' && username === '')
      reject('username', 'empty');
    if (kind === 'telegram') {
      if (!/^\d+:[\w-]+$/.test(secret)) reject('secret', 'botToken');
      if (!/^(-?\d+|@\w+)$/.test(chatId)) reject('chatId', 'chatId');
    }
    if (kind === 'email') {
      const recipients = splitRecipients(to);
      if (!isEmailAddress(from)) reject('from', 'emailAddress');
      if (recipients.length === 0 || !recipients.every(isEmailAddress)) reject('to', 'emailAddress');
    }
  });
export type Destination = z.output<typeof Destination>;

export const ChannelInput = z.strictObject({
  ...ChannelSettings.shape,
  destination: Destination.optional().meta({
    description: "Omit it to keep an existing channel's destination.",
  }),
});
export type ChannelInput = z.output<typeof ChannelInput>;

export const ChannelView = ChannelSettings.extend({
  id: z.string(),
  kind: z.enum(CHANNEL_KINDS),
  host: z.string(),
  backlog: z.int().meta({ description: 'Events that wait for delivery.' }),
  dropped: z.int().meta({ description: 'Events that were given up since the channel was last saved.' }),
  deliveredAt: z.number().nullable(),
  error: DeliveryProblem.extend({ since: z.number() }).nullable(),
});
export type ChannelView = z.output<typeof ChannelView>;

export function viewChannel({ settings, secretName, head, tail, latePrints, ...rest }: Channel): ChannelView {
  return { ...rest, ...settings, backlog: tail - head };
}

export const ChannelAction = z.discriminatedUnion('action', [
  z.object({ action: z.literal('list') }),
  z.object({ action: z.literal('save'), id: ChannelId, channel: ChannelInput }),
  z.object({ action: z.enum(['remove', 'test']), id: ChannelId }),
]);
export type ChannelAction = z.output<typeof ChannelAction>;

/** `channels` lists them all, after the action. `problem` is why a test failed. */
export type ChannelResult = Readonly<
  { ok: true; channels: ChannelView[]; problem: DeliveryProblem | null } | { ok: false; refusal: Refusal }
>;

export function formatDeliveryProblem({ t, number }: Translator, { code, detail }: DeliveryProblem): string {
  if (code === 'tooManyOrders') return t('stores.tooManyOrders', { max: number(Number(detail)) });
  const text = t(`channels.problems.${code}`);
  return detail === '' ? text : `${text} (${detail})`;
}
