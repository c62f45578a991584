/** The tray's view model, a pure function of health, job counts and what needs a person. */
import type { AttentionItem } from '#shared/attention/item.ts';
import { leadingItems } from '#shared/attention/rows.ts';
import { requirementOf, type TrayActionId } from '#shared/contract/actions.ts';
import type { Health, Mode } from '#shared/contract/health.ts';
import {
  formatShopHealth,
  formatNeededWorkstations,
  quittingStopsWrites,
} from '#shared/contract/health-messages.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { escapeMenuLabel, sanitiseLine } from '../native-text.ts';
import type { JobCounts } from './counts.ts';
import type { TrayState } from './icon-files.ts';
import type { Allows } from '#shared/contract/requirements.ts';
import { formatLine } from '../attention.ts';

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
const MAX_ITEMS = 5;
/** The kinds of item that the menu leaves out, because the shop's health at its top already reports them. */
const IN_HEALTH: readonly AttentionItem['kind'][] = ['readOnly', 'workstationDown', 'joinRequest'];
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
  items: readonly AttentionItem[] = [],
  isAwake = false,
): TrayView {
  const { t } = translator;
  const health = sanitiseNames(rawHealth);
  const { message, tone } = formatShopHealth(translator, health);
  const names = formatNeededWorkstations(translator, health);
  const requests = allows('workstations.manage') ? (health.membership?.requests ?? []) : [];
  // A workstation's warnings give away nothing of the shop's work, so they also show while the window is locked.
  const pressing = leadingItems(items).filter(
    ({ kind, severity }) =>
      severity !== 'notice' && !IN_HEALTH.includes(kind) && (kind === 'warning' || allows('shop.view')),
  );
  const lines = formatItems(translator, pressing);
  // A problem with the shop itself keeps the icon and the tooltip.
  const leadsWithItems = lines.length > 0 && tone === 'good';
  const summary = leadsWithItems ? lines.join(' · ') : message;
  const hasTrouble = leadsWithItems && pressing.some(({ severity }) => severity === 'trouble');
  const hasJobs = counts.printing + counts.waiting > 0;
  return {
    icon: hasTrouble || tone === 'warn' ? 'degraded' : ICON[health.mode],
    tooltip: sanitiseLine(
      health.shop === '' ? summary : t('actions.tray.inShop', { shop: health.shop, message: summary }),
      MAX_TOOLTIP_LENGTH,
    ),
    menu: [
      textItem(message),
      ...(names === null ? [] : [textItem(t('actions.tray.switchOn', { names }))]),
      ...(isAwake ? [textItem(t('actions.tray.awake'))] : []),
      ...requests.map(({ name }) =>
        textItem(t('actions.tray.wantsToJoin', { name: sanitiseLine(name, MAX_NAME_LENGTH) })),
      ),
      ...(lines.length > 0 ? [SEPARATOR, ...lines.map(textItem)] : []),
      ...(health.mode === 'noShop' || !allows('shop.view') || (lines.length > 0 && !hasJobs)
        ? []
        : [SEPARATOR, textItem(formatJobCounts(translator, counts))]),
      SEPARATOR,
      ...actionItems(translator, health, allows),
    ],
  };
}

/** Plates are counted, and the worst of the other items are named. */
function formatItems(translator: Translator, items: readonly AttentionItem[]): string[] {
  const others = items.filter(({ kind }) => kind !== NEEDS_CLEARING);
  const plates = items.length - others.length;
  const more = others.length - MAX_ITEMS;
  return [
    ...others.slice(0, MAX_ITEMS).map((item) => formatLine(translator, item)),
    ...(plates > 0 ? [translator.t('attention.plates', { count: plates })] : []),
    ...(more > 0 ? [translator.t('attention.more', { count: more })] : []),
  ];
}

function textItem(label: string): TrayItem {
  return { kind: 'text', label: escapeMenuLabel(sanitiseLine(label, MAX_LABEL_LENGTH)) };
}

/** The tray's actions, in menu order. */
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
