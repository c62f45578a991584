import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { aHealth } from '../test/support/records.ts';
import { RequestFailure } from './transport.ts';
import { createTransport } from './connection.ts';
import type { Channel, ChannelListener } from './channel.ts';
import { anIdentity, aSession } from '#shared/contract/testing/identity.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const command: CommandInput = { type: 'job.start', id: 'J-1' };
const ADA = aSession(anIdentity('admin'));
const execute = { key: 'key-00000001', command };

/** The workstation's end of one connection. */
class FakeChannel implements Channel {
  closed = false;
  readonly #listener: ChannelListener;
  readonly received: unknown[] = [];

  constructor(listener: ChannelListener) {
    this.#listener = listener;
  }

  send(text: string) {
    if (this.closed) throw new Error('sent on a closed channel');
    this.received.push(JSON.parse(text));
  }
  close() {
    this.closed = true;
  }

  emitOpen() {
    this.#listener.opened();
  }
  emitMessage(message: unknown) {
    this.#listener.text(JSON.stringify(message));
  }
  emitGarbage() {
    this.#listener.text('{');
  }
  emitClose() {
    this.closed = true;
    this.#listener.closed();
  }
  completeHandshake(build = 'own', protocol: unknown = PROTOCOL_VERSION, session = ADA) {
    this.emitOpen();
    this.emitMessage({ id: 0, result: { protocol, build, session } });
  }
  get last() {
    return this.received.at(-1) as { id: number; request: string; params: unknown };
  }
}

function setup(reloads: (build: string) => boolean = () => false) {
  const channels: FakeChannel[] = [];
  const events: string[] = [];
  const transport = createTransport({
    open: (listener) => {
      const channel = new FakeChannel(listener);
      channels.push(channel);
      return channel;
    },
    reloadIfNeeded: reloads,
    acceptSession: ({ identity }) => identity?.id === ADA.identity?.id,
    deadlineMs: 5_000,
  });
  const stop = transport.connect({
    connected: () => events.push('connected'),
    disconnected: (reason) => events.push(reason),
    push: (push) => events.push(`push ${push.push}`),
  });
  return { channels, events, transport, stop, channel: () => channels.at(-1)! };
}

const codeOf = (failure: unknown) => (failure instanceof RequestFailure ? failure.code : failure);

describe('connection', () => {
  it('sends hello and is connected once it is answered', () => {
    const { events, channel } = setup();
    expect(channel().received).toEqual([]);
    channel().emitOpen();
    expect(channel().received).toEqual([{ id: 0, request: 'hello', params: { protocol: PROTOCOL_VERSION } }]);
    expect(events).toEqual([]);
    channel().emitMessage({ id: 0, result: { protocol: PROTOCOL_VERSION, build: 'own', session: ADA } });
    expect(events).toEqual(['connected']);
  });

  it('forwards pushes and drops unreadable messages', () => {
    const { events, channel } = setup();
    channel().completeHandshake();
    channel().emitMessage({ push: 'health', body: aHealth() });
    channel().emitMessage({ push: 'gossip', body: {} });
    channel().emitGarbage();
    expect(events).toEqual(['connected', 'push health']);
  });

  it('reconnects with exponential backoff capped at two seconds', async () => {
    const { events, channels, channel } = setup();
    channel().completeHandshake();
    const waits: number[] = [];
    for (let n = 0; n < 7; n += 1) {
      channel().emitClose();
      const before = channels.length;
      let waited = 0;
      while (channels.length === before) {
        await vi.advanceTimersByTimeAsync(100);
        waited += 100;
      }
      waits.push(waited);
    }
    expect(waits).toEqual([100, 200, 400, 800, 1_600, 2_000, 2_000]);
    channel().completeHandshake();
    expect(events.at(-1)).toBe('connected');
    channel().emitClose();
    await vi.advanceTimersByTimeAsync(100);
    expect(channels).toHaveLength(9);
  });

  it('does not resend a pending command as someone else', async () => {
    const { transport, channel, channels } = setup();
    channel().completeHandshake();
    const outcome = transport.request('execute', execute).catch(codeOf);
    channel().emitClose();
    await vi.advanceTimersByTimeAsync(100);
    channel().completeHandshake('own', PROTOCOL_VERSION, aSession(anIdentity('admin', 'U-0002')));
    await vi.advanceTimersByTimeAsync(10_000);
    expect(channels).toHaveLength(2);
    expect(channel().last.request).toBe('hello');
    expect(await outcome).toBe('unknownOutcome');
  });

  it('stops when the window is locked', () => {
    const { channel } = setup();
    channel().completeHandshake();
    channel().emitMessage({ push: 'session', body: aSession(null) });
    expect(channel().closed).toBe(true);
  });

  it('passes on the missing permission', async () => {
    const { transport, channel } = setup();
    channel().completeHandshake();
    const outcome = transport.request('execute', execute);
    const error = { code: 'forbidden', message: 'No.', permission: 'prints.control' };
    channel().emitMessage({ id: channel().last.id, error });
    await expect(outcome).rejects.toMatchObject(error);
  });

  it('emits nothing after it is stopped', () => {
    const { events, channel, stop, channels } = setup();
    channel().completeHandshake();
    stop();
    expect(channel().closed).toBe(true);
    channel().emitClose();
    vi.advanceTimersByTime(10_000);
    expect([events, channels.length]).toEqual([['connected'], 1]);
  });
});

describe('build mismatch', () => {
  it('reports the build and does not connect if the page reloads', () => {
    const builds: string[] = [];
    const { events, channel } = setup((build) => builds.push(build) > 0);
    channel().completeHandshake('newer');
    expect([builds, events]).toEqual([['newer'], []]);
  });

  it('connects if reloading did not help but the protocol matches', () => {
    const { events, channel } = setup(() => false);
    channel().completeHandshake('newer');
    expect(events).toEqual(['connected']);
  });

  it('disconnects and retries if the protocol differs', async () => {
    const { events, channels, channel, transport } = setup();
    channel().completeHandshake('newer', PROTOCOL_VERSION + 1);
    expect(events).toEqual(['outdated']);
    expect(channels[0]!.closed).toBe(true);
    await expect(transport.request('subscribe', {})).rejects.toThrow(RequestFailure);
    await vi.advanceTimersByTimeAsync(100);
    channel().completeHandshake();
    expect(events).toEqual(['outdated', 'connected']);
  });

  it('treats a malformed hello reply as a protocol mismatch', () => {
    for (const reply of [{ error: { code: 'badRequest', message: '' } }, { result: null }, { result: 7 }]) {
      const { events, channel } = setup();
      channel().emitOpen();
      channel().emitMessage({ id: 0, ...reply });
      expect(events).toEqual(['outdated']);
    }
  });
});

describe('commands', () => {
  it('queues a command until the first connection', async () => {
    const { channel, transport } = setup();
    const request = transport.request('execute', execute);
    channel().completeHandshake();
    expect(channel().last).toMatchObject({ request: 'execute', params: execute });
    channel().emitMessage({ id: channel().last.id, result: { ok: true, id: 'J-1' } });
    expect(await request).toEqual({ ok: true, id: 'J-1' });
  });

  it('resends a command with the same key after every reconnect', async () => {
    const { channel, transport } = setup();
    channel().completeHandshake();
    const request = transport.request('execute', execute);
    for (let n = 0; n < 3; n += 1) {
      channel().emitClose();
      await vi.advanceTimersByTimeAsync(100);
      channel().completeHandshake();
      const resent = channel().received.filter((message) => JSON.stringify(message).includes(execute.key));
      expect(resent).toHaveLength(1);
    }
    channel().emitMessage({ id: channel().last.id, result: { ok: true, id: 'J-1' } });
    expect(await request).toEqual({ ok: true, id: 'J-1' });
  });

  it('fails with unknownOutcome on timeout and replaces the connection', async () => {
    const { events, channels, channel, transport } = setup();
    channel().completeHandshake();
    const failed = transport.request('execute', execute).catch(codeOf);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(await failed).toBe('unknownOutcome');
    expect([channels[0]!.closed, events.at(-1)]).toEqual([true, 'lost']);
    await vi.advanceTimersByTimeAsync(100);
    expect(channels).toHaveLength(2);
  });

  it('passes on errors from the workstation', async () => {
    const { channel, transport } = setup();
    channel().completeHandshake();
    const failed = transport.request('execute', execute).catch(codeOf);
    channel().emitMessage({
      id: channel().last.id,
      error: { code: 'unknownOutcome', message: 'no answer in time' },
    });
    expect(await failed).toBe('unknownOutcome');
  });
});
