import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createLedger, EXECUTE_DEADLINE_MS } from './ledger.ts';
import type { Outgoing } from './ledger.ts';
import { RequestFailure } from './transport.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Creates pending requests over a fake channel that records what is sent and can be disconnected. */
function onLine(connected = true) {
  const line = { connected, sent: [] as Outgoing[], silences: 0 };
  const ledger = createLedger(
    (outgoing) => {
      if (line.connected) line.sent.push(outgoing);
      return line.connected;
    },
    () => {
      line.silences += 1;
    },
  );
  return { line, ledger };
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

describe("replies", () => {
  it("matches replies by id in any order", async () => {
    const { line, ledger } = onLine();
    const first = watch(ledger.add('execute', 'a'));
    const second = watch(ledger.add('subscribe', {}));
    const [one, two] = line.sent.map(({ id }) => id);
    expect(one).not.toBe(two);
    ledger.result(two!, 'two');
    ledger.result(one!, 'one');
    await settle();
    expect([first.ended, second.ended]).toEqual([{ result: 'one' }, { result: 'two' }]);
  });

  it("rejects with the error code from the workstation", async () => {
    const { line, ledger } = onLine();
    const request = watch(ledger.add('execute', 'a'));
    ledger.error(line.sent[0]!.id, { code: 'badRequest', message: 'command.id: is wrong' });
    await settle();
    expect(request.ended).toBe('badRequest');
  });

  it("ignores duplicate and unknown replies", async () => {
    const { line, ledger } = onLine();
    const request = watch(ledger.add('execute', 'a'));
    ledger.result(line.sent[0]!.id, 'first');
    ledger.result(line.sent[0]!.id, 'second');
    ledger.error(999, { code: 'internal', message: '' });
    await settle();
    expect(request.ended).toEqual({ result: 'first' });
  });
});

describe("while disconnected", () => {
  it("fails a subscription immediately and does not send it later", async () => {
    const { line, ledger } = onLine(false);
    const request = watch(ledger.add('subscribe', {}));
    await settle();
    expect(request.ended).toBe('unavailable');
    line.connected = true;
    ledger.resume();
    expect(line.sent).toEqual([]);
  });

  it("queues a command for the next connection", async () => {
    const { line, ledger } = onLine(false);
    const request = watch(ledger.add('execute', 'a'));
    await settle();
    expect(request.ended).toBeUndefined();
    line.connected = true;
    ledger.resume();
    ledger.result(line.sent[0]!.id, 'done');
    await settle();
    expect(request.ended).toEqual({ result: 'done' });
  });

  it("fails a command that was never sent as unavailable", async () => {
    const { line, ledger } = onLine(false);
    const request = watch(ledger.add('execute', 'a'));
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS);
    expect(request.ended).toBe('unavailable');
    expect(line.silences).toBe(0);
    line.connected = true;
    ledger.resume();
    expect(line.sent).toEqual([]);
  });
});

describe("on connection loss", () => {
  it("fails subscriptions and resends commands unchanged", async () => {
    const { line, ledger } = onLine();
    const command = watch(ledger.add('execute', { key: 'k' }));
    const subscription = watch(ledger.add('subscribe', {}));
    line.connected = false;
    ledger.interrupt();
    await settle();
    expect([command.ended, subscription.ended]).toEqual([undefined, 'unavailable']);
    line.connected = true;
    ledger.resume();
    expect(line.sent.at(-1)).toEqual(line.sent[0]);
    ledger.result(line.sent[0]!.id, 'done');
    await settle();
    expect(command.ended).toEqual({ result: 'done' });
  });

  it("fails a membership change with unknownOutcome and does not resend it", async () => {
    const { line, ledger } = onLine();
    const change = watch(ledger.add('manage', { action: 'leave' }));
    ledger.interrupt();
    ledger.resume();
    await settle();
    expect([change.ended, line.sent.length]).toEqual(['unknownOutcome', 1]);
  });

  it("does not resend an answered command", () => {
    const { line, ledger } = onLine();
    void ledger.add('execute', 'a');
    ledger.result(line.sent[0]!.id, 'done');
    ledger.interrupt();
    ledger.resume();
    expect(line.sent).toHaveLength(1);
  });
});

describe("command timeout", () => {
  it("reports unknownOutcome and an unresponsive connection", async () => {
    const { line, ledger } = onLine();
    const request = watch(ledger.add('execute', 'a'));
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS - 1);
    expect(request.ended).toBeUndefined();
    await vi.advanceTimersByTimeAsync(1);
    expect([request.ended, line.silences]).toEqual(['unknownOutcome', 1]);
  });

  it("does not report a connection opened after the command was sent", async () => {
    const { line, ledger } = onLine();
    const request = watch(ledger.add('execute', 'a'));
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS - 100);
    ledger.interrupt();
    ledger.resume();
    await vi.advanceTimersByTimeAsync(100);
    expect([request.ended, line.silences]).toEqual(['unknownOutcome', 0]);
  });

  it("reports unknownOutcome for a sent command even while disconnected", async () => {
    const { line, ledger } = onLine();
    const request = watch(ledger.add('execute', 'a'));
    line.connected = false;
    ledger.interrupt();
    await vi.advanceTimersByTimeAsync(EXECUTE_DEADLINE_MS);
    expect([request.ended, line.silences]).toEqual(['unknownOutcome', 0]);
  });
});
