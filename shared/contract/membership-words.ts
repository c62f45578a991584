/**
 * Messages about membership. Each is a code with parameters, so that the UI can translate it. REST and the
 * CLI use the English `MembershipMessage.sentence`.
 */
import { z } from 'zod';
import { en } from '../words/en/index.ts';
import { ENGLISH } from '../words/words.ts';
import type { Words } from '../words/words.ts';
import { blanksOf, Coded } from './coded.ts';
import { Reason, reasonWords } from './membership-reasons.ts';
import { KnownTrouble, type Trouble, troubleWords } from './troubles.ts';

type Catalogue = typeof en.membership;
type None = Readonly<Record<string, never>>;
type Named = Readonly<{ name: string }>;
type OfId = Readonly<{ id: string }>;
type AtMost = Readonly<{ max: number }>;

/** Why a join was refused. `waitMs` is how long to wait before retrying. */
export type JoinRefusalCode = keyof Catalogue['joining'];
export type JoinRefusal = Readonly<{ code: JoinRefusalCode; waitMs?: number | undefined }>;

/** Why joining through an address failed. */
export type NobodyWhy = keyof Catalogue['nobodyWhy'];

/** Messages whose parameters are interpolated directly. */
type Plain = Readonly<{
  /* Failed requests. */
  noRequest: None;
  inShop: None;
  itself: None;
  nobodyOn: None;
  notThere: Named & Readonly<{ address: string }>;
  former: None;
  notSeen: None;
  noShop: None;
  fromDevice: None;
  notDone: None;
  internal: None;
  perhapsDone: None;
  removedId: OfId;
  idTaken: OfId;
  keyTaken: Named;
  notAMember: OfId;
  copy: Named;
  nameTaken: Named;
  renamedSince: Named;
  notUndoable: None;
  lastMember: None;
  shopFull: AtMost;
  tooManyInvitations: AtMost;
  unknownInvitation: None;
  invitationExpired: None;
  invitationUsedUp: None;
  staleAuthority: None;
  /* Invalid invitation text. */
  cut: None;
  mistyped: None;
  newer: None;
  notAnInvitation: None;
  /* Join progress. */
  asking: Readonly<{ addresses: string }>;
  outOfSight: None;
}>;

/** Messages that nest other messages. `shop` is null if its name is unknown. */
type Made = Readonly<{
  notLetIn: Readonly<{ refusal: JoinRefusal }>;
  nobody: Readonly<{ address: string; why: NobodyWhy }>;
  answers: Readonly<{ shop: string | null }>;
  gettingIn: Readonly<{ shop: string | null; why: MembershipWhy }>;
  /** A local system error. */
  trouble: Readonly<{ trouble: Trouble }>;
  ended: Readonly<{ why: keyof Catalogue['ended'] }>;
  reason: Readonly<{ reason: Reason }>;
}>;

export type MembershipWhys = Plain & Made;
export type MembershipWhyCode = keyof MembershipWhys;
export type MembershipWhy = {
  [C in MembershipWhyCode]: Readonly<{ code: C; params: MembershipWhys[C] }>;
}[MembershipWhyCode];

/**
 * An English sentence with its translatable code. The sentence is the fallback if `why` is missing or comes
 * from a newer version.
 */
export type MembershipSaid = Readonly<{ sentence: string; why?: Coded | undefined }>;

/** A message created by this process, so its code is known. */
export type MembershipSaidHere = Readonly<{ sentence: string; why: MembershipWhy }>;

type Say<C extends keyof Made> = (words: Words, params: Made[C]) => string;

const MADE: { readonly [C in keyof Made]: Say<C> } = {
  notLetIn: (words, { refusal: { code, waitMs } }) =>
    words.t(`membership.joining.${code}`, { wait: waitWords(words, waitMs ?? 60_000) }),
  nobody: ({ t }, { address, why }) =>
    t('membership.nobody', { address, why: t(`membership.nobodyWhy.${why}`) }),
  answers: (words, { shop }) => words.t('membership.answers', { shop: shopNameWords(words, shop) }),
  gettingIn: (words, { shop, why }) =>
    words.t('membership.gettingIn', { shop: shopNameWords(words, shop), why: whyWords(words, why) }),
  trouble: (words, { trouble }) => troubleWords(words, trouble),
  ended: ({ t }, { why }) => t(`membership.ended.${why}`),
  reason: (words, { reason }) => reasonWords(words, reason),
};

const isMade = (code: MembershipWhyCode): code is keyof Made => Object.hasOwn(MADE, code);

function whyWords(words: Words, { code, params }: MembershipWhy): string {
  // Each code is paired with its parameters, but TypeScript cannot correlate them across a union.
  if (isMade(code))
    return (MADE[code] as (words: Words, params: MembershipWhy['params']) => string)(words, params);
  const say = words.t as (key: string, params: MembershipWhy['params']) => string;
  return say(`membership.${code satisfies keyof Plain}`, params);
}

const keysOf = <T extends object>(texts: T) => z.enum(Object.keys(texts) as (keyof T & string)[]);
const Fill = z.union([z.string(), z.number()]);
const Shop = z.string().nullable();
const Refusal = z.object({ code: keysOf(en.membership.joining), waitMs: z.number().optional() });

/** Validates the parameters of composite messages recursively. */
const COMPLETE: { readonly [C in keyof Made]: z.ZodType<Made[C]> } = {
  notLetIn: z.object({ refusal: Refusal }),
  nobody: z.object({ address: z.string(), why: keysOf(en.membership.nobodyWhy) }),
  answers: z.object({ shop: Shop }),
  gettingIn: z.object({ shop: Shop, why: z.custom<MembershipWhy>((why) => isKnown(why)) }),
  trouble: z.object({ trouble: KnownTrouble }),
  ended: z.object({ why: keysOf(en.membership.ended) }),
  reason: z.object({ reason: Reason }),
};

/**
 * Whether this version can format the code and all its parameters. The sender may run a different version.
 */
function isKnown(why: unknown): why is MembershipWhy {
  const coded = Coded.safeParse(why);
  if (!coded.success) return false;
  const { code, params } = coded.data;
  if (Object.hasOwn(COMPLETE, code)) return COMPLETE[code as keyof Made].safeParse(params).success;
  if (!Object.hasOwn(en.membership, code)) return false;
  const text: unknown = en.membership[code as keyof Catalogue];
  return typeof text === 'string' && blanksOf(text).every((name) => Fill.safeParse(params[name]).success);
}

/** Translates a message, falling back to its English sentence. */
export function membershipWords(words: Words, { sentence, why }: MembershipSaid): string {
  return isKnown(why) ? whyWords(words, why) : sentence;
}

/** Pairs a code with its English sentence. */
export function saidOf(why: MembershipWhy): MembershipSaidHere {
  return { sentence: whyWords(ENGLISH, why), why };
}

/** Builds a message from a code and its parameters. */
export function memberSaid<C extends MembershipWhyCode>(
  ...[code, params]: MembershipWhys[C] extends None ? [code: C] : [code: C, params: MembershipWhys[C]]
): MembershipSaidHere {
  return saidOf({ code, params: params ?? {} } as MembershipWhy);
}

function shopNameWords({ t }: Words, shop: string | null): string {
  return shop === null ? t('membership.theShop') : t('membership.namedShop', { shop });
}

function waitWords({ t }: Words, ms: number): string {
  const seconds = Math.max(1, Math.ceil(ms / 1_000));
  return seconds < 120
    ? t('membership.wait.seconds', { count: seconds })
    : t('membership.wait.minutes', { count: Math.ceil(seconds / 60) });
}
