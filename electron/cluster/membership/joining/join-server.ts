/**
 * Serves join connections on a member: drives the `host.ts` state machine, lists pending requests for the UI,
 * rate-limits attempts and submits admissions to the cluster.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import type { FramedHandlers, FramedSocket } from '../../transport/join-socket.ts';
import type { Consent } from '../roster/types.ts';
import {
  type Attempts,
  NO_ATTEMPTS,
  recordSuccess,
  recordAttempt,
  retryDelay,
  type JoinMethod,
} from './attempts.ts';
import { certificateKeyFingerprint, extractPublicKey } from './certificate-key.ts';
import { Deadline } from './deadline.ts';
import {
  type Admission,
  type Applicant,
  HOST_START,
  type HostContext,
  hostTimeout,
  type HostEffect,
  type HostInput,
  type HostOutcome,
  type HostState,
  stepHost,
} from './host.ts';
import { parseFrame } from './protocol.ts';
import type { Rejection } from './rejection.ts';
import { type JoinRequest, MAX_REQUESTS, PendingJoinRequests } from './pending-requests.ts';
import type { Author } from '#shared/domain/access/permissions.ts';

/** Limits on concurrent join connections, in total and per address. */
export const MAX_SESSIONS = 16;
export const MAX_SESSIONS_PER_HOST = 8;

export type JoinServerPorts = Readonly<{
  /** The shop details sent to joiners, or null if this node cannot admit any at the moment. */
  shop: () => Pick<HostContext, 'clusterId' | 'shop' | 'member' | 'authorities'> | null;
  sign: HostContext['sign'];
  verifierOf: HostContext['verifierOf'];
  /**
   * Commits the admission, then signs the certificate. A rejected promise is reported as `failed`.
   * @param publicKey the joiner's SPKI key, whose possession TLS has proved
   * @param author who approved
   */
  admit: (
    applicant: Applicant,
    consent: Consent,
    publicKey: Uint8Array,
    author: Author | undefined,
  ) => Promise<Admission>;
  /** Called when the list of pending requests changes. */
  changed: () => void;
  /** Reports a session's outcome, for logging. */
  ended: (host: string, outcome: HostOutcome) => void;
  /** Returns true if a connection's first frame was not a join request and has been answered. */
  answerOther?: (socket: FramedSocket, value: unknown) => boolean;
  /** Monotonic time in ms. */
  now: () => number;
}>;

export class JoinServer {
  readonly ports: JoinServerPorts;
  readonly requests: PendingJoinRequests;
  readonly #sessions = new Set<JoinSession>();
  #attempts: Attempts = NO_ATTEMPTS;

  constructor(ports: JoinServerPorts) {
    this.ports = ports;
    this.requests = new PendingJoinRequests(ports.changed);
  }

  /** Serves one connection. Pass this to the transport as `onJoin`. */
  accept(socket: FramedSocket): FramedHandlers {
    const host = socket.remoteAddress;
    const session = this.#open(socket);
    if (session instanceof JoinSession) {
      this.#sessions.add(session);
      return session.start(() => this.#sessions.delete(session));
    }
    // Deferred, because the transport registers the handlers only after this returns.
    queueMicrotask(() => {
      socket.send({ type: 'refusal', ...session });
      socket.end();
      this.ports.ended(host, { ok: false, refusal: session });
    });
    return { message: () => undefined, closed: () => undefined };
  }

  #open(socket: FramedSocket): JoinSession | Rejection {
    const fromHost = [...this.#sessions].filter(({ host }) => host === socket.remoteAddress).length;
    if (this.#sessions.size >= MAX_SESSIONS || fromHost >= MAX_SESSIONS_PER_HOST) return { code: 'busy' };
    const joiner = socket.peerCertificate === null ? null : certificateKeyFingerprint(socket.peerCertificate);
    if (joiner === null) return { code: 'malformed' };
    const shop = this.ports.shop();
    const member = certificateKeyFingerprint(socket.ownCertificate);
    if (shop === null || member === null) return { code: 'failed' };
    return new JoinSession(this, socket, { joiner, member }, shop);
  }

  /** Ends all sessions. */
  stop(): void {
    for (const session of [...this.#sessions]) session.stop();
  }

  /** Implements `HostContext.attempt` for a source address. */
  attempt(method: JoinMethod, host: string): Rejection | null {
    const waitMs = retryDelay(this.#attempts, method, host, this.ports.now());
    if (waitMs > 0) return { code: 'tooManyAttempts', waitMs };
    if (method === 'secret') return null;
    const comparing = [...this.#sessions].filter(({ isComparing }) => isComparing).length;
    if (comparing >= MAX_REQUESTS) return { code: 'busy' };
    this.recordFailure(method, host);
    return null;
  }

  recordFailure(method: JoinMethod, host: string): void {
    this.#attempts = recordAttempt(this.#attempts, method, host, this.ports.now());
  }

  recordSuccess(method: JoinMethod, host: string): void {
    this.#attempts = recordSuccess(this.#attempts, method, host);
  }
}

/** The server side of one join connection. */
class JoinSession {
  readonly host: string;
  readonly #server: JoinServer;
  readonly #socket: FramedSocket;
  readonly #context: HostContext;
  readonly #id = randomUUID();
  readonly #deadline = new Deadline(() => this.#dispatch({ type: 'timeout' }));
  #state: HostState = HOST_START;
  #isJoin = true;
  #onEnd: () => void = () => undefined;
  /** The user who approved, if one is selected. */
  #author: Author | undefined;

  constructor(
    server: JoinServer,
    socket: FramedSocket,
    keys: HostContext['keys'],
    shop: Pick<HostContext, 'clusterId' | 'shop' | 'member' | 'authorities'>,
  ) {
    this.host = socket.remoteAddress;
    this.#server = server;
    this.#socket = socket;
    const { sign, verifierOf } = server.ports;
    const attempt = (method: JoinMethod) => server.attempt(method, this.host);
    this.#context = {
      ...shop,
      keys,
      nonce: randomNonce(),
      opening: randomNonce(),
      sign,
      verifierOf,
      attempt,
    };
  }

  get isComparing(): boolean {
    return this.#state.at === 'committed' || this.#state.at === 'comparing';
  }

  start(onEnd: () => void): FramedHandlers {
    this.#onEnd = onEnd;
    this.#deadline.set(hostTimeout(this.#state));
    return {
      message: (value) => {
        if (this.#state === HOST_START && this.#server.ports.answerOther?.(this.#socket, value)) {
          this.#isJoin = false;
          return this.#dispatch({ type: 'closed' });
        }
        const parsed = parseFrame(value);
        this.#dispatch(
          parsed.ok ? { type: 'frame', frame: parsed.frame } : { type: 'unreadable', code: parsed.code },
        );
      },
      closed: () => this.#dispatch({ type: 'closed' }),
    };
  }

  stop(): void {
    this.#dispatch({ type: 'timeout' });
  }

  #dispatch(input: HostInput): void {
    const before = this.#state;
    if (before.at === 'ended') return;
    const { state, effects } = stepHost(this.#context, before, input);
    this.#state = state;
    if (state.at !== before.at) this.#deadline.set(hostTimeout(state));
    if (before.at === 'comparing' && state.at !== 'comparing') this.#server.requests.remove(this.#id);
    if (before.at === 'admitting' && state.at === 'granted') this.#server.recordSuccess(state.way, this.host);
    for (const effect of effects) this.#runEffect(effect);
    if (state.at !== 'ended') return;
    this.#socket.end();
    this.#onEnd();
    if (this.#isJoin) this.#server.ports.ended(this.host, state.outcome);
  }

  #runEffect(effect: HostEffect): void {
    switch (effect.type) {
      case 'send':
        return this.#socket.send(effect.frame);
      case 'ask':
        return this.#requestApproval(effect.applicant, effect.digits);
      case 'admit':
        return this.#admit(effect.applicant, effect.consent);
      case 'failed':
        return this.#server.recordFailure('secret', this.host);
    }
  }

  #requestApproval({ name }: Applicant, digits: string): void {
    const request: JoinRequest = {
      id: this.#id,
      name,
      host: this.host,
      digits,
      since: this.#server.ports.now(),
    };
    this.#server.requests.add(request, {
      approve: (by, author) => {
        this.#author = author;
        this.#dispatch({ type: 'approve', by });
      },
      decline: () => this.#dispatch({ type: 'decline' }),
    });
  }

  #admit(applicant: Applicant, consent: Consent): void {
    const { peerCertificate } = this.#socket;
    const publicKey = peerCertificate === null ? null : extractPublicKey(peerCertificate);
    // Unreachable: the key was checked when the session opened.
    if (publicKey === null) return this.stop();
    this.#server.ports.admit(applicant, consent, publicKey, this.#author).then(
      (admission) => this.#dispatch({ type: 'admitted', admission }),
      () => this.#dispatch({ type: 'admitted', admission: { ok: false, code: 'failed' } }),
    );
  }
}

/** 256 random bits. */
function randomNonce(): string {
  return randomBytes(32).toString('base64url');
}
