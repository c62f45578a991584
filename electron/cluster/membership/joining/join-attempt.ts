/** Joins a shop by driving the `joiner.ts` state machine over a connection to a member. */
import { randomBytes } from 'node:crypto';
import { dialJoin, type FramedHandlers, type FramedSocket } from '../../transport/join-socket.ts';
import type { Address, TlsIdentity } from '../../transport/types.ts';
import {
  JOINER_START,
  type JoinerContext,
  joinerTimeout,
  type JoinerEffect,
  type JoinerInput,
  type JoinerOutcome,
  type JoinerState,
  stepJoiner,
} from './joiner.ts';
import { certificateKeyFingerprint } from './certificate-key.ts';
import { Deadline } from './deadline.ts';
import { type Grant, parseFrame, type Terms } from './protocol.ts';

export type JoinOptions = Omit<JoinerContext, 'nonce' | 'opening' | 'keys'> &
  Readonly<{
    /** Persists the grant. Must be durable before it resolves. */
    save: (grant: Grant, terms: Terms) => Promise<void>;
    /** Displays the digits for comparison. Called again once they are confirmed. */
    showDigits: (
      comparison: Readonly<{ shop: string; member: string; digits: string; confirmed: boolean }>,
    ) => void;
  }>;

/**
 * Connects to a member and starts joining. Rejects with JoinDialError or TransportAddressError if it cannot
 * connect.
 * @param own the joiner's key and self-signed certificate
 */
export async function startJoin(
  address: Address,
  own: Pick<TlsIdentity, 'certificate' | 'privateKey'>,
  options: JoinOptions,
): Promise<JoinAttempt> {
  const opened: JoinAttempt[] = [];
  await dialJoin(address, own, (socket) => {
    const join = new JoinAttempt(socket, options);
    opened.push(join);
    return join.handlers;
  });
  const [join] = opened;
  if (join === undefined) throw new Error('dialJoin resolved without opening a connection');
  return join;
}

/**
 * One join attempt over one connection. Never retry a digits attempt automatically: each one gives a man in
 * the middle another guess.
 */
export class JoinAttempt {
  /** Never rejects. */
  readonly outcome: Promise<JoinerOutcome>;
  readonly handlers: FramedHandlers;
  readonly #socket: FramedSocket;
  readonly #options: JoinOptions;
  readonly #context: JoinerContext;
  readonly #deadline = new Deadline(() => this.#dispatch({ type: 'timeout' }));
  #state: JoinerState = JOINER_START;
  #resolve: (outcome: JoinerOutcome) => void = () => undefined;

  constructor(socket: FramedSocket, options: JoinOptions) {
    this.#socket = socket;
    this.#options = options;
    const { node, name, addresses, credential } = options;
    const joinerKey = certificateKeyFingerprint(socket.ownCertificate);
    const member = socket.peerCertificate === null ? null : certificateKeyFingerprint(socket.peerCertificate);
    const keys = { joiner: joinerKey ?? '', member: member ?? '' };
    this.#context = { node, name, addresses, keys, credential, nonce: randomNonce(), opening: randomNonce() };
    this.outcome = new Promise((resolve) => (this.#resolve = resolve));
    this.handlers = {
      message: (value) => {
        const parsed = parseFrame(value);
        this.#dispatch(
          parsed.ok ? { type: 'frame', frame: parsed.frame } : { type: 'unreadable', code: parsed.code },
        );
      },
      closed: () => this.#dispatch({ type: 'closed' }),
    };
    // Deferred, because the transport registers the handlers only after this returns.
    queueMicrotask(() =>
      this.#dispatch(
        joinerKey === null || member === null ? { type: 'unreadable', code: 'malformed' } : { type: 'start' },
      ),
    );
  }

  /** The user confirmed that the digits match. */
  confirm(): void {
    this.#dispatch({ type: 'confirm' });
  }

  cancel(): void {
    this.#dispatch({ type: 'cancel' });
  }

  #dispatch(input: JoinerInput): void {
    const before = this.#state;
    if (before.at === 'ended') return;
    const { state, effects } = stepJoiner(this.#context, before, input);
    this.#state = state;
    if (state.at !== before.at) this.#deadline.set(joinerTimeout(state));
    for (const effect of effects) this.#runEffect(effect);
    if (state.at === 'comparing' || (state.at === 'waiting' && state.digits !== null))
      this.#showDigits(state);
    if (state.at !== 'ended') return;
    this.#socket.end();
    this.#resolve(state.outcome);
  }

  #showDigits(state: Extract<JoinerState, { at: 'comparing' | 'waiting' }>): void {
    const { shop, member } = state.terms;
    this.#options.showDigits({ shop, member, digits: state.digits ?? '', confirmed: state.at === 'waiting' });
  }

  #runEffect(effect: JoinerEffect): void {
    if (effect.type === 'send') return this.#socket.send(effect.frame);
    this.#options.save(effect.grant, effect.terms).then(
      () => this.#dispatch({ type: 'saved' }),
      () => this.#dispatch({ type: 'notSaved' }),
    );
  }
}

/** 256 random bits. */
function randomNonce(): string {
  return randomBytes(32).toString('base64url');
}
