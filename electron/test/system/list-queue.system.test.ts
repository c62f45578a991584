/** List requests under overload, with clients that abort or stop reading. */
import { once } from 'node:events';
import { type ClientRequest, createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createWorkstationProxy } from '../../node/workstation-proxy.ts';
import { call, serveSolo } from '../support/http.ts';
import { createSolo } from '../support/solo.ts';
import { exclusiveTurn } from '../../api/clients/turn-queue.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { createListQueue, MAX_LISTS, MAX_QUEUED } from '../../http/list-queue.ts';
import { HttpError } from '../../http/errors.ts';
import { eventually } from '../../http/v2/testing/eventually.ts';

/** Larger than the socket buffers. */
const LARGE = Buffer.alloc(30e6);

/** Never reads the response. */
const sendRequest = (url: string): ClientRequest =>
  get(url, { agent: false }, () => undefined).on('error', () => undefined);

/** Starts a server that builds one list per path and lets the test finish each. */
async function slowLists(unreadMs?: number) {
  const workstation = createWorkstationProxy(createSolo());
  const enqueue = createListQueue(workstation, unreadMs);
  const begun = new Map<string, (text: string | Buffer) => void>();
  const server = createServer(({ url = '' }, response) => {
    enqueue(response, () => new Promise<string | Buffer>((finish) => begun.set(url.slice(1), finish))).then(
      (text) => response.end(text),
      (cause: unknown) =>
        cause instanceof HttpError
          ? response.writeHead(cause.status, cause.headers).end()
          : response.writeHead(cause instanceof Unavailable ? 503 : 500).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const caller = async (name: string) => {
    const request = sendRequest(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`);
    const answered = new Promise<IncomingMessage>((resolve) => request.once('response', resolve));
    const [, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse];
    await exclusiveTurn();
    return {
      request,
      answered,
      giveUp: () => {
        request.destroy();
        return once(response, 'close');
      },
    };
  };
  const first = await caller('first');
  for (let n = 1; n < MAX_LISTS; n++) await caller(`${n}`);
  await eventually(() => begun.size).toBe(MAX_LISTS);
  return { workstation, begun, caller, first, later: () => [...begun.keys()].slice(MAX_LISTS) };
}

it('limits concurrent lists and starts the rest in FIFO order', async () => {
  const { begun, caller, later } = await slowLists();
  for (const name of ['a', 'b']) await caller(name);
  expect(later()).toEqual([]);
  begun.get('first')?.('[]');
  await eventually(later).toEqual(['a']);
  begun.get('a')?.('[]');
  await eventually(later).toEqual(['a', 'b']);
});

it('skips requests whose client has disconnected', async () => {
  const { begun, caller, later } = await slowLists();
  await (await caller('a')).giveUp();
  await caller('b');
  begun.get('first')?.('[]');
  await eventually(later).toEqual(['b']);
});

it('returns 503 while the queue is full, and accepts requests again once a client leaves', async () => {
  const { begun, caller, later } = await slowLists();
  const queued = [];
  for (let n = 0; n < MAX_QUEUED; n++) queued.push(await caller('queued'));
  const { answered } = await caller('rejected');
  expect(await answered).toMatchObject({ statusCode: 503, headers: { 'retry-after': '1' } });
  await queued.pop()?.giveUp();
  await caller('accepted');
  await Promise.all(queued.map(({ giveUp }) => giveUp()));
  begun.get('first')?.('[]');
  await eventually(later).toEqual(['accepted']);
});

it('holds the slot until the build finishes, even if the client disconnects', async () => {
  const { begun, caller, first, later } = await slowLists();
  await first.giveUp();
  await caller('a');
  await exclusiveTurn();
  expect(later()).toEqual([]);
  begun.get('first')?.('[]');
  await eventually(later).toEqual(['a']);
});

it('returns 503 if the state is replaced while the request waits', async () => {
  const { workstation, begun, caller, later } = await slowLists();
  const answered = once((await caller('before')).request, 'response');
  workstation.connect(createSolo());
  await caller('after');
  begun.get('first')?.('[]');
  await eventually(later).toEqual(['after']);
  expect(await answered).toMatchObject([{ statusCode: 503 }]);
});

it('aborts an unread response and frees its slot', async () => {
  const { begun, caller, first, later } = await slowLists(300);
  await caller('a');
  begun.get('first')?.(LARGE);
  const [response] = (await once(first.request, 'response')) as [IncomingMessage];
  await eventually(later).toEqual(['a']);
  await expect(once(response.resume(), 'end')).rejects.toThrow('aborted');
});

it('frees slots within seconds if every client has stalled', async () => {
  const { begun, caller, later } = await slowLists();
  for (const finish of begun.values()) finish(LARGE);
  await caller('a');
  await expect.poll(later, { timeout: 10_000 }).toEqual(['a']);
});

describe.each(['/api/v1/jobs', '/api/v2/jobs', '/api/v2/queue', '/api/v2/stock'])('%s', (path) => {
  it('builds nothing and holds no slot for clients that disconnect during the read barrier', async () => {
    const served = await serveSolo();
    onTestFinished(() => served.http.close());
    const barriers: (() => void)[] = [];
    vi.spyOn(served.solo, 'barrier').mockImplementation(
      () => new Promise((release) => barriers.push(release)),
    );
    const requests = Array.from({ length: 2 * MAX_LISTS }, () => sendRequest(served.url + path));
    await eventually(() => barriers.length).toBe(requests.length);
    for (const request of requests) request.destroy();
    // After this round trip the server has seen the disconnects.
    await call(served, 'GET', '/peers');
    const scan = vi.spyOn(served.solo.shop.jobs, 'values');
    const snapshot = vi.spyOn(served.solo.shop, 'readSnapshot');
    const reads = () => scan.mock.calls.length + snapshot.mock.calls.length;
    await call(served, 'GET', `${path}?consistency=local`);
    const readsPerList = reads();
    expect(readsPerList).toBeGreaterThan(0);
    for (const release of barriers) release();
    expect((await call(served, 'GET', `${path}?consistency=local`)).status).toBe(200);
    expect(reads()).toBe(2 * readsPerList);
    expect(served.logged).toEqual([]);
  });
});
