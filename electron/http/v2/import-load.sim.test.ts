/** Large, concurrent and abandoned imports must not block the workstation. */
import { request } from 'node:http';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { Problem } from '#shared/contract/problem.ts';
import { DryRun } from '#shared/transfer/dry-run.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { call, rawRequest, type TestServer, serveSolo } from '../../test/support/http.ts';
import { createConcurrencyLimit, IMPORTS } from '../concurrency-limit.ts';
import { eventually } from './testing/eventually.ts';

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo();
  onTestFinished(() => served.http.close());
});

type ImportBody = { counts: Record<string, number>; errors: { message: string }[]; detail?: string };
async function importFile(detail: string, body: string, query = '') {
  const response = await fetch(`${served.url}/api/v2/import/${detail}${query}`, {
    method: 'POST',
    headers: { 'content-type': 'text/csv', 'idempotency-key': `load-${body.length}-${query}` },
    body,
  });
  return {
    status: response.status,
    headers: response.headers,
    body: (await response.json()) as ImportBody,
  };
}

describe('a file of 100,000 rows', () => {
  const rows = Array.from({ length: 100_000 }, (_, n) => `X${n},PLA,Colour ${n},${n % 1_000}`).join('\n');

  it.each([
    ['filament', 'ID,Material,Colour,Note', /parts of 1000 rows/],
    ['filament', 'SKU,Material,Colour,Note', /parts of 1000 rows/],
    ['spools', 'Lot,Material,Colour,Total', /more than 20000 rows/],
  ])('rejects %s (%s) early and explains how to split the file', async (detail, header, message) => {
    const tried = vi.spyOn(DryRun.prototype, 'try');
    onTestFinished(() => tried.mockRestore());
    const { status, body } = await importFile(detail, `${header}\n${rows}\n`);
    expect([status, JSON.stringify(body)]).toEqual([422, expect.stringMatching(message)]);
    // Planning the whole file would take at least one call per row.
    expect(tried.mock.calls.length).toBeLessThan(5_000);
    expect(served.solo.shop.filaments.size).toBe(0);
  });
});

it('re-imports a large export with a few changes', async () => {
  await served.solo.execute({ type: 'filament.create', id: 'F1', material: 'PLA', colour: 'Red' });
  for (let n = 0; n < 10; n += 1)
    await served.solo.execute({
      type: 'spool.create',
      filament: { id: 'F1' },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
      count: 500,
    });
  const csv = (await call(served, 'GET', '/api/v2/export/spools')).body as string;
  const edited = csv.replace(/^(S-(?:0001|2500|5000),.*?,1000,)1000,/gm, '$1750,');
  const { status, body } = await importFile('spools', edited);
  expect([status, body.counts]).toEqual([
    200,
    { creates: 0, changes: 3, same: 4_997, errors: 0, warnings: 0 },
  ]);
  expect(served.solo.shop.spools.get('S-2500')?.remainingMg).toBe(750_000);
});

async function dryRunStatus({ url }: TestServer): Promise<number> {
  const { status } = await fetch(`${url}/api/v2/import/printers?dryRun=true`, {
    method: 'POST',
    headers: { 'content-type': 'text/csv' },
    body: 'ID,Maker,Model\nP1,a,b\n',
  });
  return status;
}

it('truncates the warnings but reports their total', async () => {
  const filaments = Array.from({ length: 501 }, (_, id) => ({
    id,
    name: `C${id}`,
    material: 'PLA',
    diameter: 1.75,
    comment: 'x'.repeat(600),
  }));
  const response = await fetch(`${served.url}/api/v2/import/spoolman?dryRun=true`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(filaments),
  });
  const { counts, warnings } = (await response.json()) as ImportBody & { warnings: unknown[] };
  expect([counts, warnings.length]).toMatchObject([{ creates: 501, warnings: 501 }, 500]);
});

describe('concurrent imports', () => {
  it('returns 503 over the concurrency limit', async () => {
    const head = { method: 'POST', path: '/api/v2/import/printers?dryRun=true', agent: false } as const;
    const slow = Array.from({ length: IMPORTS.max }, () => {
      const headers = { 'content-type': 'text/csv', 'content-length': 1_000 };
      const sent = request({ host: '127.0.0.1', port: served.port, ...head, headers });
      sent.on('error', () => undefined).write('ID,');
      return sent;
    });
    const CSV = 'ID,Maker,Model\nP1,a,b\n';
    await eventually(async () => (await importFile('printers', CSV, '?dryRun=true')).status).toBe(503);
    const { headers, body } = await importFile('printers', CSV);
    expect([headers.get('retry-after'), body.detail]).toEqual([
      '2',
      expect.stringMatching(/The limit of 3 imports at a time/),
    ]);
    expect(served.solo.shop.printers.size).toBe(0);
    // Disconnecting frees the slots.
    for (const sent of slow) sent.destroy();
    await eventually(async () => (await importFile('printers', CSV)).status).toBe(200);
  });

  it('holds a slot until processing ends, even if the client disconnects', async () => {
    const barriers: (() => void)[] = [];
    const barrier = vi.spyOn(served.solo, 'barrier');
    barrier.mockImplementation(() => new Promise((resolve) => barriers.push(resolve)));
    const senders = Array.from({ length: IMPORTS.max }, () =>
      request(`${served.url}/api/v2/import/printers?dryRun=true`, {
        method: 'POST',
        headers: { 'content-type': 'text/csv' },
      })
        .on('error', () => undefined)
        .end('ID,Maker,Model\n'),
    );
    await eventually(() => barriers.length).toBe(IMPORTS.max);
    barrier.mockRestore();
    for (const sender of senders) sender.destroy();
    // After this round trip the server has seen the disconnects.
    await call(served, 'GET', '/peers');
    expect(await dryRunStatus(served)).toBe(503);
    for (const resolve of barriers) resolve();
    await eventually(() => dryRunStatus(served)).toBe(200);
  });

  it('shares one limit across servers', async () => {
    const imports = createConcurrencyLimit({ ...IMPORTS, max: 1 });
    const servers = await Promise.all([serveSolo(null, imports), serveSolo(null, imports)]);
    onTestFinished(() => Promise.all(servers.map(({ http }) => http.close())).then(() => undefined));
    const release = imports.acquire({ kind: 'owner' });
    const statuses = () => Promise.all(servers.map((server) => dryRunStatus(server)));
    expect(await statuses()).toEqual([503, 503]);
    release();
    expect([await dryRunStatus(servers[0]), await dryRunStatus(servers[1])]).toEqual([200, 200]);
  });
});

it('stops planning when the client disconnects', async () => {
  const tried = vi.spyOn(DryRun.prototype, 'try');
  onTestFinished(() => tried.mockRestore());
  // No-op edits are planned in full, however many there are.
  await served.solo.execute({ type: 'filament.create', id: 'F1', material: 'PLA', colour: 'Red' });
  const rows = 'F1,1\n'.repeat(15_000);
  const controller = new AbortController();
  const sent = fetch(`${served.url}/api/v2/import/spools?dryRun=true`, {
    method: 'POST',
    headers: { 'content-type': 'text/csv' },
    body: `Filament,Total\n${rows}`,
    signal: controller.signal,
  }).catch(() => 'left');
  await eventually(() => tried.mock.calls.length).toBeGreaterThan(0);
  controller.abort();
  expect(await sent).toBe('left');
  let before = -1;
  await eventually(() => {
    const now = tried.mock.calls.length;
    const isIdle = now === before;
    before = now;
    return isIdle;
  }).toBe(true);
  expect(tried.mock.calls.length).toBeLessThan(15_000);
  expect(served.logged).toEqual([]);
});

it('never returns 5xx for arbitrary files', async () => {
  const text = fc.oneof(
    fc.uint8Array({ maxLength: 60 }).map((bytes) => Buffer.from(bytes)),
    fc.json().map((json) => Buffer.from(json)),
    fc
      .array(fc.constantFrom('ID', ',', '\n', 'Maker', 'Model', 'P1', '"', '\0'), { maxLength: 20 })
      .map((parts) => Buffer.from(parts.join(''))),
  );
  const detail = fc.constantFrom('auto', 'printers', 'jobs', 'spoolman', 'original', 'x', '%00');
  const headers = fc.record(
    {
      'content-type': fc.constantFrom('text/csv', 'application/json', 'text/plain'),
      'idempotency-key': fc.constantFrom('short', 'long enough', 'ü'),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.property(detail, headers, text, async (kind, given, body) => {
      const length = { host: `127.0.0.1:${served.port}`, 'content-length': String(body.length) };
      const response = await rawRequest(
        served,
        'POST',
        `/api/v2/import/${kind}`,
        { ...given, ...length },
        body,
      );
      expect([200, 400, 415, 422, 428]).toContain(response.status);
      if (response.status !== 200) expect(Problem.parse(JSON.parse(response.text)).detail).not.toBe('');
    }),
    { numRuns: fuzzRuns(150) },
  );
  expect(served.logged).toEqual([]);
});

it('inSlices stops when its signal is aborted', async () => {
  let steps = 0;
  function* endless(): Generator<undefined, never> {
    for (;;) {
      steps += 1;
      yield;
    }
  }
  const controller = new AbortController();
  setTimeout(() => controller.abort(new Error('left')), 20);
  await expect(runInSlices(endless(), controller.signal)).rejects.toThrow('left');
  const before = steps;
  await new Promise((resolve) => setTimeout(resolve, 30));
  expect(steps).toBe(before);
});

it('returns 413 for an oversized file', async () => {
  const { status, body } = await importFile('printers', 'x'.repeat(25 * 1024 * 1024));
  expect([status, body.detail]).toEqual([413, 'The file is larger than 24 MB. Split it into smaller files.']);
});
