/** What Moonraker and OctoPrint share when their files and history are read. */
import { DAY_MS } from '#shared/lib/time.ts';
import { DriverError } from './driver.ts';
import type { HttpClient, HttpResponse } from './http.ts';
import { toPicture } from './picture.ts';

const MAX_PICTURE_BYTES = 4 * 1024 * 1024;
/** The `Date` header is rounded down, and a proxy may have written it. */
const CLOCK_TOLERANCE_MS = 5000;
/** An older date comes from a host that started without a clock. */
const MAX_AGE_MS = 10 * 365 * DAY_MS;

/** How long before a response something happened, in ms. Null if the host's clock must have been set since. */
export function ageOf(
  epochSeconds: number | null,
  { headers }: Pick<HttpResponse, 'headers'>,
): number | null {
  if (epochSeconds === null) return null;
  const ms = (Date.parse(headers.date ?? '') + 500 || Date.now()) - epochSeconds * 1000;
  return ms < -CLOCK_TOLERANCE_MS || ms > MAX_AGE_MS ? null : Math.max(0, Math.round(ms));
}

export async function fetchPicture(http: HttpClient, path: string): Promise<Uint8Array> {
  const response = await http.request('GET', path, { maxBytes: MAX_PICTURE_BYTES });
  const { body } = http.check(response, { 404: 'fileMissing' });
  if (toPicture(body) === null) throw new DriverError('badResponse');
  return body;
}
