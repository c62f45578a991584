/** Formats shop health for every screen and the tray, without Raft jargon. */
import type { Translator } from '../i18n/translator.ts';
import type { HealthWarning, Health, Member, WorkstationWarning } from './health.ts';
import { formatNetworkAdvice } from './network.ts';
import { spellNumber } from './spell-number.ts';
import { formatErrorReport } from './system-errors.ts';

export type Tone = 'good' | 'warn' | 'bad' | 'idle';

export type HealthSummary = Readonly<{
  tone: Tone;
  /** Two or three words for the header. */
  short: string;
  /** How many workstations may fail, or which ones the shop is waiting for. */
  message: string;
  /** Whether to show it on every screen. */
  urgent: boolean;
}>;

export function formatShopHealth(translator: Translator, health: Health): HealthSummary {
  const { t } = translator;
  const isIncomplete = hasWarning(health, 'diverged') || hasWarning(health, 'lostChanges');
  if (isIncomplete && (health.mode === 'healthy' || health.mode === 'standalone'))
    return {
      tone: 'warn',
      short: t('health.needsReview'),
      message: t('health.needsReviewMessage'),
      urgent: false,
    };
  const isWell = health.mode === 'healthy' || health.mode === 'standalone';
  const [problem] = [
    ...(health.mode === 'readOnly' || health.mode === 'starting' ? [] : haltingWarnings(health)),
    ...(isWell ? health.warnings.filter(isSerious) : []),
  ];
  if (problem !== undefined) {
    const { message, help } = formatHealthWarning(translator, problem);
    return { tone: 'warn', short: t('health.needsReview'), message: `${message} ${help}`, urgent: false };
  }
  switch (health.mode) {
    case 'healthy':
      return {
        tone: 'good',
        short: t('health.healthy'),
        message: t('health.mayFail', {
          count: health.mayFail,
          number: spellNumber(translator, health.mayFail),
        }),
        urgent: false,
      };
    case 'degraded':
      return {
        tone: 'warn',
        short: t(health.onlyCopy ? 'health.onlyCopy' : 'health.degraded'),
        message: formatDegraded(translator, health),
        urgent: false,
      };
    case 'standalone':
      return {
        tone: 'good',
        short: t('health.healthy'),
        message: t('health.standaloneMessage'),
        urgent: false,
      };
    case 'readOnly':
      return {
        tone: 'bad',
        short: t('health.readOnly'),
        message: formatReadOnly(translator, health),
        urgent: true,
      };
    case 'starting':
      return {
        tone: 'idle',
        short: t('health.starting'),
        message: t('health.startingMessage'),
        urgent: false,
      };
    case 'noShop':
      return { tone: 'idle', short: t('health.noShop'), message: t('health.noShopMessage'), urgent: true };
  }
}

export type HealthWarningText = Readonly<{
  message: string;
  /** What the user can do about it. */
  help: string;
}>;

/** The warnings about problems that lose no data and stop no work. */
const MILD: readonly HealthWarning['code'][] = [
  'backupSameDisk',
  'channelFailing',
  'clockSkew',
  'httpUnavailable',
  'lanUnavailable',
  'maySleep',
  'noAutostart',
  'outdated',
  'peerOutdated',
  'publicNetwork',
  'rejoining',
  'unreachable',
];

/** The warning as the workstation that noticed it shows it. */
export const unwrapWarning = (warning: HealthWarning): WorkstationWarning =>
  warning.code === 'member' ? warning.warning : warning;

export const isSerious = (warning: HealthWarning): boolean => !MILD.includes(unwrapWarning(warning).code);

/** Whether this workstation is read-only merely because it has yet to apply the others' changes. */
export const isCatchingUp = (health: Health): boolean =>
  hasWarning(health, 'behind') || hasWarning(health, 'rejoining');

/** A member with another version is not reachable either, but it is running. */
export const isOffline = ({ reachable, otherVersion }: Pick<Member, 'reachable' | 'otherVersion'>): boolean =>
  !reachable && otherVersion === undefined;

/** Whether to offer a recovery. While a member with another version is running, one would split the shop in two. */
export const mayNeedRecovery = ({ waitingFor, members }: Pick<Health, 'waitingFor' | 'members'>): boolean =>
  waitingFor !== null && members.every(({ otherVersion }) => otherVersion === undefined);

/** Says which workstation to update next, if the shop is read-only until then. */
export function formatUpdateWait(
  translator: Translator,
  { waitingFor, members }: Pick<Health, 'waitingFor' | 'members'>,
): HealthWarningText | null {
  const { t } = translator;
  if (!waitingFor?.update) return null;
  if (members.some(({ otherVersion }) => otherVersion === 'newer'))
    return { message: t('health.needsUpdate'), help: t('health.warnings.outdatedHelp') };
  return {
    message: t('health.waitingForUpdate', { names: formatAwaited(translator, waitingFor) }),
    help: t('health.help.restartAnyway'),
  };
}

/** Every member's warnings, and `offline` for each that cannot be reached. `workstation` is a name. */
export const listWarnings = (translator: Translator, health: Health) =>
  warningsByWorkstation(health).map(({ workstation, code, warning }) => ({
    workstation,
    code,
    message: warning
      ? formatHealthWarning(translator, warning).message
      : translator.t('health.offline', { name: workstation }),
  }));

/** Like `listWarnings`, without the text. `warning` is null for a workstation that is offline. */
export function warningsByWorkstation({ mode, members, warnings }: Health) {
  const ownName = members.find(({ self }) => self)?.name ?? '';
  const offline = mode === 'starting' ? [] : members.filter((member) => isOffline(member) && !member.leaving);
  return [
    ...offline.map(({ name }) => ({ workstation: name, code: 'offline', warning: null })),
    ...warnings.map((warning) => ({
      workstation: warning.code === 'member' ? warning.name : ownName,
      code: unwrapWarning(warning).code,
      warning,
    })),
  ];
}

/** Names of the members whose disks are full, which may include this workstation. */
export const fullMembers = ({ members, warnings }: Health): readonly string[] =>
  warnings.flatMap((warning) => {
    if (unwrapWarning(warning).code !== 'diskFull') return [];
    return warning.code === 'member' ? warning.name : (members.find(({ self }) => self)?.name ?? []);
  });

export function formatHealthWarning(translator: Translator, warning: HealthWarning): HealthWarningText {
  const { t, andList, duration, megabytes } = translator;
  if (warning.code === 'member') {
    const { message, help } = formatHealthWarning(translator, warning.warning);
    return { message: t('health.ofMember', { name: warning.name, message }), help };
  }
  const { code } = warning;
  const help = t(`health.warnings.${code}Help`);
  switch (code) {
    case 'dataDamaged':
      return {
        message: t('health.warnings.dataDamaged', {
          detail: formatErrorReport(translator, { message: warning.detail, reason: warning.error }),
        }),
        help,
      };
    case 'backupFailed':
    case 'httpUnavailable':
    case 'lanUnavailable':
      return {
        message: t(`health.warnings.${code}`, {
          reason: formatErrorReport(translator, { message: warning.reason, reason: warning.error }),
        }),
        help,
      };
    case 'unreachable': {
      const { system, port } = warning;
      return {
        message: t('health.warnings.unreachable', { port: String(port) }),
        help: `${formatNetworkAdvice(translator, system, [{ protocol: 'tcp', port }])} ${help}`,
      };
    }
    case 'clockSkew':
      return {
        message: t('health.warnings.clockSkew', { name: warning.name, span: duration(warning.ms) }),
        help,
      };
    case 'clockImplausible':
      return {
        message: t(`health.warnings.clockImplausible.${warning.problem}`, { name: warning.name }),
        help: warning.leader ? t('health.warnings.leaderClockHelp') : help,
      };
    case 'peerOutdated':
    case 'outdated':
    case 'lostChanges':
    case 'rolledBack':
    case 'originalRunning':
    case 'oldShopRunning':
    case 'peerDiskStalled':
      return { message: t(`health.warnings.${code}`, { names: andList(warning.names) }), help };
    case 'channelFailing':
    case 'recoveredElsewhere':
    case 'recoveredTwice':
      return { message: t(`health.warnings.${code}`, { name: warning.name }), help };
    case 'diverged':
      return { message: t('health.warnings.diverged', { name: warning.name, file: warning.file }), help };
    case 'diskLow':
      return { message: t('health.warnings.diskLow', { free: megabytes(warning.freeBytes) }), help };
    case 'backupSameDisk':
    case 'diskFull':
    case 'diskStalled':
    case 'behind':
    case 'folderMissing':
    case 'forked':
    case 'maySleep':
    case 'noAutostart':
    case 'publicNetwork':
    case 'rejoining':
      return { message: t(`health.warnings.${code}`), help };
  }
}

/**
 * Names the workstations that must come back online to restore the shop. Returns null if that would not help.
 */
export function formatNeededWorkstations(translator: Translator, health: Health): string | null {
  const { mode, waitingFor } = health;
  if (waitingFor?.update) return null;
  if (mode === 'readOnly' && waitingFor !== null && waitingFor.names.length > 0)
    return formatAwaited(translator, waitingFor);
  const unreachable = unreachableVoters(health);
  const helps = mode === 'degraded' || health.conflict;
  return helps && unreachable.length > 0 ? translator.andList(unreachable) : null;
}

/** Whether the others cannot save changes once this workstation quits, even after it has handed over its vote. */
export function quittingStopsWrites(health: Health): boolean {
  const { mode, members } = health;
  if (mode !== 'degraded' || !members.some(({ self, voter }) => self && voter)) return false;
  return !members
    .filter(({ self, reachable, leaving }) => !self && reachable && !leaving)
    .some(({ name, voter, pinned }) => (pinned || !voter) && !impairedMembers(health).includes(name));
}

export const hasWarning = ({ warnings }: Health, code: HealthWarning['code']): boolean =>
  warnings.some((warning) => warning.code === code);

/** Whether a recovered shop has replaced this one, and no person has chosen between the two yet. */
export const isSuperseded = (health: Health): boolean =>
  hasWarning(health, 'recoveredElsewhere') || hasWarning(health, 'recoveredTwice');

const haltingWarnings = ({ warnings }: Health) =>
  warnings.filter(
    (warning) =>
      warning.code === 'recoveredElsewhere' ||
      warning.code === 'recoveredTwice' ||
      (warning.code === 'clockImplausible' && warning.leader),
  );

/** What stops automatic dispatch whatever the records say, or null. */
export function dispatchHalt(health: Health | null): 'superseded' | 'clock' | null {
  if (health === null || haltingWarnings(health).length === 0) return null;
  return isSuperseded(health) ? 'superseded' : 'clock';
}

/** Corrects a reading of this workstation's clock, in epoch ms, if that is implausible. */
export const plausibleTime = ({ warnings }: Health, now: number): number =>
  warnings.reduce(
    (time, warning) => time - (warning.code === 'clockImplausible' ? (warning.aheadMs ?? 0) : 0),
    now,
  );

/** Whether the action `confirmClock` would end the warning. */
export const canConfirmClock = (warning: HealthWarning): boolean =>
  warning.code === 'clockImplausible' &&
  warning.aheadMs !== null &&
  warning.leader &&
  (warning.problem === 'beforeRecords' || warning.problem === 'longAfterRecords');

/** Names of members that are reachable but cannot help commit writes. */
export const impairedMembers = ({ warnings }: Health): readonly string[] =>
  warnings.flatMap((warning) => {
    if (warning.code === 'member') return warning.warning.code === 'diskFull' ? warning.name : [];
    return warning.code === 'lostChanges' || warning.code === 'peerDiskStalled' ? warning.names : [];
  });

/** Names of the voters that this workstation cannot reach. */
export function unreachableVoters({ members }: Health): readonly string[] {
  return members.filter((member) => member.voter && isOffline(member)).map((member) => member.name);
}

/** Formats the workstations needed before writes can resume: `Laser-PC`, `two of A, B and C`. */
export function formatAwaited(
  translator: Translator,
  { count, names }: NonNullable<Health['waitingFor']>,
): string {
  if (count >= names.length) return translator.andList(names);
  if (count === 1) return translator.orList(names);
  return translator.t('health.someOf', {
    number: spellNumber(translator, count),
    names: translator.andList(names),
  });
}

function formatDegraded({ t, andList }: Translator, health: Health): string {
  if (health.onlyCopy) return t('health.onlyCopyMessage');
  const unreachable = unreachableVoters(health);
  const voters = health.members.filter(({ voter }) => voter);
  const [only] = voters;
  if (only !== undefined && voters.length === 1 && health.members.length > 1)
    return t('health.soleVoter', { name: only.name });
  const reached = voters.filter(({ reachable }) => reachable).map(({ name }) => name);
  const running = andList(reached.filter((name) => !impairedMembers(health).includes(name)));
  return unreachable.length === 0
    ? t('health.allVotersNeeded', { running })
    : t('health.votersUnreachable', { running, names: andList(unreachable) });
}

/** When states diverge, the one held by the majority wins. */
function formatTieBreakers({ t, andList }: Translator, health: Health): string {
  const unreachable = unreachableVoters(health);
  return unreachable.length === 0
    ? t('health.conflictUndecided')
    : t('health.conflictNeedsVoters', { names: andList(unreachable) });
}

/** Omits staleness, which is shown separately because it grows between updates. */
function formatReadOnly(translator: Translator, health: Health): string {
  const { waitingFor } = health;
  if (hasWarning(health, 'forked')) return translator.t('health.forked');
  if (hasWarning(health, 'diskFull')) return translator.t('health.diskFull');
  if (hasWarning(health, 'diskStalled')) return translator.t('health.diskStalled');
  if (isCatchingUp(health)) return translator.t('health.behind');
  if (health.conflict)
    return translator.t('health.conflict', { advice: formatTieBreakers(translator, health) });
  const update = formatUpdateWait(translator, health);
  if (update !== null) return update.message;
  if (waitingFor !== null && waitingFor.names.length > 0)
    return translator.t('health.waitingFor', { names: formatAwaited(translator, waitingFor) });
  // A majority is reachable, but may be following a leader that this workstation cannot reach.
  if (waitingFor === null && unreachableVoters(health).length > 0)
    return translator.t('health.leaderUnreachable', { names: translator.andList(unreachableVoters(health)) });
  if (waitingFor === null || impairedMembers(health).length === 0) return translator.t('health.reconnecting');
  return translator.t(hasWarning(health, 'lostChanges') ? 'health.tooFewInSync' : 'health.tooFewDisks');
}
