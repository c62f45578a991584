/** The interface of all smart plugs. A client speaks one protocol and knows nothing of printers. */
import type { HttpOptions } from '../../drivers/http.ts';

/** One relay of a plug. A null value means that the plug does not report it, or measures several relays together. */
export type Relay = Readonly<{
  /** The relay's number, from 1, or its name. */
  channel: string;
  on: boolean | null;
  watts: number | null;
  /** The energy that the relay has delivered. The count may be reset at any time. */
  counterWh: number | null;
}>;

export type PlugState = Readonly<{ identity: string; relays: readonly Relay[] }>;

/** Both methods reject with DriverError, and have a time limit. */
export interface PlugClient {
  /** @param channel the relay of interest, which some plugs have to be asked to check */
  read(channel?: string): Promise<PlugState>;
  /**
   * Resolves once the plug has confirmed the new state. The identity is not checked, so `read` first.
   * @param maySend asked at the last moment. Nothing is switched unless it has returned true.
   */
  set(channel: string, on: boolean, maySend: () => boolean): Promise<void>;
}

/** `secret` is `USER:PASSWORD`, Moonraker's API key, or empty. */
export type PlugOptions = Omit<HttpOptions, 'onTraffic'> &
  Readonly<{
    /**
     * The pinned identity, or null. Another device is refused with `identityChanged`, if possible before the secret is
     * sent.
     */
    identity: string | null;
  }>;

/** Shelly's second generation and Tasmota know no other user. */
const DEFAULT_USER = 'admin';

export function splitLogin(secret: string): Readonly<{ username: string; password: string }> {
  const colon = secret.indexOf(':');
  return { username: secret.slice(0, Math.max(0, colon)) || DEFAULT_USER, password: secret.slice(colon + 1) };
}

/** Upper-case hex digits without separators. */
export const normaliseMac = (mac: string): string => mac.replaceAll(/[:-]/g, '').toUpperCase();
