import { text } from 'node:stream/consumers';
import { expect, it, vi } from 'vitest';
import type { UploadReply, UploadStep } from '#shared/contract/uploads.ts';
import { fileId, fileRecord } from '#shared/domain/testing/files.ts';
import { type Library, LibraryError } from '../../api/library-interface.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createUploadReceiver } from './upload-receiver.ts';

const BEGIN = { step: 'begin', name: 'a.gcode', sizeBytes: 4 } as const;
const chunk = (content: string) =>
  ({ step: 'chunk', bytes: new TextEncoder().encode(content).buffer }) as const;

/** Derives the id from the contents, like the real library. */
const readAll: Library['add'] = (_name, source) =>
  text(source).then(
    (content) => ({ file: fileRecord(content), created: true }),
    () => Promise.reject(new LibraryError('uploadInterrupted')),
  );

function setup(add = readAll) {
  const attach: Library['attach'] = async (name, source) => ({ name, id: `attached ${await text(source)}` });
  const { receive, close } = createUploadReceiver({ add, attach }, testLogger());
  const send = (step: UploadStep) =>
    new Promise<UploadReply | 'refused'>((resolve) => {
      if (!receive(step, resolve)) resolve('refused');
    });
  return { send, close };
}

it('abandons a cancelled upload and passes the next one on in order', async () => {
  const { send } = setup();
  for (const step of [BEGIN, chunk('xx')]) await send(step);
  expect(await send({ step: 'cancel' })).toEqual({ ok: false, error: 'uploadInterrupted' });
  for (const step of [BEGIN, chunk('ab'), chunk('cd')]) expect(await send(step)).toBeNull();
  expect(await send({ step: 'end' })).toEqual({ ok: true, id: fileId('abcd') });
});

it('abandons the upload when the page goes away', async () => {
  const add = vi.fn(readAll);
  const { send, close } = setup(add);
  await send(BEGIN);
  close();
  await expect(add.mock.results[0]!.value).rejects.toThrow(LibraryError);
});

it('holds back its reply until the library reads the chunk or fails', async () => {
  const { send } = setup(
    () => new Promise((_, reject) => setTimeout(reject, 60, new LibraryError('diskFull'))),
  );
  await send(BEGIN);
  expect(await send(chunk('x'.repeat(100_000)))).toEqual({ ok: false, error: 'diskFull' });
});

it('refuses steps out of turn', async () => {
  const { send, close } = setup();
  expect(await send(chunk('ab'))).toBe('refused');
  expect(await Promise.all([send(BEGIN), send(chunk('ab'))])).toEqual([null, 'refused']);
  expect(await send(BEGIN)).toBe('refused');
  close();
});

it('stores an attachment without adding it to the library', async () => {
  const { send } = setup();
  for (const step of [{ step: 'begin', name: 'a.pdf', sizeBytes: 2, attach: 'file' } as const, chunk('ab')])
    await send(step);
  expect(await send({ step: 'end' })).toEqual({ ok: true, id: 'attached ab' });
});
