/** Formats the shop's health. A connection problem takes precedence over the last report. */
import { formatAddress } from '#shared/contract/address.ts';
import type { Health, Member } from '#shared/contract/health.ts';
import { formatShopHealth, type HealthSummary } from '#shared/contract/health-messages.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Connection } from './replica-store.ts';

export function formatHealth(
  translator: Translator,
  health: Health | null,
  connection: Connection,
): HealthSummary {
  const { t } = translator;
  if (connection === 'outdated')
    return { tone: 'bad', short: t('health.outdated'), message: t('health.outdatedMessage'), urgent: true };
  if (connection === 'lost')
    return {
      tone: 'bad',
      short: t('health.disconnected'),
      message: t('health.disconnectedMessage'),
      urgent: true,
    };
  if (health === null || connection === 'connecting')
    return {
      tone: 'idle',
      short: t('health.connecting'),
      message: t('health.connectingMessage'),
      urgent: false,
    };
  return formatShopHealth(translator, health);
}

/** Returns the sentence without its leading label, for display below that label. */
export function formatHealthDetail({ short, message }: Pick<HealthSummary, 'short' | 'message'>): string {
  const prefix = `${short}: `;
  if (!message.startsWith(prefix)) return message;
  const [first = '', ...rest] = message.slice(prefix.length);
  return first.toLocaleUpperCase() + rest.join('');
}

const isLoopback = (host: string) => host === 'localhost' || host === '::1' || host.startsWith('127.');

/**
 * Returns a member's LAN address or, if it runs on this computer, its web UI address with a link. Returns
 * null if neither is known.
 */
export function getMemberAddress({
  self,
  http,
  peerAddress,
}: Pick<Member, 'self' | 'http' | 'peerAddress'>): Readonly<{ text: string; href: string | null }> | null {
  // A remote member's web UI listens on its own loopback, so it cannot be linked.
  if (peerAddress !== null && !isLoopback(peerAddress.host))
    return { text: formatAddress(peerAddress), href: null };
  if (http === null) return null;
  const text = formatAddress(http);
  return { text, href: self ? null : `http://${text}/` };
}
