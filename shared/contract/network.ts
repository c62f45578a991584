/** What PrintRaft listens to on the local network, and what to do when a computer's system blocks it. */
import { z } from 'zod';
import type { Translator } from '../i18n/translator.ts';

/** `port` is the default, or 0 if the system picks one. Unless it `isFixed`, another may be in use. */
export type Listener = Readonly<{ protocol: 'tcp' | 'udp'; port: number; isFixed?: true }>;

/** Feeds the installer's firewall rules. `build/package/firewall.test.ts` holds the sockets and the guide to this list. */
export const LISTENERS = {
  peers: { protocol: 'tcp', port: 7100 },
  tablets: { protocol: 'tcp', port: 5443 },
  integrations: { protocol: 'tcp', port: 7912 },
  mdns: { protocol: 'udp', port: 5353, isFixed: true },
  bambuDiscovery: { protocol: 'udp', port: 2021, isFixed: true },
  printerAnswers: { protocol: 'udp', port: 0 },
} as const satisfies Record<string, Listener>;

export const OperatingSystem = z.enum(['windows', 'macos', 'linux']);
export type OperatingSystem = z.infer<typeof OperatingSystem>;

/**
 * Says what is likely to block the network on a computer, and how to allow it.
 * @param system null for another computer, whose system is unknown
 * @param listeners what cannot be reached
 */
export function formatNetworkAdvice(
  { t, andList }: Translator,
  system: OperatingSystem | null,
  listeners: readonly Listener[] = [LISTENERS.peers, LISTENERS.mdns],
): string {
  const ports = listeners.map(({ port, protocol }) => `${port}/${protocol}`);
  return t(`health.network.${system ?? 'other'}`, { ports: andList(ports), example: ports[0] ?? '' });
}
