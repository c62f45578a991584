/** An ongoing problem shown in the banner on every screen, with its remedy. */
import type { HealthWarning, Health } from '#shared/contract/health.ts';
import {
  canConfirmClock,
  formatHealthWarning,
  hasWarning,
  impairedMembers,
  formatNeededWorkstations,
  formatUpdateWait,
  mayNeedRecovery,
  unwrapWarning,
} from '#shared/contract/health-messages.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Connection, Replica } from '../store/replica/replica-store.ts';
import { formatHealth } from '../store/replica/format-health.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';

export type BannerAlert = Readonly<{
  key: string;
  tone: 'bad' | 'warn';
  message: string;
  /** Advice, or empty if there is none beyond `message`. */
  help: string;
  /** The action offered: reload the page, open the shop screen or the backups, or open a recovery dialog. */
  action:
    | 'reload'
    | 'shop'
    | 'backups'
    | 'recover'
    | 'rejoin'
    | 'staySeparate'
    | 'confirmClock'
    | 'printerControl'
    | null;
}>;

/** The shop screen lists the rest. */
const MAX_ALERTS = 3;

/** Worst first. Of other members' warnings, only these get a banner. */
const CRITICAL: readonly HealthWarning['code'][] = [
  'folderMissing',
  'lostChanges',
  'diverged',
  'rolledBack',
  'originalRunning',
  'oldShopRunning',
  'diskFull',
  'diskLow',
  'peerDiskStalled',
];
const URGENT: readonly HealthWarning['code'][] = [
  ...CRITICAL,
  'clockImplausible',
  'outdated',
  'unreachable',
  'clockSkew',
  'backupFailed',
  'peerOutdated',
];

/** Whether printer control is off in a shop that has connected printers. */
export const selectControlOff = ({ tables }: Pick<Replica, 'tables'>): boolean =>
  !settingsOf(tables).printerControl &&
  [...tables.printers.values()].some(({ connection }) => connection !== null);

/** Returns up to three alerts, worst first. */
export function selectAlerts(
  translator: Translator,
  health: Health | null,
  connection: Connection,
  isControlOff = false,
): readonly BannerAlert[] {
  const shop = shopAlerts(translator, health, connection);
  // Health warnings are stale while disconnected.
  const warnings = connection === 'connected' ? (health?.warnings ?? []) : [];
  // One line about clocks is enough. The leader's matters most, because dispatch waits for it.
  const clock = warnings.findLast(({ code }) => code === 'clockImplausible');
  const shown = warnings
    .filter((warning) => !clock || warning === clock || !warning.code.startsWith('clock'))
    .filter((warning) => warning.code !== 'member' || CRITICAL.includes(warning.warning.code))
    // The alert about being read-only says so already.
    .filter(({ code }) => code !== 'diskFull')
    .filter(({ code }) => !health?.waitingFor?.update || (code !== 'outdated' && code !== 'peerOutdated'));
  const warningAlerts = URGENT.flatMap((code) =>
    shown.filter((warning) => unwrapWarning(warning).code === code),
  ).map((warning): BannerAlert => ({
    key: keyOf(warning),
    tone: CRITICAL.includes(unwrapWarning(warning).code) ? 'bad' : 'warn',
    ...formatHealthWarning(translator, warning),
    action: actionFor(warning),
  }));
  // Turning control on needs a writable shop, and is unsafe while a second shop is known to run.
  const control = isControlOff && shop.length === 0 ? [controlAlert(translator)] : [];
  return [...shop, ...warningAlerts, ...control].slice(0, MAX_ALERTS);
}

function keyOf(warning: HealthWarning): string {
  if (warning.code === 'member') return `${warning.id}/${warning.warning.code}`;
  return warning.code === 'diverged' ? warning.id : warning.code;
}

function actionFor(warning: HealthWarning): BannerAlert['action'] {
  if (warning.code === 'oldShopRunning') return 'staySeparate';
  // Another workstation's backups are set up on that workstation.
  if (warning.code === 'backupFailed') return 'backups';
  return canConfirmClock(warning) ? 'confirmClock' : 'shop';
}

const controlAlert = ({ t }: Translator): BannerAlert => ({
  key: 'printerControl',
  tone: 'warn',
  message: t('recovery.control.off'),
  help: t('recovery.control.help'),
  action: 'printerControl',
});

function shopAlerts(
  translator: Translator,
  health: Health | null,
  connection: Connection,
): readonly BannerAlert[] {
  const recovered = health?.warnings.find(
    ({ code }) => code === 'recoveredElsewhere' || code === 'recoveredTwice',
  );
  // This replaces the advice to wait for the others, which will not come back.
  if (recovered && connection === 'connected')
    return [{ key: 'shop', tone: 'bad', ...formatHealthWarning(translator, recovered), action: 'rejoin' }];
  const { urgent, message } = formatHealth(translator, health, connection);
  if (!urgent) return [];
  const alert = { key: 'shop', tone: 'bad', message } as const;
  if (connection === 'outdated') return [{ ...alert, help: '', action: 'reload' }];
  if (connection !== 'connected' || health === null) return [{ ...alert, help: '', action: null }];
  const action = mayNeedRecovery(health) ? 'recover' : 'shop';
  return [{ ...alert, help: formatAdvice(translator, health), action }];
}

function formatAdvice(translator: Translator, health: Health): string {
  if (hasWarning(health, 'forked')) return translator.t('health.warnings.forkedHelp');
  if (hasWarning(health, 'diskFull')) return translator.t('health.warnings.diskFullHelp');
  if (hasWarning(health, 'diskStalled')) return translator.t('health.warnings.diskStalledHelp');
  if (hasWarning(health, 'rejoining')) return translator.t('health.warnings.rejoiningHelp');
  if (hasWarning(health, 'behind')) return translator.t('health.warnings.behindHelp');
  // The message already contains the advice.
  if (health.conflict || health.mode !== 'readOnly') return '';
  const update = formatUpdateWait(translator, health);
  if (update !== null) return update.help;
  const names = formatNeededWorkstations(translator, health);
  if (names !== null) return translator.t('health.help.switchOn', { names });
  return impairedMembers(health).length > 0 ? '' : translator.t('health.help.temporary');
}
