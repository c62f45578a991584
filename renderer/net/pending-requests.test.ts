import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createPendingRequests, EXECUTE_DEADLINE_MS } from './pending-requests.ts';
import type { OutgoingRequest } from './pending-requests.ts';
import { RequestFailure } from './transport.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Creates pending requests over a fake channel that records what is sent and can be disconnected. */
function setup(connected = true) {
  const channel = { connected, sent: [] as OutgoingRequest[], silences: 0 };
  const requests = createPendingRequests(
    (outgoing) => {
      if (channel.connected) channel.sent.push(outgoing);
      return channel.connected;
    },
    () => {
      channel.silences += 1;
    },
  );
  return { channel, requests };
}

/** Records how a request settles without awaiting it. */
function watch(request: Promise<unknown>) {
  const seen: { ended: unknown } = { ended: undefined };
  request.then(
    (result) => (seen.ended = { result }),
    (failure: unknown) => (seen.ended = failure instanceof RequestFailure ? failure.code : failure),
  );
  return seen;
}

const settle = () => vi.advanceTimersByTimeAsync(0);

describe('replies', () => {
  it('matches replies by id in any order', async () => {
    const { channel, requests } = setup();
    const first = watch(requests.add('execute', 'a'));
    const second = watch(requests.add('subscribe', {}));
    const [firstId, secondId] = channel.sent.map(({ id }) => id);
    expect(firstId).not.toBe(secondId);
    requests.result(secondId!, 'two');
    requests.result(firstId!, 'one');
    await settle();
    expect([first.ended, second.ended]).toEqual([{ result: 'one' }, { result: 'two' }]);
  });

  it('rejects with the error code from the workstation', async () => {
    const { channel, requests } = setup();
    const request = watch(requests.add('execute', 'a'));
    requests.error(channel.sent[0]!.id, { code: 'badRequest', message: 'command.id: is wrong' });
    await settle();
    expect(request.ended).toBe('badRequest');
  });

  it('ignores duplicate and unknown replies', async () => {
    const { channel, requests } = setup();
    const request = watch(requests.add('execute', 'a'));
    requests.result(channel.sent[0]!.id, 'first');
    requests.result(channel.sent[0]!.id, 'second');
    requests.error(999, { code: 'internal', message: '' });
    await settle();
    expect(request.ended).toEqual({ result: 'first' });
  });
});

describe('while disconnected', () => {
  it('fails a subscription immediately and does not send it later', async () => {
    const { channel, requests } = setup(false);
    const request = watch(requests.add('subscribe', {}));
    await settle();
    expect(request.ended).toBe('unavailable');
    channel.connected = true;
    requests.resume();
    expect(channel.sent).toEqual([]);
  });

  it('queues a command for the next connection', async () => {
    const { channel, requests } = setup(false);
    const request = watch(requests.add('execute', 'a'));
    await settle();
    expect(request.ended).toBeUndefined();
    channel.connected = true;
    requests.resume();
    requests.result(channel.sent[0]!.id, 'done');
    await settle();
    expect(request.ended).toEqual({ result: 'done' });
  });

  it('fails a command that was never sent as unavailable', async () => {
    const { channel, requests } = setup(false);
    const request = watch(requests.add('execute', 'a'));
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS);
    expect(request.ended).toBe('unavailable');
    expect(channel.silences).toBe(0);
    channel.connected = true;
    requests.resume();
    expect(channel.sent).toEqual([]);
  });
});

describe('on connection loss', () => {
  it('fails subscriptions and resends commands unchanged', async () => {
    const { channel, requests } = setup();
    const command = watch(requests.add('execute', { key: 'k' }));
    const subscription = watch(requests.add('subscribe', {}));
    channel.connected = false;
    requests.interrupt();
    await settle();
    expect([command.ended, subscription.ended]).toEqual([undefined, 'unavailable']);
    channel.connected = true;
    requests.resume();
    expect(channel.sent.at(-1)).toEqual(channel.sent[0]);
    requests.result(channel.sent[0]!.id, 'done');
    await settle();
    expect(command.ended).toEqual({ result: 'done' });
  });

  it('fails a membership change with unknownOutcome and does not resend it', async () => {
    const { channel, requests } = setup();
    const change = watch(requests.add('manage', { action: 'leave' }));
    requests.interrupt();
    requests.resume();
    await settle();
    expect([change.ended, channel.sent.length]).toEqual(['unknownOutcome', 1]);
  });

  it('does not resend an answered command', () => {
    const { channel, requests } = setup();
    void requests.add('execute', 'a');
    requests.result(channel.sent[0]!.id, 'done');
    requests.interrupt();
    requests.resume();
    expect(channel.sent).toHaveLength(1);
  });
});

describe('command timeout', () => {
  it('reports unknownOutcome and an unresponsive connection', async () => {
    const { channel, requests } = setup();
    const request = watch(requests.add('execute', 'a'));
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS - 1);
    expect(request.ended).toBeUndefined();
    await vi.advanceTimersByTimeAsync(1);
    expect([request.ended, channel.silences]).toEqual(['unknownOutcome', 1]);
  });

  it('does not report a connection opened after the command was sent', async () => {
    const { channel, requests } = setup();
    const request = watch(requests.add('execute', 'a'));
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS - 100);
    requests.interrupt();
    requests.resume();
    await vi.advanceTimersByTimeAsync(100);
    expect([request.ended, channel.silences]).toEqual(['unknownOutcome', 0]);
  });

  it('reports unknownOutcome for a sent command even while disconnected', async () => {
    const { channel, requests } = setup();
    const request = watch(requests.add('execute', 'a'));
    channel.connected = false;
    requests.interrupt();
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS);
    expect([request.ended, channel.silences]).toEqual(['unknownOutcome', 0]);
  });
});
