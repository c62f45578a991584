/** Updates of the desktop app. Like all desktop settings, these are local and available only to the app's window. */
import { z } from 'zod';

/** Whether nobody on the network can alter what is downloaded from this URL. */
export const isSecureSource = ({
  protocol,
  hostname,
}: Readonly<{ protocol: string; hostname: string }>): boolean =>
  protocol === 'https:' || (protocol === 'http:' && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname));

/** Returns a feed's normalised URL, or null if it is malformed, insecure or contains credentials. */
export function parseFeed(text: string): string | null {
  if (!URL.canParse(text)) return null;
  const url = new URL(text);
  return isSecureSource(url) && url.username + url.password + url.search === '' ? url.href : null;
}

export const MAX_FEED_LENGTH = 500;

/** An empty `feed` means the one that the app was built with, if any. */
export const UpdateSettings = z.object({ enabled: z.boolean(), feed: z.string().max(MAX_FEED_LENGTH) });
export type UpdateSettings = Readonly<z.output<typeof UpdateSettings>>;

/**
 * Why a restart has to wait. `turn`: the named workstation is restarting. `offline`: without the named ones, the shop
 * needs this one. `unsettled`: the shop is read-only, or its votes are still moving.
 */
const RestartBlocker = z.object({
  reason: z.enum(['turn', 'offline', 'unsettled']),
  names: z.array(z.string()),
});
export type RestartBlocker = Readonly<z.output<typeof RestartBlocker>>;

/**
 * `unsupported`: the app has no publisher's key, or was not installed from a package. `manual`: it cannot install this
 * version itself. `restarting`: it is handing over or installing.
 */
export const UpdateState = z.discriminatedUnion('phase', [
  z.object({ phase: z.enum(['unsupported', 'off', 'idle', 'checking', 'current']) }),
  z.object({ phase: z.literal('downloading'), version: z.string(), percent: z.number() }),
  z.object({ phase: z.enum(['manual', 'ready', 'restarting']), version: z.string() }),
  z.object({ phase: z.literal('waiting'), version: z.string(), blocker: RestartBlocker }),
  z.object({
    phase: z.literal('failed'),
    step: z.enum(['check', 'signature', 'download', 'checksum', 'withdrawn', 'install']),
  }),
]);
export type UpdateState = Readonly<z.output<typeof UpdateState>>;

/** `restart` waits for this workstation's turn. `restartNow` and `cancel` end that wait. */
export const UpdateAction = z.enum(['check', 'restart', 'restartNow', 'cancel']);
export type UpdateAction = z.output<typeof UpdateAction>;
