/** Runs both join state machines without a socket. Every frame goes through the wire encoding. */
import {
  JOINER_START,
  type JoinerContext,
  type JoinerEffect,
  type JoinerInput,
  type JoinerState,
  stepJoiner,
} from '../joiner.ts';
import {
  HOST_START,
  type HostContext,
  type HostEffect,
  type HostInput,
  type HostState,
  stepHost,
} from '../host.ts';
import { decodeBody, encodeFrame, HEADER_BYTES } from '../../../transport/frames.ts';
import { MAX_JOIN_FRAME } from '../../../transport/join-socket.ts';
import { type Frame, parseFrame } from '../protocol.ts';

/** Encodes and decodes a frame into an input for the other side. */
export function toInput(frame: unknown) {
  const body = encodeFrame(frame).subarray(HEADER_BYTES);
  if (body.length > MAX_JOIN_FRAME) throw new RangeError('frame exceeds MAX_JOIN_FRAME');
  const decoded = decodeBody(body);
  const parsed = decoded.ok ? parseFrame(decoded.value) : ({ ok: false, code: 'malformed' } as const);
  return parsed.ok
    ? ({ type: 'frame', frame: parsed.frame } as const)
    : ({ type: 'unreadable', code: parsed.code } as const);
}

export class HostSide {
  state: HostState = HOST_START;
  readonly effects: HostEffect[] = [];
  readonly context: HostContext;

  constructor(context: HostContext) {
    this.context = context;
  }

  /** Applies an input and returns the frames to send. */
  step(input: HostInput): Frame[] {
    const { state, effects } = stepHost(this.context, this.state, input);
    this.state = state;
    this.effects.push(...effects);
    return effects.flatMap((effect) => (effect.type === 'send' ? [effect.frame] : []));
  }

  get admissions() {
    return this.effects.filter((effect) => effect.type === 'admit');
  }

  get digits(): string | null {
    return this.effects.flatMap((effect) => (effect.type === 'ask' ? [effect.digits] : []))[0] ?? null;
  }

  get refusal(): string | null {
    return this.state.at === 'ended' && !this.state.outcome.ok ? this.state.outcome.refusal.code : null;
  }
}

export class JoinerSide {
  state: JoinerState = JOINER_START;
  readonly effects: JoinerEffect[] = [];
  readonly context: JoinerContext;

  constructor(context: JoinerContext) {
    this.context = context;
  }

  step(input: JoinerInput): Frame[] {
    const { state, effects } = stepJoiner(this.context, this.state, input);
    this.state = state;
    this.effects.push(...effects);
    return effects.flatMap((effect) => (effect.type === 'send' ? [effect.frame] : []));
  }

  get saves() {
    return this.effects.filter((effect) => effect.type === 'save');
  }

  get digits(): string | null {
    return this.state.at === 'comparing' ? this.state.digits : null;
  }

  get refusal(): string | null {
    return this.state.at === 'ended' && !this.state.outcome.ok ? this.state.outcome.refusal.code : null;
  }
}

export class Handshake {
  readonly host: HostSide;
  readonly joiner: JoinerSide;
  readonly sent: { by: 'host' | 'candidate'; frame: Frame }[] = [];

  constructor(host: HostContext, joiner: JoinerContext) {
    this.host = new HostSide(host);
    this.joiner = new JoinerSide(joiner);
  }

  /** Starts the handshake and runs until both sides are waiting. */
  start(): this {
    return this.toHost(this.joiner.step({ type: 'start' }));
  }

  /** Applies an input to the host and runs until both sides are waiting again. */
  onHost(input: HostInput): this {
    return this.toJoiner(this.host.step(input));
  }

  onJoiner(input: JoinerInput): this {
    return this.toHost(this.joiner.step(input));
  }

  toHost(frames: readonly Frame[]): this {
    for (const frame of frames) {
      this.sent.push({ by: 'candidate', frame });
      this.toJoiner(this.host.step(toInput(frame)));
    }
    return this;
  }

  toJoiner(frames: readonly Frame[]): this {
    for (const frame of frames) {
      this.sent.push({ by: 'host', frame });
      this.toHost(this.joiner.step(toInput(frame)));
    }
    return this;
  }
}
