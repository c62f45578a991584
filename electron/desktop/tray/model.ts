/** The tray's view model, a pure function of health and job counts. */
import type { TrayActionId } from '../../../shared/contract/actions.ts';
import type { Health, Mode } from '../../../shared/contract/health.ts';
import { findingWords, shopWords, whoHelps } from '../../../shared/contract/health-words.ts';
import type { Words } from '../../../shared/words/words.ts';
import { asLabel, oneLine } from '../native-text.ts';
import type { JobCounts } from './counts.ts';
import type { TrayState } from './icon-files.ts';

export type TrayAction = TrayActionId;
export type TrayItem =
  | Readonly<{ kind: 'text'; label: string }>
  | Readonly<{ kind: 'separator' }>
  | Readonly<{ kind: 'action'; action: TrayAction; label: string }>;

export type TrayView = Readonly<{ icon: TrayState; tooltip: string; menu: readonly TrayItem[] }>;

const NAME = 24;
/** Windows truncates tooltips to 127 characters. */
const TOOLTIP = 127;
const LABEL = 100;
const FINDINGS = 2;
const SEPARATOR = { kind: 'separator' } as const;

const ICON: Readonly<Record<Mode, TrayState>> = {
  well: 'well',
  degraded: 'degraded',
  alone: 'alone',
  readingOnly: 'readingOnly',
  starting: 'starting',
  // There is no shop health to show yet.
  noShop: 'starting',
};

/** Shown until the first health report. */
export function startingView(words: Words): TrayView {
  const sentence = words.t('actions.tray.starting');
  return { icon: 'starting', tooltip: sentence, menu: [text(sentence), SEPARATOR, ...actions(words, null)] };
}

/** Shown when no workstation is running. */
export function failedView(words: Words, reason: string): TrayView {
  const { t } = words;
  return {
    icon: 'readingOnly',
    tooltip: oneLine(t('actions.tray.failsFor', { reason }), TOOLTIP),
    menu: [text(t('actions.tray.fails')), text(reason), SEPARATOR, ...actions(words, null)],
  };
}

export function trayView(words: Words, told: Health, counts: JobCounts): TrayView {
  const { t } = words;
  const health = withFitNames(told);
  const { sentence } = shopWords(words, health);
  const names = whoHelps(words, health);
  const findings = health.findings.slice(0, FINDINGS).map((finding) => findingWords(words, finding).sentence);
  return {
    icon: ICON[health.mode],
    tooltip: oneLine(
      health.shop === '' ? sentence : t('actions.tray.inShop', { shop: health.shop, sentence }),
      TOOLTIP,
    ),
    menu: [
      text(sentence),
      ...(names === null ? [] : [text(t('actions.tray.switchOn', { names }))]),
      ...(health.membership?.requests ?? []).map(({ name }) =>
        text(t('actions.tray.wantsToJoin', { name: oneLine(name, NAME) })),
      ),
      ...findings.map(text),
      ...(health.mode === 'noShop' ? [] : [SEPARATOR, text(countWords(words, counts))]),
      SEPARATOR,
      ...actions(words, health.mode),
    ],
  };
}

function text(label: string): TrayItem {
  return { kind: 'text', label: asLabel(oneLine(label, LABEL)) };
}

/** In menu order. */
const OFFERED = ['show', 'newJob', 'wall', 'quit'] as const satisfies readonly TrayAction[];
const WITHOUT_SHOP: readonly TrayAction[] = ['show', 'quit'];

/** @param mode null if no workstation is running */
function actions({ t }: Words, mode: Mode | null): readonly TrayItem[] {
  const hasShop = mode !== null && mode !== 'noShop';
  return OFFERED.filter((action) => hasShop || WITHOUT_SHOP.includes(action)).map((action) => ({
    kind: 'action',
    action,
    label: asLabel(
      // Quitting would cost a degraded shop its quorum.
      action === 'quit' && mode === 'degraded' ? t('actions.tray.quitLast') : t(`actions.names.${action}`),
    ),
  }));
}

function countWords({ t, number }: Words, { printing, waiting }: JobCounts): string {
  if (printing === 0 && waiting === 0) return t('actions.tray.noJobs');
  return t('actions.tray.jobs', { printing: number(printing), waiting: number(waiting) });
}

function withFitNames(health: Health): Health {
  const fit = (name: string) => oneLine(name, NAME);
  const { waitingFor } = health;
  return {
    ...health,
    shop: fit(health.shop),
    members: health.members.map((member) => ({ ...member, name: fit(member.name) })),
    waitingFor: waitingFor && { ...waitingFor, names: waitingFor.names.map(fit) },
  };
}
