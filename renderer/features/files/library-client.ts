/** Moves file contents between this page and its workstation, without holding a whole file in memory. */
import { z } from 'zod';
import type { Bridge } from '#shared/contract/bridge.ts';
import type { SaveParams } from '#shared/contract/import-export.ts';
import {
  formatLibraryError,
  isLibraryErrorCode,
  PLATE_FILE_NAME,
  type PlateDownload,
  ZipContents,
} from '#shared/contract/library.ts';
import { UPLOAD_CHUNK_BYTES } from '#shared/contract/limits.ts';
import type { Placement } from '#shared/domain/parts/schema.ts';
import {
  type Attach,
  downloadName,
  safeName,
  geometryName,
  geometryPath,
  type TransferError,
  type UploadResult,
} from '#shared/contract/uploads.ts';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { downloadUrl } from '../../lib/save-file.ts';
import type { Transport } from '../../net/transport.ts';

type UploadOptions = Readonly<{
  operator?: string;
  attach?: Attach | undefined;
  /** It is a template's ZIP file, which is kept whole. */
  template?: true;
  signal: AbortSignal;
  onProgress: (sentBytes: number) => void;
}>;

export type LibraryClient = Readonly<{
  /** Adds a file to the library. Call it for one file at a time. Never rejects; ignore the result after aborting. */
  upload: (file: File, options: UploadOptions) => Promise<UploadResult>;
  /** Saves a copy on this device, which with a placement is a model's geometry. Resolves with an error message, or null. */
  download: (file: LibraryFile, translator: Translator, placement?: Placement) => Promise<string | null>;
  /** Like `download`. It is only ever saved, since it may be a page with scripts. */
  downloadAttachment: (
    order: string,
    attachment: Attachment,
    translator: Translator,
  ) => Promise<string | null>;
  /** The same for a plate of models that wait to be sliced. */
  downloadPlate: (plate: PlateDownload, translator: Translator) => Promise<string | null>;
}>;

export function formatTransferError(translator: Translator, error: TransferError): string {
  return isLibraryErrorCode(error)
    ? formatLibraryError(translator, error)
    : translator.t(`files.errors.${error}`);
}

const Body = z
  .object({ id: z.string().optional(), code: z.string().optional(), zip: ZipContents.optional() })
  .catch({});
const STATUS_ERRORS: Readonly<Partial<Record<number, TransferError>>> = {
  0: 'unreachable',
  400: 'badRequest',
  401: 'unauthorized',
  403: 'forbidden',
  503: 'unavailable',
  504: 'unknownOutcome',
};

function toTransferError(status: number, body: unknown): TransferError {
  const { code } = Body.parse(body);
  return isLibraryErrorCode(code) ? code : (STATUS_ERRORS[status] ?? 'internal');
}

async function downloadFrom(url: string, name: string, translator: Translator): Promise<string | null> {
  try {
    // The browser streams a link to disk but does not say why one fails, so check it first.
    const response = await fetch(url);
    if (!response.ok)
      return formatTransferError(translator, toTransferError(response.status, await response.json()));
    await response.body?.cancel();
  } catch {
    return formatTransferError(translator, 'unreachable');
  }
  downloadUrl(name, url);
  return null;
}

/** The client for a browser. */
export const httpLibraryClient: LibraryClient = {
  upload: (file, { operator, attach, template, signal, onProgress }) =>
    new Promise((resolve) => {
      // `fetch` does not report upload progress.
      const request = new XMLHttpRequest();
      const query = new URLSearchParams({
        name: file.name,
        ...(attach === 'rest' && { attach: 'true' }),
        ...(template && { template: 'true' }),
      });
      request.open('POST', `/api/v2/${attach === 'file' ? 'attachments' : 'files'}?${query.toString()}`);
      request.responseType = 'json';
      request.setRequestHeader('content-type', 'application/octet-stream');
      if (operator !== undefined) request.setRequestHeader('operator', encodeURIComponent(operator));
      request.upload.onprogress = ({ loaded }) => onProgress(loaded);
      request.onloadend = () => {
        const { id, zip } = Body.parse(request.response);
        if (id !== undefined) resolve({ ok: true, id, ...(zip && { zip }) });
        else resolve({ ok: false, error: toTransferError(request.status, request.response) });
      };
      signal.addEventListener('abort', () => request.abort());
      request.send(file);
    }),
  download(file, translator, placement) {
    const url = placement
      ? `${geometryPath(file.id)}?scalePercent=${placement.scalePercent}&down=${placement.down}`
      : `/api/v2/files/${file.id}/content`;
    return downloadFrom(url, placement ? geometryName(file) : downloadName(file), translator);
  },
  downloadPlate({ part, order, slicer }, translator) {
    const query = new URLSearchParams({ slicer, ...(order && { order }) });
    return downloadFrom(
      `/api/v2/parts/${encodeURIComponent(part)}/plate?${query.toString()}`,
      PLATE_FILE_NAME,
      translator,
    );
  },
  downloadAttachment: (order, { id, name }, translator) =>
    downloadFrom(`/api/v2/orders/${encodeURIComponent(order)}/attachments/${id}`, safeName(name), translator),
};

/** The client for the app window. */
export function createDesktopLibraryClient(
  bridge: Pick<Bridge, 'upload'>,
  transport: Pick<Transport, 'request'>,
): LibraryClient {
  const save = (params: z.output<typeof SaveParams>, translator: Translator) =>
    transport.request('save', params).then(
      (saved) => (saved.outcome === 'failed' ? saved.message : null),
      () => formatTransferError(translator, 'internal'),
    );
  return {
    async upload(file, { operator, attach, template, signal, onProgress }) {
      let result = await bridge.upload({
        step: 'begin',
        name: file.name,
        sizeBytes: file.size,
        operator,
        attach,
        template,
      });
      for (let sent = 0; result === null; sent = Math.min(file.size, sent + UPLOAD_CHUNK_BYTES)) {
        onProgress(sent);
        const chunk = file.slice(sent, sent + UPLOAD_CHUNK_BYTES);
        const bytes = await chunk.arrayBuffer().catch(() => null);
        if (bytes === null || signal.aborted) {
          await bridge.upload({ step: 'cancel' });
          return { ok: false, error: 'cannotOpen' };
        }
        result = await bridge.upload(sent < file.size ? { step: 'chunk', bytes } : { step: 'end' });
      }
      return result;
    },
    download: ({ id }, translator, placement) => save({ kind: 'file', id, placement }, translator),
    downloadPlate: (plate, translator) => save({ kind: 'plate', ...plate }, translator),
    downloadAttachment: (order, { id }, translator) => save({ kind: 'attachment', order, id }, translator),
  };
}
