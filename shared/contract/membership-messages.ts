/**
 * Messages about membership. Each is a code with parameters, so that the UI can translate it. REST and the
 * CLI use the English `MembershipMessage.message`.
 */
import { z } from 'zod';
import { en } from '../i18n/en/index.ts';
import { ENGLISH, type Translator } from '../i18n/translator.ts';
import { placeholderNames, MessageCode } from './message-code.ts';
import { Reason, formatReason } from './membership-reasons.ts';
import { formatNetworkAdvice } from './network.ts';
import { KnownErrorDetail, type ErrorDetail, formatErrorDetail } from './system-errors.ts';

type Catalogue = typeof en.membership;
type NoParams = Readonly<Record<string, never>>;
type NameParams = Readonly<{ name: string }>;
type IdParams = Readonly<{ id: string }>;
type LimitParams = Readonly<{ max: number }>;

/** Why a join was refused. `waitMs` is how long to wait before retrying. */
export type JoinRefusalCode = keyof Catalogue['joining'];
export type JoinRefusal = Readonly<{ code: JoinRefusalCode; waitMs?: number | undefined }>;

/** Why joining through an address failed. */
export type ConnectFailureCode = keyof Catalogue['connectFailures'];

/** Messages whose parameters are interpolated directly. */
type SimpleMessages = Readonly<{
  /* Failed requests. */
  noRequest: NoParams;
  inShop: NoParams;
  cannotRemoveSelf: NoParams;
  noPeerOnline: NoParams;
  notResponding: NameParams & Readonly<{ address: string }>;
  hasPreviousData: NoParams;
  shopNotFound: NoParams;
  noShop: NoParams;
  workstationOnly: NoParams;
  unavailable: NoParams;
  internal: NoParams;
  outcomeUnknown: NoParams;
  removedId: IdParams;
  idTaken: IdParams;
  keyTaken: NameParams;
  notAMember: IdParams;
  unknownWarning: NoParams;
  nameTaken: NameParams;
  renamedSince: NameParams;
  notUndoable: NoParams;
  lastMember: NoParams;
  shopFull: LimitParams;
  tooManyInvitations: LimitParams;
  unknownInvitation: NoParams;
  invitationExpired: NoParams;
  invitationUsedUp: NoParams;
  staleAuthority: NoParams;
  /* Recovery. */
  majorityReachable: NoParams;
  otherVersion: NoParams;
  stillLooking: NoParams;
  recovering: NoParams;
  noRecords: NoParams;
  notRecovered: NoParams;
  needsMajority: NoParams;
  /* Invalid invitation text. */
  invitationIncomplete: NoParams;
  invitationMistyped: NoParams;
  invitationTooNew: NoParams;
  notAnInvitation: NoParams;
  /* Join progress. */
  contacting: Readonly<{ addresses: string }>;
  shopNoLongerVisible: NoParams;
}>;

/** Messages that nest other messages. `shop` is null if its name is unknown. */
type CompositeMessages = Readonly<{
  joinRefused: Readonly<{ refusal: JoinRefusal }>;
  connectFailed: Readonly<{ address: string; reason: ConnectFailureCode }>;
  waitingForResponse: Readonly<{ shop: string | null }>;
  waitingToJoin: Readonly<{ shop: string | null; reason: MembershipDetail }>;
  /** A local system error. */
  error: Readonly<{ error: ErrorDetail }>;
  ended: Readonly<{ reason: keyof Catalogue['ended'] }>;
  voterChange: Readonly<{ reason: Reason }>;
}>;

export type MembershipDetailParams = SimpleMessages & CompositeMessages;
export type MembershipDetailCode = keyof MembershipDetailParams;
export type MembershipDetail = {
  [C in MembershipDetailCode]: Readonly<{ code: C; params: MembershipDetailParams[C] }>;
}[MembershipDetailCode];

/**
 * An English sentence with its translatable code. The sentence is the fallback if `reason` is missing or comes
 * from a newer version.
 */
export type MembershipMessage = Readonly<{ message: string; reason?: MessageCode | undefined }>;

/** A message created by this process, so its code is known. */
export type LocalMembershipMessage = Readonly<{ message: string; reason: MembershipDetail }>;

type Formatter<C extends keyof CompositeMessages> = (
  translator: Translator,
  params: CompositeMessages[C],
) => string;

const FORMATTERS: { readonly [C in keyof CompositeMessages]: Formatter<C> } = {
  joinRefused: (translator, { refusal: { code, waitMs } }) =>
    translator.t(`membership.joining.${code}`, { wait: formatWait(translator, waitMs ?? 60_000) }),
  connectFailed(translator, { address, reason }) {
    const { t } = translator;
    const message = t('membership.connectFailed', {
      address,
      reason: t(`membership.connectFailures.${reason}`),
    });
    return reason === 'otherService' ? message : withAdvice(translator, message);
  },
  waitingForResponse: (translator, { shop }) =>
    withAdvice(
      translator,
      translator.t('membership.waitingForResponse', { shop: formatShopName(translator, shop) }),
    ),
  waitingToJoin: (translator, { shop, reason }) =>
    translator.t('membership.waitingToJoin', {
      shop: formatShopName(translator, shop),
      reason: formatDetail(translator, reason),
    }),
  error: (translator, { error }) => formatErrorDetail(translator, error),
  ended: ({ t }, { reason }) => t(`membership.ended.${reason}`),
  voterChange: (translator, { reason }) => formatReason(translator, reason),
};

const withAdvice = (translator: Translator, message: string) =>
  `${message} ${formatNetworkAdvice(translator, null)}`;

const isComposite = (code: MembershipDetailCode): code is keyof CompositeMessages =>
  Object.hasOwn(FORMATTERS, code);

function formatDetail(translator: Translator, { code, params }: MembershipDetail): string {
  // Each code is paired with its parameters, but TypeScript cannot correlate them across a union.
  if (isComposite(code))
    return (FORMATTERS[code] as (translator: Translator, params: MembershipDetail['params']) => string)(
      translator,
      params,
    );
  const translate = translator.t as (key: string, params: MembershipDetail['params']) => string;
  return translate(`membership.${code satisfies keyof SimpleMessages}`, params);
}

const keysOf = <T extends object>(texts: T) => z.enum(Object.keys(texts) as (keyof T & string)[]);
const PlaceholderValue = z.union([z.string(), z.number()]);
const Shop = z.string().nullable();
const Refusal = z.object({ code: keysOf(en.membership.joining), waitMs: z.number().optional() });

/** Validates the parameters of composite messages recursively. */
const PARAM_SCHEMAS: { readonly [C in keyof CompositeMessages]: z.ZodType<CompositeMessages[C]> } = {
  joinRefused: z.object({ refusal: Refusal }),
  connectFailed: z.object({ address: z.string(), reason: keysOf(en.membership.connectFailures) }),
  waitingForResponse: z.object({ shop: Shop }),
  waitingToJoin: z.object({ shop: Shop, reason: z.custom<MembershipDetail>((reason) => isKnown(reason)) }),
  error: z.object({ error: KnownErrorDetail }),
  ended: z.object({ reason: keysOf(en.membership.ended) }),
  voterChange: z.object({ reason: Reason }),
};

/**
 * Whether this version can format the code and all its parameters. The sender may run a different version.
 */
function isKnown(reason: unknown): reason is MembershipDetail {
  const coded = MessageCode.safeParse(reason);
  if (!coded.success) return false;
  const { code, params } = coded.data;
  if (Object.hasOwn(PARAM_SCHEMAS, code))
    return PARAM_SCHEMAS[code as keyof CompositeMessages].safeParse(params).success;
  if (!Object.hasOwn(en.membership, code)) return false;
  const text: unknown = en.membership[code as keyof Catalogue];
  return (
    typeof text === 'string' &&
    placeholderNames(text).every((name) => PlaceholderValue.safeParse(params[name]).success)
  );
}

/** Translates a message, falling back to its English sentence. */
export function formatMembershipMessage(
  translator: Translator,
  { message, reason }: MembershipMessage,
): string {
  return isKnown(reason) ? formatDetail(translator, reason) : message;
}

/** Pairs a code with its English sentence. */
export function toMembershipMessage(reason: MembershipDetail): LocalMembershipMessage {
  return { message: formatDetail(ENGLISH, reason), reason };
}

/** Builds a message from a code and its parameters. */
export function membershipMessage<C extends MembershipDetailCode>(
  ...[code, params]: MembershipDetailParams[C] extends NoParams
    ? [code: C]
    : [code: C, params: MembershipDetailParams[C]]
): LocalMembershipMessage {
  return toMembershipMessage({ code, params: params ?? {} } as MembershipDetail);
}

function formatShopName({ t }: Translator, shop: string | null): string {
  return shop === null ? t('membership.unnamedShop') : t('membership.namedShop', { shop });
}

function formatWait({ t }: Translator, ms: number): string {
  const seconds = Math.max(1, Math.ceil(ms / 1_000));
  return seconds < 120
    ? t('membership.wait.seconds', { count: seconds })
    : t('membership.wait.minutes', { count: Math.ceil(seconds / 60) });
}
