import { describe, expect, it, vi } from 'vitest';
import { MAX_FILE_BYTES } from '#shared/contract/limits.ts';
import { RequestFailure } from '../../net/transport.ts';
import { fakeTransport } from '../../test/support/fake-transport.ts';
import { createFileClient } from './file-client.ts';

const open = (browser: Parameters<typeof createFileClient>[1] = null) => {
  const transport = fakeTransport();
  return { transport, files: createFileClient(transport, browser) };
};
const firstRequest = async ({ requests }: ReturnType<typeof fakeTransport>) => {
  await vi.waitFor(() => expect(requests).toHaveLength(1));
  return requests[0]!; // Checked by `waitFor` above.
};

describe('import preview', () => {
  it('sends every byte of the file', async () => {
    const { transport, files } = open();
    const bytes = Uint8Array.from({ length: 100_000 }, (_, n) => n % 256);
    void files.preview(new Blob([bytes]), 'jobs');
    const { request, params } = await firstRequest(transport);
    expect(request).toBe('plan');
    expect(params).toMatchObject({ kind: 'jobs' });
    expect((params as { file: string }).file === Buffer.from(bytes).toString('base64')).toBe(true);
  });

  it('reports why a file cannot be previewed', async () => {
    const { transport, files } = open();
    const large = await files.preview(new Blob([new Uint8Array(MAX_FILE_BYTES + 1)]), null);
    expect(large).toMatchObject({
      reason: { code: 'tooLarge', bytes: MAX_FILE_BYTES + 1 },
    });
    const unreadable = { size: 3, arrayBuffer: () => Promise.reject(new Error('gone')) } as unknown as Blob;
    expect(await files.preview(unreadable, null)).toEqual({ ok: false, reason: { code: 'unreadable' } });
    const interrupted = files.preview(new Blob(['x']), null);
    (await firstRequest(transport)).reject(new RequestFailure('unavailable', 'The connection was lost.'));
    expect(await interrupted).toEqual({ ok: false, reason: { code: 'unavailable' } });
  });
});

describe('export', () => {
  it('downloads the file in a browser', async () => {
    const save = vi.fn();
    const fetched = vi.fn(() => Promise.resolve(new Response('ID\r\n')));
    const { files } = open({ fetch: fetched, save });
    expect(await files.save('spools')).toBeNull();
    expect(fetched).toHaveBeenCalledWith('/api/v2/export/spools?consistency=local');
    expect(await files.saveActivity([['detail'], ['=1+1']])).toBeNull();
    const [[name], [other, content]] = save.mock.calls as [[string], [string, Blob]];
    expect([name, other]).toEqual(['spools.csv', 'activity.csv']);
    expect(await content.text()).toMatch(/^\uFEFF?detail\r\n'=1\+1\r\n$/);
  });

  it('reports why a download failed', async () => {
    const refused = open({ fetch: () => Promise.resolve(new Response('', { status: 503 })), save: vi.fn() });
    expect(await refused.files.save('everything')).toEqual({ code: 'httpError', status: 503 });
    const lost = open({ fetch: () => Promise.reject(new TypeError('lost')), save: vi.fn() });
    expect(await lost.files.save('jobs')).toEqual({ code: 'unreachable' });
  });

  it('delegates to the save dialog in the desktop app', async () => {
    const { transport, files } = open();
    const saving = files.save('jobs');
    const { request, params, resolve } = await firstRequest(transport);
    expect([request, params]).toEqual(['save', { kind: 'jobs' }]);
    resolve({ outcome: 'failed', message: 'Not saved: the disk is full.' });
    expect(await saving).toEqual({ code: 'said', message: 'Not saved: the disk is full.' });
    expect(await files.saveActivity([['x'.repeat(6_000_000)]])).toEqual({ code: 'tooMany' });
  });
});
