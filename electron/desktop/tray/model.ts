/** The tray's view model, a pure function of health, job counts and printer alerts. */
import { requirementOf, type TrayActionId } from '../../../shared/contract/actions.ts';
import type { Health, Mode } from '../../../shared/contract/health.ts';
import {
  formatHealthWarning,
  formatShopHealth,
  formatNeededWorkstations,
  quittingStopsWrites,
} from '../../../shared/contract/health-messages.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import { escapeMenuLabel, sanitiseLine } from '../native-text.ts';
import type { JobCounts } from './counts.ts';
import type { TrayState } from './icon-files.ts';
import type { Allows } from '../../../shared/contract/requirements.ts';
import { formatAlert, type PrinterAlert } from '../printer-alerts.ts';

export type TrayAction = TrayActionId;
export type TrayItem =
  | Readonly<{ kind: 'text'; label: string }>
  | Readonly<{ kind: 'separator' }>
  | Readonly<{ kind: 'action'; action: TrayAction; label: string }>;

export type TrayView = Readonly<{ icon: TrayState; tooltip: string; menu: readonly TrayItem[] }>;

const MAX_NAME_LENGTH = 24;
/** Windows truncates tooltips to 127 characters. */
const MAX_TOOLTIP_LENGTH = 127;
const MAX_LABEL_LENGTH = 100;
const ALLOW_ALL: Allows = () => true;
const MAX_WARNINGS = 2;
const MAX_ALERTS = 5;
const SEPARATOR = { kind: 'separator' } as const;

const ICON: Readonly<Record<Mode, TrayState>> = {
  healthy: 'healthy',
  degraded: 'degraded',
  standalone: 'standalone',
  readOnly: 'readOnly',
  starting: 'starting',
  // There is no shop health to show yet.
  noShop: 'starting',
};

/** Shown until the first health report. */
export function startingView(translator: Translator): TrayView {
  const message = translator.t('actions.tray.starting');
  return {
    icon: 'starting',
    tooltip: message,
    menu: [textItem(message), SEPARATOR, ...actionItems(translator, null)],
  };
}

/** Shown when no workstation is running. */
export function failedView(translator: Translator, reason: string): TrayView {
  const { t } = translator;
  return {
    icon: 'readOnly',
    tooltip: sanitiseLine(t('actions.tray.failedWithReason', { reason }), MAX_TOOLTIP_LENGTH),
    menu: [textItem(t('actions.tray.failed')), textItem(reason), SEPARATOR, ...actionItems(translator, null)],
  };
}

/** @param allows what the window's user may do. The shop's health is shown even while the window is locked. */
export function trayView(
  translator: Translator,
  rawHealth: Health,
  counts: JobCounts,
  allows: Allows = ALLOW_ALL,
  alerts: readonly PrinterAlert[] = [],
): TrayView {
  const { t } = translator;
  const health = sanitiseNames(rawHealth);
  const { message, tone } = formatShopHealth(translator, health);
  const names = formatNeededWorkstations(translator, health);
  const requests = allows('workstations.manage') ? (health.membership?.requests ?? []) : [];
  const warnings = health.warnings
    .slice(0, MAX_WARNINGS)
    .map((warning) => formatHealthWarning(translator, warning).message);
  const needsAttention = alerts.length > 0 && allows('shop.view');
  const attention = t('desktop.attention.title', { count: alerts.length });
  const alertLines = [
    attention,
    ...alerts.slice(0, MAX_ALERTS).map((alert) => formatAlert(translator, alert)),
  ];
  // A problem with the shop itself keeps the icon and the tooltip.
  const leadsWithAlerts = needsAttention && (health.mode === 'healthy' || health.mode === 'standalone');
  const summary = leadsWithAlerts ? attention : message;
  return {
    icon: leadsWithAlerts || tone === 'warn' ? 'degraded' : ICON[health.mode],
    tooltip: sanitiseLine(
      health.shop === '' ? summary : t('actions.tray.inShop', { shop: health.shop, message: summary }),
      MAX_TOOLTIP_LENGTH,
    ),
    menu: [
      textItem(message),
      ...(names === null ? [] : [textItem(t('actions.tray.switchOn', { names }))]),
      ...requests.map(({ name }) =>
        textItem(t('actions.tray.wantsToJoin', { name: sanitiseLine(name, MAX_NAME_LENGTH) })),
      ),
      ...warnings.map(textItem),
      ...(needsAttention ? [SEPARATOR, ...alertLines.map(textItem)] : []),
      ...(health.mode === 'noShop' || !allows('shop.view')
        ? []
        : [SEPARATOR, textItem(formatJobCounts(translator, counts))]),
      SEPARATOR,
      ...actionItems(translator, health, allows),
    ],
  };
}

function textItem(label: string): TrayItem {
  return { kind: 'text', label: escapeMenuLabel(sanitiseLine(label, MAX_LABEL_LENGTH)) };
}

/** In menu order. */
const ACTIONS = ['show', 'newJob', 'wall', 'quit'] as const satisfies readonly TrayAction[];
const ACTIONS_WITHOUT_SHOP: readonly TrayAction[] = ['show', 'quit'];

/** @param health null if no workstation is running */
function actionItems({ t }: Translator, health: Health | null, allows = ALLOW_ALL): readonly TrayItem[] {
  const hasShop = health !== null && health.mode !== 'noShop';
  return ACTIONS.filter(
    (action) => (hasShop && allows(requirementOf(action))) || ACTIONS_WITHOUT_SHOP.includes(action),
  ).map((action) => ({
    kind: 'action',
    action,
    label: escapeMenuLabel(
      action === 'quit' && hasShop && quittingStopsWrites(health)
        ? t('actions.tray.quitLast')
        : t(`actions.names.${action}`),
    ),
  }));
}

function formatJobCounts({ t, number }: Translator, { printing, waiting }: JobCounts): string {
  if (printing === 0 && waiting === 0) return t('actions.tray.noJobs');
  return t('actions.tray.jobs', { printing: number(printing), waiting: number(waiting) });
}

function sanitiseNames(health: Health): Health {
  const sanitise = (name: string) => sanitiseLine(name, MAX_NAME_LENGTH);
  const { waitingFor } = health;
  return {
    ...health,
    shop: sanitise(health.shop),
    members: health.members.map((member) => ({ ...member, name: sanitise(member.name) })),
    waitingFor: waitingFor && { ...waitingFor, names: waitingFor.names.map(sanitise) },
  };
}
