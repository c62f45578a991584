/**
 * Adds a print's photo to its message, or else the plate's picture. The camera needs a moment, so the photo of an alarm
 * often follows it.
 */
import { isFinding } from '#shared/attention/item.ts';
import type { PhotoOf, Picture } from '#shared/contract/print-files.ts';
import { type Channel, isPartlyDelivered, KINDS_WITH_PHOTOS } from '#shared/domain/notifications/schema.ts';
import { sleep } from '../platform/deadline.ts';
import { type Event, isUrgent, type Message } from './messages.ts';
import { type Sender, TIMEOUT_MS, toDeliveryError } from './sender.ts';

/** How long an alarm waits for its photo. That is enough for a stored photo, or a camera that is already connected. */
const READ_MS = 500;
/** How long a routine message waits for the photo. */
const WAIT_MS = 5_000;
/** For this long after an event, the camera still shows what it is about. */
const RECENT_MS = 30_000;
/** An alarm whose upload takes longer is sent again as text, and its photo follows. */
const URGENT_UPLOAD_MS = 3_000;

export type PhotoPorts = Readonly<{
  /** Resolves with a print's stored photo, or null. */
  photo: (print: string, of: PhotoOf) => Promise<Picture | null>;
  /** Resolves with a print's stored photo, or else with a picture from the printer's camera, or null. */
  picture: (
    subject: Readonly<{ printer: string; print: string | undefined; of: PhotoOf }>,
    waitMs: number,
  ) => Promise<Picture | null>;
  /** See `readPlatePicture`. */
  platePicture: (event: Event) => Promise<Picture | null> | null;
  /** Runs a task with a sender of its own. */
  withSender: (task: (sender: Sender) => Promise<void>) => Promise<void>;
}>;

const isPictured = ({ type, data: { item } }: Event) =>
  item
    ? ['fault', 'failed', 'alarm'].includes(item.kind) || isFinding(item)
    : /^print\.(finished|failed|cancelled)$/.test(type);

async function findPhoto(
  { photo, picture }: PhotoPorts,
  { at, data: { printer, print, item, late } }: Event,
): Promise<Picture | null> {
  const id = (item && 'print' in item ? item.print : print)?.id;
  const isRecent = !late && Math.abs(Date.now() - at) < RECENT_MS;
  const of = item?.kind === 'alarm' ? 'alarm' : 'end';
  if (printer && isRecent) return picture({ printer: printer.id, print: id, of }, RECENT_MS);
  return id === undefined ? null : photo(id, of);
}

/** Sends `message`, which was made from `event`. It rejects only if someone has not got the text. */
export async function sendWithPhoto(
  ports: PhotoPorts,
  { kind, settings }: Channel,
  sender: Sender,
  event: Event,
  message: Message,
): Promise<void> {
  if (!settings.photos || !KINDS_WITH_PHOTOS.includes(kind)) return sender.send(message);
  const arriving = isPictured(event) ? findPhoto(ports, event).catch(() => null) : null;
  const fallback = ports.platePicture(event);
  // The wait counts from the event, so that dead cameras do not add up in a backlog.
  const waitMs = isUrgent(event) ? 0 : Math.min(WAIT_MS, event.at + WAIT_MS - Date.now());
  const photo = await Promise.race([arriving, sleep(Math.max(READ_MS, waitMs))]);
  const picture = photo ?? (await fallback);
  const timeoutMs = isUrgent(event) ? URGENT_UPLOAD_MS : TIMEOUT_MS;
  const error =
    picture &&
    (await sender
      .send(message, { ...picture, isFollowUp: false, timeoutMs })
      .then(() => null, toDeliveryError));
  if (error !== null && (error.retryAfterMs > 0 || isPartlyDelivered(error.problem))) throw error;
  if (picture === null || error !== null) await sender.send(message);
  const isPhotoOwed = photo === null || (error?.problem.code === 'timeout' && isUrgent(event));
  // A second message would count against ntfy's daily limit.
  if (!isPhotoOwed || (kind === 'ntfy' && !isUrgent(event))) return;
  const followUp = async () => {
    const late = await arriving;
    if (late !== null)
      await ports.withSender((own) =>
        own.send(message, { ...late, isFollowUp: true, timeoutMs: TIMEOUT_MS }),
      );
  };
  // A failed follow-up is not retried, because the photo is still on the print's page.
  followUp().catch(() => undefined);
}
