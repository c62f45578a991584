/**
 * Streams a file from the page into the library. The page sends bytes and never a path, so it cannot make the main
 * process read a file that the user did not choose.
 */
import { PassThrough } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import type { ZipContents } from '#shared/contract/library.ts';
import type { UploadReply, UploadResult, UploadStep } from '#shared/contract/uploads.ts';
import { toFailure } from '../../api/clients/failures.ts';
import { type Library, LibraryError } from '../../api/library-interface.ts';
import type { Logger } from '../../platform/logging/logger.ts';

export type UploadReceiver = Readonly<{
  /** Handles a step. Returns false if it came out of turn, which the real UI never does. */
  receive: (step: UploadStep, reply: (reply: UploadReply) => void) => boolean;
  /** Cancels the upload in progress, if any. */
  close: () => void;
}>;

/** Keeps an upload at half of the IPC rate limit, however fast the disk is. */
const MIN_STEP_MS = 10;

type Upload = Readonly<{ source: PassThrough; result: Promise<UploadResult> }>;

/** Receives one upload at a time. */
export function createUploadReceiver(library: Pick<Library, 'add' | 'attach'>, log: Logger): UploadReceiver {
  let current: Upload | null = null;
  let busy = false;

  const begin = ({
    name,
    sizeBytes,
    operator,
    attach,
    template,
  }: Extract<UploadStep, { step: 'begin' }>): Upload => {
    // Errors reach the page through `result`.
    const source = new PassThrough().on('error', () => undefined);
    const options = { sizeBytes, operator };
    const added: Promise<Readonly<{ file: { id: string }; zip?: ZipContents }>> =
      attach === 'file'
        ? library.attach(name, source, options).then((file) => ({ file }))
        : library.add(name, source, { ...options, template, unpack: true, attachRest: attach === 'rest' });
    const result = added.then(
      ({ file, zip }): UploadResult => ({ ok: true, id: file.id, ...(zip && { zip }) }),
      (cause: unknown): UploadResult => {
        const error = cause instanceof LibraryError ? cause.code : toFailure(cause).code;
        if (error === 'internal') log.error({ err: cause }, 'Could not add a file.');
        return { ok: false, error };
      },
    );
    return { source, result };
  };

  return {
    receive(step, reply) {
      if (busy) return false;
      if (step.step === 'begin') {
        if (current !== null) return false;
        current = begin(step);
      }
      if (current === null) return false;
      busy = true;
      void Promise.all([advance(current, step), delay(MIN_STEP_MS)]).then(([result]) => {
        busy = false;
        if (result !== null) current = null;
        reply(result);
      });
      return true;
    },
    close: () => void current?.source.destroy(),
  };
}

/** Resolves once the library is ready for more, or has finished. */
async function advance({ source, result }: Upload, step: UploadStep): Promise<UploadReply> {
  switch (step.step) {
    case 'begin':
      return null;
    case 'chunk':
      return Promise.race([result, write(source, step.bytes)]);
    case 'end':
      source.end();
      return result;
    case 'cancel':
      source.destroy();
      return result;
  }
}

const write = (source: PassThrough, bytes: ArrayBuffer) =>
  new Promise<null>((resolve) => source.write(new Uint8Array(bytes), () => resolve(null)));
