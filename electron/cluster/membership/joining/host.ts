/**
 * The member's side of the join protocol, as a pure state machine from inputs to effects. Time, randomness,
 * user decisions and the cluster are injected. Any frame that the current state does not expect ends the
 * session, so a joiner can neither prolong it nor request admission twice.
 */
import type { Address } from '../../transport/types.ts';
import type { Consent } from '../roster/types.ts';
import type { JoinMethod } from './attempts.ts';
import { createCommitment, deriveDigits, verifyOpening } from './digits.ts';
import {
  ADMIT_TIMEOUT_MS,
  COMPARE_TIMEOUT_MS,
  type Frame,
  type Grant,
  type Hello,
  newestThatFit,
  splitGrant,
  STEP_TIMEOUT_MS,
} from './protocol.ts';
import type { Rejection, RejectionReason } from './rejection.ts';
import { verifyProof } from './secrets.ts';
import { type Binding, encodeTranscript } from './transcript.ts';

/** The joiner. `key` is the fingerprint of its public key, whose possession TLS has proved. */
export type Applicant = Readonly<{ node: string; name: string; key: string; addresses: readonly Address[] }>;

/** The cluster's decision. The grant is signed only after the admission is committed. */
export type Admission = Readonly<{ ok: true; grant: Grant }> | Readonly<{ ok: false; code: RejectionReason }>;

export type HostContext = Readonly<{
  clusterId: string;
  shop: string;
  /** This workstation's name. */
  member: string;
  /** Fingerprints of the keys at both ends of this connection. */
  keys: Readonly<{ joiner: string; member: string }>;
  /** The shop's CA certificates: base64 DER, oldest first. */
  authorities: readonly string[];
  /** 256 random bits each, base64url, generated for this connection. */
  nonce: string;
  opening: string;
  /** Signs with the newest CA key, or returns null if this node does not have it yet. */
  sign: (transcript: Uint8Array) => string | null;
  /** Returns the invitation's public verifier from the roster, or null if the ID is unknown. */
  verifierOf: (invitation: string) => string | null;
  /**
   * Returns a rejection if no attempt is allowed now. A digits attempt counts as failed until it succeeds.
   */
  attempt: (way: JoinMethod) => Rejection | null;
}>;

export type HostInput =
  | Readonly<{ type: 'frame'; frame: Frame }>
  /** The frame is malformed or from another protocol version. */
  | Readonly<{ type: 'unreadable'; code: RejectionReason }>
  /** A user's decision on the displayed request. */
  | Readonly<{ type: 'approve'; by: string }>
  | Readonly<{ type: 'decline' }>
  | Readonly<{ type: 'admitted'; admission: Admission }>
  | Readonly<{ type: 'timeout' }>
  | Readonly<{ type: 'closed' }>;

export type HostEffect =
  | Readonly<{ type: 'send'; frame: Frame }>
  /** Displays the request until the `comparing` state ends. */
  | Readonly<{ type: 'ask'; applicant: Applicant; digits: string }>
  | Readonly<{ type: 'admit'; applicant: Applicant; consent: Consent }>
  /** The joiner failed to prove its secret. */
  | Readonly<{ type: 'failed' }>;

/** `acknowledged`: whether the joiner confirmed that it saved the grant. */
export type HostOutcome =
  | Readonly<{ ok: true; applicant: Applicant; way: JoinMethod; acknowledged: boolean }>
  | Readonly<{ ok: false; refusal: Rejection }>;

type Identified = Readonly<{ applicant: Applicant; binding: Binding }>;

export type HostState =
  | Readonly<{ at: 'start' }>
  | (Readonly<{ at: 'choosing' }> & Identified)
  | (Readonly<{ at: 'committed'; commitment: string }> & Identified)
  | Readonly<{ at: 'comparing'; applicant: Applicant; approvedBy: string | null; confirmed: boolean }>
  | Readonly<{ at: 'admitting'; applicant: Applicant; way: JoinMethod }>
  | Readonly<{ at: 'granted'; applicant: Applicant; way: JoinMethod }>
  | Readonly<{ at: 'ended'; outcome: HostOutcome }>;

export type HostStep = Readonly<{ state: HostState; effects: readonly HostEffect[] }>;

export const HOST_START: HostState = { at: 'start' };

/** Returns the state's timeout in ms from entering it, or null after the end. */
export function hostTimeout({ at }: HostState): number | null {
  if (at === 'ended') return null;
  if (at === 'comparing') return COMPARE_TIMEOUT_MS;
  return at === 'admitting' ? ADMIT_TIMEOUT_MS : STEP_TIMEOUT_MS;
}

export function stepHost(context: HostContext, state: HostState, input: HostInput): HostStep {
  if (state.at === 'ended') return { state, effects: [] };
  if (state.at === 'granted') return afterGrant(state, input);
  switch (input.type) {
    case 'frame':
      return onFrame(context, state, input.frame);
    case 'unreadable':
      return abort({ code: input.code });
    case 'approve':
      // Ignore repeated approvals and those for a request that is no longer displayed.
      return state.at === 'comparing' && state.approvedBy === null
        ? admitIfAgreed({ ...state, approvedBy: input.by })
        : { state, effects: [] };
    case 'decline':
      return state.at === 'comparing' ? abort({ code: 'declined' }) : { state, effects: [] };
    case 'admitted':
      return state.at === 'admitting' ? onAdmitted(state, input.admission) : { state, effects: [] };
    case 'timeout':
      return abort({ code: 'timedOut' });
    case 'closed':
      return end({ code: 'connectionLost' });
  }
}

/** The admission is committed and cannot be undone. The joiner's reply only determines `acknowledged`. */
function afterGrant(state: Extract<HostState, { at: 'granted' }>, input: HostInput): HostStep {
  if (input.type === 'approve' || input.type === 'decline' || input.type === 'admitted')
    return { state, effects: [] };
  const { applicant, way } = state;
  const acknowledged = input.type === 'frame' && input.frame.type === 'acknowledgement';
  return { state: { at: 'ended', outcome: { ok: true, applicant, way, acknowledged } }, effects: [] };
}

function onFrame(context: HostContext, state: HostState, frame: Frame): HostStep {
  if (frame.type === 'refusal') return end({ code: frame.code });
  if (state.at === 'start' && frame.type === 'hello') return onHello(context, frame);
  if (state.at === 'choosing' && frame.type === 'commitment') return onCommitment(context, state, frame.hash);
  if (state.at === 'choosing' && frame.type === 'proof') return onProof(context, state, frame);
  if (state.at === 'committed' && frame.type === 'opening') return onOpening(context, state, frame.nonce);
  if (state.at === 'comparing' && frame.type === 'confirmation' && !state.confirmed)
    return admitIfAgreed({ ...state, confirmed: true });
  return abort({ code: 'malformed' });
}

function onHello(context: HostContext, { node, name, addresses, nonce }: Hello): HostStep {
  const { clusterId, shop, member, keys, authorities } = context;
  const binding: Binding = {
    clusterId,
    joiner: { node, name, key: keys.joiner },
    memberKey: keys.member,
    joinerNonce: nonce,
    memberNonce: context.nonce,
  };
  const proof = context.sign(encodeTranscript(binding, { purpose: 'authority' }));
  if (proof === null) return abort({ code: 'failed' });
  const presented = newestThatFit(authorities);
  const terms = {
    type: 'terms',
    clusterId,
    shop,
    member,
    authorities: presented,
    nonce: context.nonce,
    proof,
  } as const;
  const applicant = { node, name, key: keys.joiner, addresses };
  return { state: { at: 'choosing', applicant, binding }, effects: [{ type: 'send', frame: terms }] };
}

function onCommitment(context: HostContext, state: Identified, commitment: string): HostStep {
  // Count the attempt before revealing anything, so that disconnecting does not give a free guess.
  const refusal = context.attempt('digits');
  if (refusal !== null) return abort(refusal);
  const { applicant, binding } = state;
  const hash = createCommitment(context.opening, 'member', binding);
  return {
    state: { at: 'committed', applicant, binding, commitment },
    effects: [{ type: 'send', frame: { type: 'commitment', hash } }],
  };
}

function onOpening(
  { opening }: HostContext,
  { applicant, binding, commitment }: Identified & Readonly<{ commitment: string }>,
  joinerOpening: string,
): HostStep {
  if (!verifyOpening(joinerOpening, commitment, 'joiner', binding)) return abort({ code: 'interference' });
  return {
    state: { at: 'comparing', applicant, approvedBy: null, confirmed: false },
    effects: [
      { type: 'send', frame: { type: 'opening', nonce: opening } },
      { type: 'ask', applicant, digits: deriveDigits(joinerOpening, opening, binding) },
    ],
  };
}

/** Requests admission once both users have agreed, in either order. */
function admitIfAgreed(state: Extract<HostState, { at: 'comparing' }>): HostStep {
  const { applicant, approvedBy, confirmed } = state;
  if (approvedBy === null || !confirmed) return { state, effects: [] };
  return admit(applicant, 'digits', { kind: 'approval', by: approvedBy });
}

function onProof(
  context: HostContext,
  { applicant, binding }: Identified,
  { invitation, proof }: Extract<Frame, { type: 'proof' }>,
): HostStep {
  const refusal = context.attempt('secret');
  if (refusal !== null) return abort(refusal);
  const verifier = context.verifierOf(invitation);
  if (verifier === null) return failProof({ code: 'unknownInvitation' });
  if (!verifyProof(verifier, encodeTranscript(binding, { purpose: 'invitation', invitation }), proof))
    return failProof({ code: 'invalidInvitation' });
  return admit(applicant, 'secret', { kind: 'invitation', id: invitation });
}

function failProof(refusal: Rejection): HostStep {
  const { state, effects } = abort(refusal);
  return { state, effects: [{ type: 'failed' }, ...effects] };
}

function admit(applicant: Applicant, way: JoinMethod, consent: Consent): HostStep {
  return { state: { at: 'admitting', applicant, way }, effects: [{ type: 'admit', applicant, consent }] };
}

function onAdmitted(state: Extract<HostState, { at: 'admitting' }>, admission: Admission): HostStep {
  if (!admission.ok) {
    // The invitation still existed when the proof was checked.
    const wasRevoked = state.way === 'secret' && admission.code === 'unknownInvitation';
    return abort({ code: wasRevoked ? 'revoked' : admission.code });
  }
  const parts = splitGrant(admission.grant);
  if (parts === null) return abort({ code: 'failed' });
  const { applicant, way } = state;
  return {
    state: { at: 'granted', applicant, way },
    effects: parts.map((frame) => ({ type: 'send', frame })),
  };
}

function abort(refusal: Rejection): HostStep {
  return { ...end(refusal), effects: [{ type: 'send', frame: { type: 'refusal', ...refusal } }] };
}

function end(refusal: Rejection): HostStep {
  return { state: { at: 'ended', outcome: { ok: false, refusal } }, effects: [] };
}
