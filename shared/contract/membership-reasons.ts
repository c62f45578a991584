/** Reasons why the voter set changed or cannot change, and their user-facing text. */
import { z } from 'zod';
import type { Words } from '../words/words.ts';
import { numberWord } from './number-word.ts';

const Name = z.string();
const Names = z.array(Name).readonly();

/** Why a voter should be replaced. */
export const Why = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('silent'), forMs: z.number() }),
  z.object({ kind: z.literal('quitting') }),
  z.object({ kind: z.literal('leaving') }),
]);
export type Why = Readonly<z.infer<typeof Why>>;

/** Members are identified by name. */
export const Reason = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('swapped'), out: Name, in: Name, why: Why }),
  /** The voter set grew. `all` is the new set. */
  z.object({ kind: z.literal('promoted'), who: Names, all: Names }),
  /** The voter set shrank because a removed voter had no replacement. */
  z.object({ kind: z.literal('lowered'), out: Names, all: Names }),
  /** Joiners were added and are receiving the data. */
  z.object({ kind: z.literal('admitted'), who: Names }),
  z.object({ kind: z.literal('dismissed'), who: Names }),
  /** The remaining kinds describe blocked changes. */
  z.object({ kind: z.literal('alone'), who: Name }),
  z.object({ kind: z.literal('noSubstitute'), who: Name, why: Why }),
  /** There will be no quorum once this member is gone. */
  z.object({ kind: z.literal('readingOnly'), who: Name, needed: z.number(), of: Names }),
  z.object({ kind: z.literal('removalWaits'), who: Names, needed: z.number(), of: Names }),
  /** Members that block a rules upgrade because their version is too old or unknown. */
  z.object({ kind: z.literal('upgrade'), who: Names }),
]);
export type Reason = Readonly<z.infer<typeof Reason>>;

/** Returns one sentence without a full stop. */
export function reasonWords(words: Words, reason: Reason): string {
  const { t, all } = words;
  switch (reason.kind) {
    case 'swapped':
      return t('membership.reasons.swapped', {
        in: reason.in,
        out: reason.out,
        why: absenceWords(words, 'why', reason.why),
      });
    case 'promoted':
      return t('membership.reasons.promoted', {
        all: all(reason.all),
        who: all(reason.who),
        count: reason.who.length,
      });
    case 'lowered':
      return t('membership.reasons.lowered', {
        decide: t('membership.reasons.decide', { all: all(reason.all), count: reason.all.length }),
        out: all(reason.out),
        count: reason.out.length,
      });
    case 'admitted':
    case 'dismissed':
      return t(`membership.reasons.${reason.kind}`, { who: all(reason.who), count: reason.who.length });
    case 'alone':
      return t('membership.reasons.alone', { who: reason.who });
    case 'noSubstitute':
      return t('membership.reasons.noSubstitute', {
        who: reason.who,
        why: absenceWords(words, 'still', reason.why),
      });
    case 'readingOnly':
      return t('membership.reasons.readingOnly', {
        who: reason.who,
        on: someOn(words, reason.needed, reason.of),
      });
    case 'removalWaits':
      return t('membership.reasons.removalWaits', {
        who: all(reason.who),
        on: someOn(words, reason.needed, reason.of),
        count: reason.who.length,
      });
    case 'upgrade':
      return t('membership.reasons.upgrade', { who: all(reason.who) });
  }
}

/** @param variant `why` follows a colon; `still` describes a member that remains a voter */
function absenceWords(words: Words, as: 'why' | 'still', why: Why): string {
  if (why.kind === 'silent')
    return words.t(`membership.reasons.${as}.silent`, { time: duration(words, why.forMs) });
  return words.t(`membership.reasons.${as}.${why.kind}`);
}

/**
 * Rounds down to the largest unit: 70 s is 1 min. `Translator.span` does not suit: it is nominative (German
 * needs "seit drei Tagen") and shows minutes with hours, so the reason would change every minute.
 */
function duration({ t }: Words, ms: number): string {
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
function someOn(words: Words, needed: number, names: readonly string[]): string {
  const { t, all } = words;
  if (needed >= names.length) return t('membership.reasons.on', { names: all(names), count: names.length });
  return t('membership.reasons.someOn', {
    number: numberWord(words, needed),
    names: names.join(', '),
    count: needed,
  });
}
