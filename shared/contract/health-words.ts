/** Formats shop health for every screen and the tray, without Raft jargon. */
import type { Words } from '../words/words.ts';
import type { Finding, Health } from './health.ts';
import { numberWord } from './number-word.ts';
import { saidWords } from './troubles.ts';

export type Tone = 'good' | 'warn' | 'bad' | 'idle';

export type HealthWords = Readonly<{
  tone: Tone;
  /** Two or three words for the header. */
  short: string;
  /** How many workstations may fail, or which ones the shop is waiting for. */
  sentence: string;
  /** Whether to show it on every screen. */
  urgent: boolean;
}>;

export function shopWords(words: Words, health: Health): HealthWords {
  const { t } = words;
  switch (health.mode) {
    case 'well':
      return {
        tone: 'good',
        short: t('health.well'),
        sentence: t('health.mayFail', { count: health.mayFail, number: numberWord(words, health.mayFail) }),
        urgent: false,
      };
    case 'degraded':
      return {
        tone: 'warn',
        short: t('health.degraded'),
        sentence: nothingToSpare(words, health),
        urgent: false,
      };
    case 'alone':
      return { tone: 'good', short: t('health.alone'), sentence: t('health.aloneSentence'), urgent: false };
    case 'readingOnly':
      return {
        tone: 'bad',
        short: t('health.readingOnly'),
        sentence: readingOnly(words, health),
        urgent: true,
      };
    case 'starting':
      return {
        tone: 'idle',
        short: t('health.starting'),
        sentence: t('health.startingSentence'),
        urgent: false,
      };
    case 'noShop':
      return { tone: 'idle', short: t('health.noShop'), sentence: t('health.noShopSentence'), urgent: true };
  }
}

export type FindingWords = Readonly<{
  sentence: string;
  /** What the user can do about it. */
  help: string;
}>;

/** Formats a health warning about this workstation. */
export function findingWords(words: Words, finding: Finding): FindingWords {
  const { t, all, span, megabytes } = words;
  const { code } = finding;
  const help = t(`health.findings.${code}Help`);
  switch (code) {
    case 'records':
      return {
        sentence: t('health.findings.records', {
          what: saidWords(words, { message: finding.what, why: finding.trouble }),
        }),
        help,
      };
    case 'restOff':
    case 'lanOff':
      return {
        sentence: t(`health.findings.${code}`, {
          why: saidWords(words, { message: finding.why, why: finding.trouble }),
        }),
        help,
      };
    case 'unreachable':
      return { sentence: t('health.findings.unreachable', { port: String(finding.port) }), help };
    case 'clock':
      return { sentence: t('health.findings.clock', { name: finding.name, span: span(finding.ms) }), help };
    case 'older':
    case 'ownOlder':
    case 'lostChanges':
    case 'disksHang':
      return { sentence: t(`health.findings.${code}`, { names: all(finding.names) }), help };
    case 'diskLow':
      return { sentence: t('health.findings.diskLow', { free: megabytes(finding.freeBytes) }), help };
    case 'diskHangs':
    case 'behind':
    case 'folderGone':
    case 'forked':
      return { sentence: t(`health.findings.${code}`), help };
  }
}

/**
 * Names the workstations that must come back online to restore the shop. Returns null if that would not help.
 */
export function whoHelps(words: Words, health: Health): string | null {
  const { mode, waitingFor } = health;
  if (mode === 'readingOnly' && waitingFor !== null && waitingFor.names.length > 0)
    return awaited(words, waitingFor);
  const silent = missing(health);
  const helps = mode === 'degraded' || health.contradicted;
  return helps && silent.length > 0 ? words.all(silent) : null;
}

export const hasFinding = ({ findings }: Health, code: Finding['code']): boolean =>
  findings.some((finding) => finding.code === code);

/** Names of members that are reachable but cannot help commit writes. */
export const unhelpful = ({ findings }: Health): readonly string[] =>
  findings.flatMap((one) => (one.code === 'lostChanges' || one.code === 'disksHang' ? one.names : []));

/** Names of the voters that this workstation cannot reach. */
export function missing({ members }: Health): readonly string[] {
  return members.filter((member) => member.voter && !member.reachable).map((member) => member.name);
}

/** Formats the workstations needed before writes can resume: `Laser-PC`, `two of A, B and C`. */
export function awaited(words: Words, { count, names }: NonNullable<Health['waitingFor']>): string {
  if (count >= names.length) return words.all(names);
  if (count === 1) return words.either(names);
  return words.t('health.someOf', { number: numberWord(words, count), names: words.all(names) });
}

function nothingToSpare({ t, all }: Words, health: Health): string {
  const silent = missing(health);
  const voters = health.members.filter(({ voter }) => voter);
  const [only] = voters;
  if (only !== undefined && voters.length === 1 && health.members.length > 1)
    return t('health.changesNeed', { name: only.name });
  const reached = voters.filter(({ reachable }) => reachable).map(({ name }) => name);
  const running = all(reached.filter((name) => !unhelpful(health).includes(name)));
  return silent.length === 0
    ? t('health.everyOne', { running })
    : t('health.untilBack', { running, names: all(silent) });
}

/** When states diverge, the one held by the majority wins. */
function whoDecides({ t, all }: Words, health: Health): string {
  const silent = missing(health);
  return silent.length === 0 ? t('health.nobodyTells') : t('health.switchOnToTell', { names: all(silent) });
}

/** Omits staleness, which is shown separately because it grows between updates. */
function readingOnly(words: Words, health: Health): string {
  const { waitingFor } = health;
  if (hasFinding(health, 'forked')) return words.t('health.forked');
  if (hasFinding(health, 'diskHangs')) return words.t('health.diskHangs');
  if (hasFinding(health, 'behind')) return words.t('health.behind');
  if (health.contradicted) return words.t('health.contradicted', { decides: whoDecides(words, health) });
  if (waitingFor !== null && waitingFor.names.length > 0)
    return words.t('health.waitingFor', { names: awaited(words, waitingFor) });
  // A majority is reachable, but may be following a leader that this workstation cannot reach.
  if (waitingFor === null && missing(health).length > 0)
    return words.t('health.outOfReach', { names: words.all(missing(health)) });
  if (waitingFor === null || unhelpful(health).length === 0) return words.t('health.finding');
  return words.t(hasFinding(health, 'lostChanges') ? 'health.tooFew' : 'health.tooFewDisks');
}
