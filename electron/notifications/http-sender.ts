/** Posts messages to a webhook, ntfy, Telegram, Discord or Slack. */
import { createHmac } from 'node:crypto';
import { z } from 'zod';
import type { Destination } from '#shared/contract/channels.ts';
import type { DeliveryProblem } from '#shared/domain/notifications/schema.ts';
import { readJson } from '../platform/json.ts';
import { HttpClient, type HttpRequest, type HttpResponse } from '../printers/drivers/http.ts';
import { isUrgent, type Message } from './messages.ts';
import {
  DeliveryError,
  fileNameOf,
  loginOf,
  type Photo,
  type Sender,
  type SenderOptions,
  TIMEOUT_MS,
} from './sender.ts';

const DISCORD_MAX_LENGTH = 2_000;
const DISCORD_SUPPRESS_NOTIFICATIONS = 1 << 12;
const TELEGRAM_MAX_CAPTION = 1_024;
const TELEGRAM_MAX_TEXT = 4_096;

/** https://core.telegram.org/bots/api#making-requests */
const TelegramError = z.object({
  description: z.string().default(''),
  parameters: z.object({ retry_after: z.number().default(0) }).optional(),
});

const PROBLEMS: Readonly<Partial<Record<number, DeliveryProblem['code']>>> = {
  400: 'rejected',
  401: 'unauthorized',
  403: 'unauthorized',
  404: 'notFound',
  410: 'notFound',
  413: 'rejected',
  422: 'rejected',
  429: 'rateLimited',
};

export function createHttpSender({ destination, loopbackOnly, signal }: SenderOptions): Sender {
  const client = new HttpClient(
    { url: new URL(destination.url).origin, secret: '', loopbackOnly, signal, timeoutMs: TIMEOUT_MS },
    { 'user-agent': 'PrintRaft', ...authorization(destination) },
  );
  return {
    async send(message, photo) {
      const { path, ...request } = await buildRequest(destination, message, photo);
      const response = await client.request('POST', path, { ...request, timeoutMs: photo?.timeoutMs });
      if (response.status >= 300) throw toError(destination, response);
    },
  };
}

function toError({ kind }: Destination, { status, headers, body }: HttpResponse): DeliveryError {
  const reply = kind === 'telegram' ? TelegramError.safeParse(readJson(body)).data : undefined;
  const waitSeconds = reply?.parameters?.retry_after || Number(headers['retry-after']) || 0;
  // Telegram answers a wrong chat with 400 or 403, but neither the message nor the token is at fault.
  const isChat =
    reply !== undefined && (status === 403 || (status === 400 && /chat/i.test(reply.description)));
  const code = isChat ? 'recipient' : (PROBLEMS[status] ?? (status < 400 ? 'redirected' : 'badResponse'));
  return new DeliveryError(code, `HTTP ${status}`, 1_000 * waitSeconds);
}

function authorization(destination: Destination): Record<string, string> {
  const { kind, secret } = destination;
  const login = loginOf(destination);
  if (login === null) return kind === 'ntfy' && secret !== '' ? { authorization: `Bearer ${secret}` } : {};
  return { authorization: `Basic ${Buffer.from(`${login.username}:${login.password}`).toString('base64')}` };
}

/** Returns the headers of https://www.standardwebhooks.com for one attempt. `now` is in epoch milliseconds. */
export function signatureHeaders(
  secret: string,
  id: string,
  body: string,
  now: number,
): Record<string, string> {
  const timestamp = String(Math.floor(now / 1_000));
  const key = Buffer.from(secret.slice('whsec_'.length), 'base64');
  const signature = createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64');
  return { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': `v1,${signature}` };
}

async function multipart(fields: Record<string, string>, fileField: string, photo: Photo) {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.set(name, value);
  form.set(fileField, new Blob([new Uint8Array(photo.bytes)], { type: photo.type }), fileNameOf(photo));
  const encoded = new Response(form);
  const headers = { 'content-type': encoded.headers.get('content-type') ?? '' };
  return { headers, bytes: new Uint8Array(await encoded.arrayBuffer()) };
}

/** Any submitter can choose a file name, so chat messages allow neither markup nor mentions. */
async function buildRequest(
  { kind, url, secret, chatId }: Destination,
  message: Message,
  photo: Photo | undefined,
): Promise<HttpRequest & { path: string }> {
  const { pathname, search, searchParams } = new URL(url);
  const path = pathname + search;
  const { id, shop, text } = message;
  switch (kind) {
    case 'ntfy': {
      const priority = photo?.isFollowUp ? 2 : isUrgent(message) ? 4 : 3;
      if (photo) {
        // https://docs.ntfy.sh/publish/#attach-local-file
        const fields = {
          title: shop,
          message: text,
          priority: String(priority),
          filename: fileNameOf(photo),
        };
        for (const [name, value] of Object.entries(fields)) searchParams.set(name, value);
        const headers = { 'content-type': photo.type };
        return { path: `${pathname}?${searchParams.toString()}`, headers, bytes: photo.bytes };
      }
      // JSON goes to the server's root: https://docs.ntfy.sh/publish/#publish-as-json
      const root = pathname.slice(0, pathname.lastIndexOf('/') + 1);
      return {
        path: root + search,
        json: { topic: pathname.slice(root.length), title: shop, message: text, priority },
      };
    }
    case 'telegram': {
      const bot = `${pathname.replace(/\/+$/, '')}/bot${secret}`;
      const body = `${shop}: ${text}`
        .slice(0, photo ? TELEGRAM_MAX_CAPTION : TELEGRAM_MAX_TEXT)
        .toWellFormed();
      if (!photo) return { path: `${bot}/sendMessage`, json: { chat_id: chatId, text: body } };
      const fields = { chat_id: chatId, caption: body, disable_notification: String(photo.isFollowUp) };
      return { path: `${bot}/sendPhoto`, ...(await multipart(fields, 'photo', photo)) };
    }
    case 'discord': {
      const content = `${shop}: ${text}`
        .replace(/[\\*_~`|[\]<>#]/g, '\\$&')
        .slice(0, DISCORD_MAX_LENGTH)
        .toWellFormed();
      const json = { content, allowed_mentions: { parse: [] } };
      if (!photo) return { path, json };
      const flags = photo.isFollowUp ? DISCORD_SUPPRESS_NOTIFICATIONS : 0;
      return {
        path,
        ...(await multipart({ payload_json: JSON.stringify({ ...json, flags }) }, 'files[0]', photo)),
      };
    }
    case 'slack': {
      const escaped = `${shop}: ${text}`
        .replaceAll('&', '&amp;')
        .replaceAll('<', '&lt;')
        .replaceAll('>', '&gt;');
      return { path, json: { text: escaped, mrkdwn: false } };
    }
    default:
      return {
        path,
        json: message,
        headers: signatureHeaders(secret, id, JSON.stringify(message), Date.now()),
      };
  }
}
