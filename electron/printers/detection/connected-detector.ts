import { detectorOf } from '#shared/domain/detector/schema.ts';
import type { Shop } from '#shared/domain/model.ts';
import { type Detector, DetectorError } from './printguard.ts';

export type DetectorPorts = Readonly<{
  shop: () => Pick<Shop, 'detectors'>;
  readSecret: (name: string) => Promise<string | null>;
  loopbackOnly: boolean;
}>;

/**
 * Returns the shop's detector with its token, or null if it has none. Never pass it to a client or to the log.
 * @throws DetectorError if the token cannot be read
 */
export async function connectedDetector({
  shop,
  readSecret,
  loopbackOnly,
}: DetectorPorts): Promise<Detector | null> {
  const setting = detectorOf(shop());
  if (setting === null) return null;
  const { url, secretName } = setting;
  if (secretName === null) return { url, token: '', loopbackOnly };
  const token = await readSecret(secretName).catch(() => {
    throw new DetectorError('keyMissing');
  });
  if (token === null) throw new DetectorError('secretMissing');
  return { url, token, loopbackOnly };
}
