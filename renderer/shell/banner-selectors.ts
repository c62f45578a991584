/** An ongoing problem shown in the banner on every screen, with its remedy. */
import type { HealthWarning, Health } from '../../shared/contract/health.ts';
import {
  formatHealthWarning,
  hasWarning,
  impairedMembers,
  formatNeededWorkstations,
} from '../../shared/contract/health-messages.ts';
import type { Translator } from '../../shared/i18n/translator.ts';
import type { Connection } from '../store/replica/replica-store.ts';
import { formatHealth } from '../store/replica/format-health.ts';

export type BannerAlert = Readonly<{
  key: string;
  tone: 'bad' | 'warn';
  sentence: string;
  /** Advice, or empty if there is none beyond `sentence`. */
  help: string;
  /** The action offered: reload the page or open the shop screen. */
  action: 'reload' | 'shop' | null;
}>;

/** The shop screen lists the rest. */
const MAX_ALERTS = 3;

/** Worst first. Other warnings appear only on the shop screen. */
const CRITICAL: readonly HealthWarning['code'][] = [
  'folderGone',
  'lostChanges',
  'diverged',
  'rolledBack',
  'diskLow',
  'disksHang',
];
const URGENT: readonly HealthWarning['code'][] = [
  ...CRITICAL,
  'ownOlder',
  'unreachable',
  'clock',
  'backupFailed',
];

/** Returns up to three alerts, worst first. */
export function selectAlerts(
  translator: Translator,
  health: Health | null,
  connection: Connection,
): readonly BannerAlert[] {
  const shop = shopAlerts(translator, health, connection);
  // Health warnings are stale while disconnected.
  const warnings = connection === 'connected' ? (health?.findings ?? []) : [];
  const warningAlerts = URGENT.flatMap((code) => warnings.filter((warning) => warning.code === code)).map(
    (warning): BannerAlert => ({
      key: warning.code === 'diverged' ? warning.id : warning.code,
      tone: CRITICAL.includes(warning.code) ? 'bad' : 'warn',
      ...formatHealthWarning(translator, warning),
      action: 'shop',
    }),
  );
  return [...shop, ...warningAlerts].slice(0, MAX_ALERTS);
}

function shopAlerts(
  translator: Translator,
  health: Health | null,
  connection: Connection,
): readonly BannerAlert[] {
  const { urgent, sentence } = formatHealth(translator, health, connection);
  if (!urgent) return [];
  const alert = { key: 'shop', tone: 'bad', sentence } as const;
  if (connection === 'outdated') return [{ ...alert, help: '', action: 'reload' }];
  if (connection !== 'connected' || health === null) return [{ ...alert, help: '', action: null }];
  return [{ ...alert, help: formatAdvice(translator, health), action: 'shop' }];
}

function formatAdvice(translator: Translator, health: Health): string {
  if (hasWarning(health, 'forked')) return translator.t('health.findings.forkedHelp');
  if (hasWarning(health, 'diskHangs')) return translator.t('health.findings.diskHangsHelp');
  if (hasWarning(health, 'behind')) return translator.t('health.findings.behindHelp');
  // The message already contains the advice.
  if (health.contradicted || health.mode !== 'readingOnly') return '';
  const names = formatNeededWorkstations(translator, health);
  if (names !== null) return translator.t('health.help.switchOn', { names });
  return impairedMembers(health).length > 0 ? '' : translator.t('health.help.moment');
}
