/** Posts messages to a webhook, ntfy, Discord or Slack. */
import { createHmac } from 'node:crypto';
import type { Destination } from '../../shared/contract/channels.ts';
import type { DeliveryProblem } from '../../shared/domain/notifications/schema.ts';
import { HttpClient } from '../printers/drivers/http.ts';
import type { Message } from './messages.ts';
import { DeliveryError, loginOf, type Sender, type SenderOptions } from './sender.ts';

const TIMEOUT_MS = 15_000;
const DISCORD_MAX_LENGTH = 2_000;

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
    async send(message) {
      const { path, ...request } = buildRequest(destination, message);
      const { status, headers } = await client.request('POST', path, request);
      if (status < 300) return;
      const code = PROBLEMS[status] ?? (status < 400 ? 'redirected' : 'badResponse');
      throw new DeliveryError(code, `HTTP ${status}`, 1_000 * (Number(headers['retry-after']) || 0));
    },
  };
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

/** Any submitter can choose a file name, so chat messages allow neither markup nor mentions. */
function buildRequest({ kind, url, secret }: Destination, message: Message) {
  const { pathname, search } = new URL(url);
  const path = pathname + search;
  const { id, type, shop, text } = message;
  switch (kind) {
    case 'ntfy': {
      // JSON goes to the server's root: https://docs.ntfy.sh/publish/#publish-as-json
      const root = pathname.slice(0, pathname.lastIndexOf('/') + 1);
      const priority = type === 'print.failed' || type === 'printer.attention' ? 4 : 3;
      return {
        path: root + search,
        json: { topic: pathname.slice(root.length), title: shop, message: text, priority },
      };
    }
    case 'discord': {
      const content = `${shop}: ${text}`
        .replace(/[\\*_~`|[\]<>#]/g, '\\$&')
        .slice(0, DISCORD_MAX_LENGTH)
        .toWellFormed();
      return { path, json: { content, allowed_mentions: { parse: [] } } };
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
