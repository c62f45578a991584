/** Sends each message as an email, over an SMTP connection of its own. */
import { once } from 'node:events';
import net from 'node:net';
import { createTransport } from 'nodemailer';
import { z } from 'zod';
import { splitRecipients } from '#shared/contract/channels.ts';
import { guardedHost } from '../printers/drivers/address.ts';
import { isUrgent } from './messages.ts';
import {
  DeliveryError,
  fileNameOf,
  loginOf,
  type Sender,
  type SenderOptions,
  TIMEOUT_MS,
  toDeliveryError,
} from './sender.ts';

const MAX_SUBJECT_LENGTH = 150;
const MAX_NAMED = 3;

/** Nodemailer's errors: https://nodemailer.com/errors. Their messages can quote addresses. */
const SmtpError = z.object({
  code: z.string(),
  originalCode: z.string().optional(),
  responseCode: z.number().optional(),
  response: z.string().optional(),
});

export function createEmailSender({ destination, loopbackOnly, signal }: SenderOptions): Sender {
  const { protocol, hostname, port } = new URL(destination.url);
  const secure = protocol === 'smtps:';
  const target = { ...guardedHost(hostname, loopbackOnly), port: Number(port || (secure ? 465 : 587)) };
  const login = loginOf(destination);
  const recipients = splitRecipients(destination.to);
  return {
    recipients: recipients.length,
    async send(message, photo) {
      signal.throwIfAborted();
      const { id, shop, text, timestamp } = message;
      // Nodemailer would resolve the name by itself, past the check for loopback, and cannot be aborted.
      const socket = net.connect(target);
      const abort = () => socket.destroy(new DeliveryError('unreachable'));
      let isLate = false;
      const timer = setTimeout(() => {
        isLate = true;
        abort();
      }, photo?.timeoutMs ?? TIMEOUT_MS);
      signal.addEventListener('abort', abort);
      socket.on('error', () => undefined);
      const messageId = `<${id}@printraft.invalid>`;
      try {
        await once(socket, 'connect');
        const { rejected } = await createTransport({
          host: target.host,
          port: target.port,
          connection: socket,
          secure,
          requireTLS: login !== null,
          ...(login && { auth: { user: login.username, pass: login.password } }),
          // Without a password, plain text would do, so a relay's self-signed certificate does too (RFC 7435).
          tls: { rejectUnauthorized: secure || login !== null },
        }).sendMail({
          from: { name: shop, address: destination.from },
          to: recipients,
          subject: `${shop}: ${text.replaceAll('\n', ' ')}`.slice(0, MAX_SUBJECT_LENGTH).toWellFormed(),
          text,
          date: new Date(timestamp),
          ...(photo?.isFollowUp
            ? { inReplyTo: messageId, references: messageId }
            : { messageId, priority: isUrgent(message) ? 'high' : 'normal' }),
          headers: { 'Auto-Submitted': 'auto-generated' },
          attachments: photo
            ? [{ filename: fileNameOf(photo), contentType: photo.type, content: Buffer.from(photo.bytes) }]
            : [],
        });
        if (rejected.length > 0) throw new DeliveryError('someRecipients', abbreviate(rejected));
      } catch (cause) {
        throw toEmailError(cause, isLate);
      } finally {
        clearTimeout(timer);
        signal.removeEventListener('abort', abort);
        socket.destroy();
      }
    },
  };
}

/** The recipients are a secret, so ada@example.com is shown as a…@example.com. */
const abbreviate = (addresses: readonly unknown[]) =>
  addresses
    .slice(0, MAX_NAMED)
    .map((address) => String(address).replace(/(?<=^.).*@/, '…@'))
    .join(', ');

function toEmailError(cause: unknown, isLate: boolean): DeliveryError {
  if (isLate) return new DeliveryError('timeout');
  const { code, originalCode, responseCode, response = '' } = SmtpError.safeParse(cause).data ?? {};
  if (originalCode) return toDeliveryError(Object.assign(new Error(), { code: originalCode }));
  const detail = responseCode ? `SMTP ${responseCode}` : '';
  if (code === 'ETLS' && responseCode) return new DeliveryError('unencrypted', detail);
  // A status of 4xx is temporary: RFC 5321, 4.2.1.
  if (responseCode && responseCode < 500) return new DeliveryError('badResponse', detail);
  // Gmail answers 550 5.4.5 once the day's limit is used up, and takes the same message later.
  if (/^550[ -]5\.4\.5\b/.test(response)) return new DeliveryError('rateLimited', detail);
  if (code === 'EAUTH' || responseCode === 530) return new DeliveryError('unauthorized', detail);
  if (code === 'EENVELOPE') return new DeliveryError('recipient', detail);
  if (code === 'EMESSAGE') return new DeliveryError('rejected', detail);
  return code === 'EPROTOCOL' ? new DeliveryError('badResponse', detail) : toDeliveryError(cause);
}
