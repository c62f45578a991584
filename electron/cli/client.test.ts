import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { PrinterList } from '#shared/contract/v1.ts';
import {
  type HttpRequest,
  type Transport,
  ResponseLostError,
  InvalidResponseError,
  NotSentError,
  type HttpResponse,
} from './transport.ts';
import { CliError, UnknownOutcomeError } from './errors.ts';
import { createClient } from './client.ts';

const ok: HttpResponse = { status: 201, text: '{"success":true}' };
const refusal = (status: number, error = `reason ${status}`): HttpResponse => ({
  status,
  text: JSON.stringify({ success: false, error }),
});
const notSent = new NotSentError('Cannot connect to a workstation at here:1');
const lost = new ResponseLostError('the workstation at here:1 did not respond (the connection was closed)');
const htmlPage: HttpResponse = { status: 200, text: '<html>' };

/** Long enough not to expire on a busy machine. */
const LONG_RETRY_MS = 60_000;

/** A client that receives `responses` in order. The last one repeats. */
function stubClient(
  responses: readonly (HttpResponse | Error)[],
  interruption = new AbortController(),
  retryMs = responses.at(-1) === ok ? LONG_RETRY_MS : 20,
) {
  const calls: HttpRequest[] = [];
  const transport: Transport = (request) => {
    calls.push(request);
    const response = responses[Math.min(calls.length, responses.length) - 1];
    return response instanceof Error ? Promise.reject(response) : Promise.resolve(response ?? ok);
  };
  let keys = 0;
  const newKey = () => `key-${++keys}`;
  const { signal } = interruption;
  const client = createClient({ transport, address: 'here:1', newKey, signal, retryMs, pauseMs: 1 });
  return { calls, client, write: () => client.write('POST', '/api/v1/printers', { id: 'P1' }) };
}

async function failureOf(promise: Promise<unknown>): Promise<CliError> {
  return promise.then(
    () => {
      throw new Error('expected a rejection');
    },
    (cause: unknown) => {
      if (cause instanceof CliError) return cause;
      throw cause;
    },
  );
}

describe('file transfers', () => {
  const schema = z.object({ applied: z.boolean() });
  const done: HttpResponse = { status: 200, text: '{"applied":true}' };
  const file = Uint8Array.of(1, 2);

  it('retries an import with the same key', async () => {
    const stub = stubClient([lost, notSent, done], undefined, LONG_RETRY_MS);
    const request = { method: 'POST', path: '/import', file } as const;
    expect(await stub.client.writeWithResult(request, schema)).toEqual({ applied: true });
    expect(stub.calls.map(({ key, file: sent }) => [key, sent])).toEqual(Array(3).fill(['key-1', file]));
  });

  it('sends a dry run once, without a key', async () => {
    const stub = stubClient([lost]);
    const failure = await failureOf(stub.client.query({ method: 'POST', path: '/import', file }, schema));
    expect([failure.reason, stub.calls.length, stub.calls[0]?.key]).toEqual(['unavailable', 1, undefined]);
  });

  it('passes on validation errors', async () => {
    const errors = [{ path: 'line 2', message: 'x', line: 2 }];
    const problem = { type: 'about:blank', title: 'No', status: 422, detail: 'No.', errors };
    const stub = stubClient([{ status: 422, text: JSON.stringify(problem) }]);
    const failure = await failureOf(
      stub.client.writeWithResult({ method: 'POST', path: '/import', file }, schema),
    );
    expect([failure.reason, failure.problem?.errors]).toEqual(['refused', errors]);
  });

  it('checks the prefix of a download', async () => {
    const { client } = stubClient([{ status: 200, text: 'ID,Note\n' }]);
    expect(await client.text('/export', 'ID')).toBe('ID,Note\n');
    const { reason, message } = await failureOf(client.text('/export', '{'));
    expect([reason, message]).toEqual(['unavailable', expect.stringMatching(/not a PrintRaft workstation/)]);
  });
});

describe('write', () => {
  it.each<[string, (HttpResponse | Error)[], number]>([
    ['succeeds on the first attempt', [ok], 1],
    ['retries after a lost response', [lost, ok], 2],
    ['retries after a 504', [refusal(504), ok], 2],
    ['retries after a 500', [refusal(500), ok], 2],
    ['waits for a workstation to restart', [lost, notSent, notSent, ok], 4],
    ['waits for a majority', [lost, refusal(503), ok], 3],
    ['retries until a response arrives', [lost, refusal(504), lost, notSent, lost, ok], 6],
  ])('%s', async (_, responses, calls) => {
    const stub = stubClient(responses);
    await stub.write();
    expect(stub.calls).toHaveLength(calls);
    expect(new Set(stub.calls.map(({ key }) => key))).toEqual(new Set(['key-1']));
  });

  it.each<[string, (HttpResponse | Error)[], CliError['reason'], string, number]>([
    ['a rejection', [refusal(409)], 'refused', 'reason 409', 1],
    ['a rejected retry', [lost, refusal(400)], 'refused', 'reason 400', 2],
    ['a 503', [refusal(503)], 'unavailable', 'reason 503', 1],
    [
      'a refused connection',
      [notSent],
      'unavailable',
      'Cannot connect to a workstation at here:1. Start PrintRaft, or choose another workstation with --http HOST:PORT.',
      1,
    ],
    [
      'an unrelated server',
      [htmlPage],
      'unavailable',
      'The server at here:1 is not a PrintRaft workstation.',
      1,
    ],
    [
      'a non-HTTP response',
      [new InvalidResponseError('the response is not HTTP')],
      'unavailable',
      'The server at here:1 is not a PrintRaft workstation.',
      1,
    ],
  ])('reports %s', async (_, responses, reason, message, calls) => {
    const stub = stubClient(responses);
    expect(await failureOf(stub.write())).toMatchObject({ reason, message });
    expect(stub.calls).toHaveLength(calls);
  });

  it.each<[string, (HttpResponse | Error)[]]>([
    ['repeated lost responses', [lost]],
    ['repeated timeouts', [refusal(504)]],
    ['a lost response, then refused connections', [lost, notSent]],
    // The 503 only describes the retry.
    ['a lost response, then 503', [lost, refusal(503)]],
    ['a response from a newer version', [{ status: 200, text: '{"success":"in part"}' }]],
    ['a response from an older version', [{ status: 201, text: '{"id":"P1"}', isAuthenticated: true }]],
    ['a lost response, then an unrelated server', [lost, htmlPage]],
  ])('reports an unknown outcome with the key after %s', async (_, responses) => {
    const failure = await failureOf(stubClient(responses).write());
    expect(failure).toBeInstanceOf(UnknownOutcomeError);
    expect(failure).toMatchObject({ reason: 'unknown', key: 'key-1' });
    expect(failure.message).toMatch(/^The change may or may not have been applied: [^\n]+[^.]\.$/);
  });

  it('never reports a possibly applied write as unavailable', async () => {
    const response = fc.constantFrom(
      ok,
      lost,
      notSent,
      htmlPage,
      ...[400, 404, 409, 500, 503, 504].map((s) => refusal(s)),
    );
    await fc.assert(
      fc.property(fc.array(response, { minLength: 1, maxLength: 5 }), async (responses) => {
        const stub = stubClient(responses);
        const reason = await stub.write().then(
          () => 'done',
          (cause: unknown) => (cause instanceof CliError ? cause.reason : cause),
        );
        const [first = ok] = responses;
        const isSettled =
          !(first instanceof ResponseLostError) && !('status' in first && [500, 504].includes(first.status));
        if (isSettled) expect(stub.calls).toHaveLength(1);
        else expect(['done', 'refused', 'unknown']).toContain(reason);
      }),
      { numRuns: 60 },
    );
  });

  it('reports an unknown outcome if interrupted in flight', async () => {
    const interruption = new AbortController();
    const stub = stubClient([lost], interruption);
    interruption.abort();
    expect(await failureOf(stub.write())).toMatchObject({ reason: 'unknown', key: 'key-1' });
    expect(stub.calls).toHaveLength(1);
  });

  it('reports an interruption if nothing was sent', async () => {
    const interruption = new AbortController();
    const stub = stubClient([notSent], interruption);
    interruption.abort();
    expect(await failureOf(stub.write())).toMatchObject({ reason: 'interrupted' });
  });
});

describe('writeWithoutRetry', () => {
  const changeOf = (response: HttpResponse | Error) => {
    const stub = stubClient([response]);
    const body = { name: 'Tablet' };
    const hint = 'Check with "printraft tokens list".';
    const done = stub.client.writeWithoutRetry({
      method: 'POST',
      path: '/api/v2/devices',
      body,
      schema: Added,
      hint,
    });
    return { calls: stub.calls, done };
  };
  const Added = z.object({ token: z.string() });
  const problem = (status: number): HttpResponse => ({
    status,
    text: JSON.stringify({ type: 'about:blank', title: 'No', status, detail: `reason ${status}` }),
  });

  it('sends one request without a key', async () => {
    const { calls, done } = changeOf({ status: 201, text: '{"token":"x","more":1}' });
    expect(await done).toEqual({ token: 'x' });
    expect(calls).toEqual([{ method: 'POST', path: '/api/v2/devices', body: { name: 'Tablet' } }]);
  });

  it.each<[string, HttpResponse | Error, CliError['reason'], RegExp]>([
    ['a v2 rejection', problem(409), 'refused', /^reason 409$/],
    ['a v1 rejection', refusal(404), 'refused', /^reason 404$/],
    ['a 503', problem(503), 'unavailable', /^reason 503$/],
    ['a refused connection', notSent, 'unavailable', /^Cannot connect/],
    ['an unrelated server', htmlPage, 'unavailable', /not a PrintRaft workstation/],
    [
      'a lost response',
      lost,
      'unknown',
      /^The change may or may not have been applied: .*\. Check with "printraft tokens list"\.$/,
    ],
    ['a 500', problem(500), 'unknown', /: reason 500\. Check with "printraft tokens list"\.$/],
  ])('reports %s without retrying', async (_, response, reason, message) => {
    const { calls, done } = changeOf(response);
    const failure = await failureOf(done);
    expect(failure.reason).toBe(reason);
    expect(failure.message).toMatch(message);
    expect(calls).toHaveLength(1);
  });
});

describe('read', () => {
  const readOf = (response: HttpResponse | Error) =>
    stubClient([response]).client.read('/api/v1/printers', PrinterList);

  it('strips unknown fields', async () => {
    const row = { id: 'P1', company: 'Prusa', model: 'MK4S', status: 'Available' };
    expect(await readOf({ status: 200, text: JSON.stringify([{ ...row, more: 1 }]) })).toEqual([row]);
  });

  it.each<[string, HttpResponse | Error, CliError['reason']]>([
    ['a rejection', refusal(400), 'refused'],
    ['a 503', refusal(503), 'unavailable'],
    ['a lost response', lost, 'unavailable'],
    ['a 500', refusal(500), 'unavailable'],
    ['a refused connection', notSent, 'unavailable'],
  ])('reports %s', async (_, response, reason) => {
    const failure = await failureOf(readOf(response));
    expect(failure.reason).toBe(reason);
    expect(failure.message).toMatch(/^[A-Zr]/);
  });

  it('rejects arbitrary responses from an unrelated server', async () => {
    const status = fc.constantFrom(100, 200, 201, 204, 301, 404, 500, 599);
    const text = fc.oneof(fc.string(), fc.json(), fc.constant('{"success":true}'));
    await fc.assert(
      fc.property(status, text, async (code, body) => {
        const result = await readOf({ status: code, text: body }).catch((cause: unknown) => cause);
        if (result instanceof CliError) expect(result.reason).toBe('unavailable');
        else expect(result).toEqual([]);
      }),
    );
  });
});
