/**
 * The joiner's side of the join protocol, as a pure state machine like `host.ts`. It proves its secret only
 * to the shop that issued the invitation, and accepts a grant only after authenticating the member, by
 * fingerprint or by the user's comparison of the digits.
 */
import { FORMAT } from '#shared/contract/format.ts';
import type { Address } from '../../transport/types.ts';
import { verifyAuthorityProof } from './authority-proof.ts';
import { createCommitment, deriveDigits, verifyOpening } from './digits.ts';
import { isValidGrant } from './grant-check.ts';
import {
  ADMIT_TIMEOUT_MS,
  COMPARE_TIMEOUT_MS,
  type Frame,
  type Grant,
  assembleGrant,
  type GrantPart,
  PROTOCOL,
  STEP_TIMEOUT_MS,
  type Terms,
} from './protocol.ts';
import type { Rejection, RejectionReason } from './rejection.ts';
import { createProof } from './secrets.ts';
import { type Binding, encodeTranscript } from './transcript.ts';

/** How the joiner asks to be admitted. */
export type JoinCredential =
  /** `clusterId`: the selected shop, or null to accept any shop at the address. */
  | Readonly<{ way: 'digits'; clusterId: string | null }>
  /** An invitation or a key file; only a key file has the shop's ID. `authority`: see `trust-anchor.ts`. */
  | Readonly<{ way: 'secret'; clusterId: string | null; authority: string; id: string; secret: Uint8Array }>;

export type JoinerContext = Readonly<{
  node: string;
  /** Trimmed, at most 80 characters. */
  name: string;
  addresses: readonly Address[];
  /** Fingerprints of the keys at both ends of this connection. */
  keys: Readonly<{ joiner: string; member: string }>;
  credential: JoinCredential;
  /** 256 random bits each, base64url, generated for this connection. */
  nonce: string;
  opening: string;
}>;

export type JoinerInput =
  | Readonly<{ type: 'start' }>
  | Readonly<{ type: 'frame'; frame: Frame }>
  | Readonly<{ type: 'unreadable'; code: RejectionReason }>
  /** User input: the digits match, or the user cancels, as when they differ. */
  | Readonly<{ type: 'confirm' }>
  | Readonly<{ type: 'cancel' }>
  /** Result of persisting the grant. */
  | Readonly<{ type: 'saved' }>
  | Readonly<{ type: 'notSaved' }>
  | Readonly<{ type: 'timeout' }>
  | Readonly<{ type: 'closed' }>;

export type JoinerEffect =
  Readonly<{ type: 'send'; frame: Frame }> | Readonly<{ type: 'save'; grant: Grant; terms: Terms }>;

export type JoinerOutcome =
  Readonly<{ ok: true; grant: Grant; terms: Terms }> | Readonly<{ ok: false; refusal: Rejection }>;

type Negotiated = Readonly<{ terms: Terms; binding: Binding }>;

export type JoinerState =
  | Readonly<{ at: 'start' }>
  | Readonly<{ at: 'greeted' }>
  | (Readonly<{ at: 'committed' }> & Negotiated)
  | (Readonly<{ at: 'opened'; commitment: string }> & Negotiated)
  | Readonly<{ at: 'comparing'; terms: Terms; digits: string }>
  /** The joiner has done its part and is waiting for the grant. */
  | Readonly<{ at: 'waiting'; terms: Terms; digits: string | null }>
  | Readonly<{ at: 'receiving'; terms: Terms; parts: readonly Uint8Array[]; of: number }>
  | Readonly<{ at: 'saving'; terms: Terms; grant: Grant }>
  | Readonly<{ at: 'ended'; outcome: JoinerOutcome }>;

export type JoinerStep = Readonly<{ state: JoinerState; effects: readonly JoinerEffect[] }>;

export const JOINER_START: JoinerState = { at: 'start' };

/** Returns the state's timeout in ms from entering it, or null while saving and after the end. */
export function joinerTimeout(state: JoinerState): number | null {
  switch (state.at) {
    case 'saving':
    case 'ended':
      return null;
    // Longer than the member's timeout, so that the member reports it.
    case 'comparing':
      return COMPARE_TIMEOUT_MS + STEP_TIMEOUT_MS;
    case 'waiting':
      return (state.digits === null ? 0 : COMPARE_TIMEOUT_MS) + ADMIT_TIMEOUT_MS + STEP_TIMEOUT_MS;
    default:
      return STEP_TIMEOUT_MS;
  }
}

export function stepJoiner(context: JoinerContext, state: JoinerState, input: JoinerInput): JoinerStep {
  if (state.at === 'ended') return { state, effects: [] };
  if (state.at === 'saving') return whileSaving(state, input);
  switch (input.type) {
    case 'start':
      return state.at === 'start' ? sendHello(context) : { state, effects: [] };
    case 'frame':
      return onFrame(context, state, input.frame);
    case 'unreadable':
      return abort({ code: input.code });
    case 'confirm':
      return state.at === 'comparing' ? confirm(state) : { state, effects: [] };
    case 'cancel':
      return abort({ code: 'cancelled' });
    case 'timeout':
      return abort({ code: 'timedOut' });
    case 'closed':
      return end({ code: 'connectionLost' });
    case 'saved':
    case 'notSaved':
      return { state, effects: [] };
  }
}

/** The node is already a member, whatever happens to the connection. Only the result of saving matters. */
function whileSaving(state: Extract<JoinerState, { at: 'saving' }>, input: JoinerInput): JoinerStep {
  if (input.type === 'notSaved') return abort({ code: 'notSaved' });
  if (input.type !== 'saved') return { state, effects: [] };
  const { grant, terms } = state;
  return {
    state: { at: 'ended', outcome: { ok: true, grant, terms } },
    effects: [{ type: 'send', frame: { type: 'acknowledgement' } }],
  };
}

function sendHello({ node, name, addresses, nonce }: JoinerContext): JoinerStep {
  const hello = {
    type: 'hello',
    protocol: PROTOCOL,
    version: FORMAT,
    node,
    name,
    addresses,
    nonce,
  } as const;
  return { state: { at: 'greeted' }, effects: [{ type: 'send', frame: hello }] };
}

function onFrame(context: JoinerContext, state: JoinerState, frame: Frame): JoinerStep {
  if (frame.type === 'refusal') return end({ code: frame.code, waitMs: frame.waitMs });
  if (state.at === 'greeted' && frame.type === 'terms') return onTerms(context, frame);
  if (state.at === 'committed' && frame.type === 'commitment') {
    const { terms, binding } = state;
    return {
      state: { at: 'opened', terms, binding, commitment: frame.hash },
      effects: [{ type: 'send', frame: { type: 'opening', nonce: context.opening } }],
    };
  }
  if (state.at === 'opened' && frame.type === 'opening') return onOpening(context, state, frame.nonce);
  if (state.at === 'waiting' && frame.type === 'grant')
    return onPart(context, { at: 'receiving', terms: state.terms, parts: [], of: frame.of }, frame);
  if (state.at === 'receiving' && frame.type === 'grant') return onPart(context, state, frame);
  return abort({ code: 'malformed' });
}

function onTerms(context: JoinerContext, terms: Terms): JoinerStep {
  const { credential, node, name, keys } = context;
  if (credential.clusterId !== null && credential.clusterId !== terms.clusterId)
    return abort({ code: 'otherShop' });
  const binding: Binding = {
    clusterId: terms.clusterId,
    joiner: { node, name, key: keys.joiner },
    memberKey: keys.member,
    joinerNonce: context.nonce,
    memberNonce: terms.nonce,
  };
  const { authorities, proof } = terms;
  const signed = encodeTranscript(binding, { purpose: 'authority' });
  const anchor = credential.way === 'secret' ? credential.authority : null;
  const verdict = verifyAuthorityProof({ authorities, transcript: signed, proof }, anchor);
  if (verdict !== 'ok') return abort({ code: verdict });

  if (credential.way === 'digits') {
    const hash = createCommitment(context.opening, 'joiner', binding);
    const frame = { type: 'commitment', hash } as const;
    return { state: { at: 'committed', terms, binding }, effects: [{ type: 'send', frame }] };
  }
  const { id, secret } = credential;
  const transcript = encodeTranscript(binding, { purpose: 'invitation', invitation: id });
  const frame = { type: 'proof', invitation: id, proof: createProof(secret, transcript) } as const;
  return { state: { at: 'waiting', terms, digits: null }, effects: [{ type: 'send', frame }] };
}

function onOpening(
  { opening }: JoinerContext,
  { terms, binding, commitment }: Extract<JoinerState, { at: 'opened' }>,
  memberOpening: string,
): JoinerStep {
  if (!verifyOpening(memberOpening, commitment, 'member', binding)) return abort({ code: 'interference' });
  return {
    state: { at: 'comparing', terms, digits: deriveDigits(opening, memberOpening, binding) },
    effects: [],
  };
}

function confirm({ terms, digits }: Extract<JoinerState, { at: 'comparing' }>): JoinerStep {
  return {
    state: { at: 'waiting', terms, digits },
    effects: [{ type: 'send', frame: { type: 'confirmation' } }],
  };
}

function onPart(
  { node, keys }: JoinerContext,
  state: Extract<JoinerState, { at: 'receiving' }>,
  { part, of, bytes }: GrantPart,
): JoinerStep {
  const { terms } = state;
  if (of !== state.of || part !== state.parts.length) return abort({ code: 'malformed' });
  const parts = [...state.parts, bytes];
  if (parts.length < of) return { state: { ...state, parts }, effects: [] };
  const grant = assembleGrant(parts);
  const authority = terms.authorities.at(-1) ?? '';
  const expected = { clusterId: terms.clusterId, node, key: keys.joiner, authority };
  if (grant === null || !isValidGrant(grant, expected)) return abort({ code: 'malformed' });
  return { state: { at: 'saving', terms, grant }, effects: [{ type: 'save', grant, terms }] };
}

function abort(refusal: Rejection): JoinerStep {
  return { ...end(refusal), effects: [{ type: 'send', frame: { type: 'refusal', ...refusal } }] };
}

function end(refusal: Rejection): JoinerStep {
  return { state: { at: 'ended', outcome: { ok: false, refusal } }, effects: [] };
}
