/** Reasons why the voter set changed or cannot change, and their user-facing text. */
import { z } from 'zod';
import type { Translator } from '../i18n/translator.ts';
import { spellNumber } from './spell-number.ts';

const Name = z.string();
const Names = z.array(Name).readonly();

/** Why a voter should be replaced. */
export const Absence = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('silent'), forMs: z.number() }),
  z.object({ kind: z.literal('quitting') }),
  z.object({ kind: z.literal('leaving') }),
]);
export type Absence = Readonly<z.infer<typeof Absence>>;

/** Members are identified by name. */
export const Reason = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('swapped'), out: Name, in: Name, absence: Absence }),
  /** The voter set grew. `all` is the new set. */
  z.object({ kind: z.literal('promoted'), who: Names, all: Names }),
  /** The voter set shrank because a removed voter had no replacement. */
  z.object({ kind: z.literal('reduced'), out: Names, all: Names }),
  /** `who` was preferred to other voters. `all` is the new set. */
  z.object({ kind: z.literal('alwaysOn'), who: Name, all: Names }),
  z.object({ kind: z.literal('betterConnected'), who: Name, all: Names }),
  /** Joiners were added and are receiving the data. */
  z.object({ kind: z.literal('admitted'), who: Names }),
  z.object({ kind: z.literal('removed'), who: Names }),
  /** The remaining kinds describe blocked changes. */
  z.object({ kind: z.literal('soleVoter'), who: Name }),
  z.object({ kind: z.literal('noReplacement'), who: Name, absence: Absence }),
  /** There will be no quorum once this member is gone. */
  z.object({ kind: z.literal('readOnly'), who: Name, needed: z.number(), of: Names }),
  z.object({ kind: z.literal('removalPending'), who: Names, needed: z.number(), of: Names }),
]);
export type Reason = Readonly<z.infer<typeof Reason>>;

/** Returns one sentence without a full stop. */
export function formatReason(translator: Translator, reason: Reason): string {
  const { t, andList } = translator;
  switch (reason.kind) {
    case 'swapped':
      return t('membership.reasons.swapped', {
        in: reason.in,
        out: reason.out,
        reason: formatAbsence(translator, 'absence', reason.absence),
      });
    case 'promoted':
      return t('membership.reasons.promoted', {
        all: andList(reason.all),
        who: andList(reason.who),
        count: reason.who.length,
      });
    case 'reduced':
      return t('membership.reasons.reduced', {
        outcome: t('membership.reasons.voters', { all: andList(reason.all), count: reason.all.length }),
        out: andList(reason.out),
        count: reason.out.length,
      });
    case 'alwaysOn':
    case 'betterConnected':
      return t(`membership.reasons.${reason.kind}`, {
        outcome: t('membership.reasons.voters', { all: andList(reason.all), count: reason.all.length }),
        who: reason.who,
      });
    case 'admitted':
    case 'removed':
      return t(`membership.reasons.${reason.kind}`, { who: andList(reason.who), count: reason.who.length });
    case 'soleVoter':
      return t('membership.reasons.soleVoter', { who: reason.who });
    case 'noReplacement':
      return t('membership.reasons.noReplacement', {
        who: reason.who,
        reason: formatAbsence(translator, 'ongoingAbsence', reason.absence),
      });
    case 'readOnly':
      return t('membership.reasons.readOnly', {
        who: reason.who,
        on: formatQuorum(translator, reason.needed, reason.of),
      });
    case 'removalPending':
      return t('membership.reasons.removalPending', {
        who: andList(reason.who),
        on: formatQuorum(translator, reason.needed, reason.of),
        count: reason.who.length,
      });
  }
}

/** @param variant `absence` follows a colon; `ongoingAbsence` describes a member that remains a voter */
function formatAbsence(
  translator: Translator,
  variant: 'absence' | 'ongoingAbsence',
  absence: Absence,
): string {
  if (absence.kind === 'silent')
    return translator.t(`membership.reasons.${variant}.silent`, {
      time: formatDuration(translator, absence.forMs),
    });
  return translator.t(`membership.reasons.${variant}.${absence.kind}`);
}

/**
 * Rounds down to the largest unit: 70 s is 1 min. `Translator.span` does not suit: it is nominative (German
 * needs "seit drei Tagen") and shows minutes with hours, so the reason would change every minute.
 */
function formatDuration({ t }: Translator, ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  if (seconds < 60) return t('membership.reasons.time.seconds', { number: seconds });
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return t('membership.reasons.time.minutes', { number: minutes });
  const hours = Math.floor(minutes / 60);
  return hours < 48
    ? t('membership.reasons.time.hours', { number: hours })
    : t('membership.reasons.time.days', { number: Math.floor(hours / 24) });
}

/** Returns "A and B are on" if all are needed, otherwise "two of A, B, C are on". */
function formatQuorum(translator: Translator, needed: number, names: readonly string[]): string {
  const { t, andList } = translator;
  if (needed >= names.length)
    return t('membership.reasons.allOnline', { names: andList(names), count: names.length });
  return t('membership.reasons.someOnline', {
    number: spellNumber(translator, needed),
    names: names.join(', '),
    count: needed,
  });
}
