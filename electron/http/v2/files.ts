/** Uploads and downloads of library files and attachments. Library files' records have the same routes as any other collection. */
import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { create as contentDisposition } from 'content-disposition';
import type { FastifyReply } from 'fastify';
import { z } from 'zod';
import {
  type LibraryErrorCode,
  PLATE_FILE_NAME,
  PlateDownload,
  ZipContents,
} from '#shared/contract/library.ts';
import { downloadName, geometryName, safeName } from '#shared/contract/uploads.ts';
import { LibraryFile } from '#shared/contract/v2.ts';
import type { Principal } from '#shared/domain/access/permissions.ts';
import { Attachment } from '#shared/domain/files/attachment-schema.ts';
import { AS_DRAWN, SliceSettings } from '#shared/domain/parts/schema.ts';
import { Tags } from '#shared/domain/text.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { createConcurrencyLimit, type Quota } from '../concurrency-limit.ts';
import { HttpError } from '../errors.ts';
import { allowSlowBody } from '../plugins/protocol.ts';
import { OWN_RECORDS } from '../plugins/authentication.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { abortWhenStalled, onResponseClosed } from '../responses.ts';
import { locationOf, presentFile } from './collections.ts';
import { Binary, IdParams, mediaResponse, OperatorHeaders, problems } from './schemas.ts';
import { requirePlate } from '../../api/clients/files.ts';

/** On one server. Each holds a buffer and an open file. */
export const UPLOADS: Quota = { of: 'uploads', max: 64, share: 4 };
const BYTES = 'application/octet-stream';

export const LIBRARY_STATUS: Readonly<Record<LibraryErrorCode, number>> = {
  badFileName: 400,
  uploadInterrupted: 400,
  fileNotFound: 404,
  attachmentNotFound: 404,
  noThumbnail: 404,
  fileTooLarge: 413,
  emptyFile: 422,
  notSliced: 422,
  notModel: 422,
  emptyModel: 422,
  modelTooComplex: 422,
  unsupportedFile: 422,
  damagedFile: 422,
  unsafeArchive: 422,
  nothingInZip: 422,
  templateZipTooLarge: 422,
  tooManyInZip: 422,
  fileUnavailable: 503,
  diskFull: 507,
};

/** Uses a separate scope, because an upload is streamed instead of parsed. */
export function registerFiles(app: ZodApp): void {
  void app.register((scope, _options, done) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser('*', (_request, body, parsed) => parsed(null, body));
    scope.setErrorHandler((error) => {
      if (!(error instanceof LibraryError)) throw error;
      const { code, message } = error;
      throw new HttpError(
        LIBRARY_STATUS[code],
        message,
        code === 'fileTooLarge' ? { connection: 'close' } : {},
        code,
      );
    });
    registerUploads(scope);
    registerDownloads(scope);
    done();
  });
}

function registerUploads(app: ZodApp): void {
  const limit = createConcurrencyLimit(UPLOADS);
  async function receive<R>(
    principal: Principal,
    raw: IncomingMessage,
    store: (source: AsyncIterable<Uint8Array>) => Promise<R>,
  ) {
    const release = limit.acquire(principal);
    allowSlowBody(raw);
    try {
      return await store(raw.iterator({ destroyOnReturn: false }) as AsyncIterable<Uint8Array>);
    } finally {
      release();
      // A browser reads an error response only after it has sent the whole body.
      raw.resume();
    }
  }

  app.post('/api/v2/files', {
    config: { permission: 'files.upload' },
    schema: {
      summary: 'Add a sliced file or a model (STL, OBJ, 3MF or STEP) to the library.',
      description: [
        'The body is the file itself, up to 2 GB, with any Content-Type. Its ID is its SHA-256 hash.',
        'If `name` ends in `.zip`, the files in it are added. The response is then for the first, and `zip` lists them all.',
        'The response is sent once a second workstation has a copy, if one is reachable.',
        'No `Idempotency-Key` is needed: the same bytes return the existing file, with its name and tags unchanged.',
      ].join(' '),
      consumes: [BYTES],
      querystring: z.strictObject({
        name: z.string(),
        tag: z
          .preprocess((tags) => [tags].flat(), Tags)
          .optional()
          .meta({ description: 'Can be repeated.' }),
        attach: z
          .enum(['true', 'false'])
          .optional()
          .meta({ description: "Keeps a ZIP file's other files, for an order's `attachments`." }),
        template: z.enum(['true', 'false']).optional().meta({
          description: 'Keeps a ZIP file whole, as the `zip` of a template. Needs an admin.',
        }),
      }),
      headers: OperatorHeaders,
      body: Binary,
      response: {
        201: z.object({
          id: z.string(),
          created: z.boolean(),
          entity: LibraryFile,
          zip: ZipContents.optional(),
        }),
        ...problems(413, 415, 422, 504, 507),
      },
    },
    onRequest: acceptAnyType,
    handler: ({ workstation, raw, query, headers: { operator } }, reply) =>
      receive(workstation.principal, raw, async (source) => {
        const { file, created, zip } = await workstation.library.add(query.name, source, {
          operator,
          tags: query.tag,
          sizeBytes: declaredSize(raw),
          unpack: true,
          attachRest: query.attach === 'true',
          template: query.template === 'true',
        });
        reply.code(201).header('location', locationOf('files', file.id));
        return { id: file.id, created, entity: presentFile(workstation.shop, file), zip };
      }),
  });

  app.post('/api/v2/attachments', {
    config: { permission: 'files.upload' },
    schema: {
      summary: 'Upload a drawing, a note or any other file for an order.',
      description:
        "The body is the file itself, up to 2 GB. List the response in an order's `attachments` within 8 days, or the file is deleted.",
      consumes: [BYTES],
      querystring: z.strictObject({ name: z.string() }),
      headers: OperatorHeaders,
      body: Binary,
      response: { 201: Attachment, ...problems(413, 415, 422, 504, 507) },
    },
    onRequest: acceptAnyType,
    handler: ({ workstation, raw, query, headers: { operator } }, reply) =>
      receive(workstation.principal, raw, async (source) => {
        const attachment = await workstation.library.attach(query.name, source, {
          operator,
          sizeBytes: declaredSize(raw),
        });
        reply.code(201);
        return attachment;
      }),
  });
}

/** Form types are safe to accept: browsers send Origin with every POST, and the server has checked it. */
function acceptAnyType(
  { raw: { headers } }: Readonly<{ raw: IncomingMessage }>,
  _reply: unknown,
  done: (error?: Error) => void,
): void {
  if (/^multipart\/.*boundary=/i.test(headers['content-type'] ?? ''))
    return done(new HttpError(415, 'Send the file itself as the body, not a multipart form.'));
  // Fastify would reject a malformed type.
  headers['content-type'] = BYTES;
  done();
}

function declaredSize({ headers }: IncomingMessage): number | undefined {
  return headers['content-length'] === undefined ? undefined : Number(headers['content-length']);
}

function sendDownload(reply: FastifyReply, name: string, sizeBytes: number, stream: Readable) {
  onResponseClosed(reply.raw, () => stream.destroy());
  abortWhenStalled(reply.raw);
  const fallback = name.replace(/[^ -~]/g, '_');
  return reply
    .type(BYTES)
    .headers({ 'content-length': sizeBytes, 'content-disposition': contentDisposition(name, { fallback }) })
    .send(stream);
}

function registerDownloads(app: ZodApp): void {
  app.get('/api/v2/files/:id/content', {
    config: OWN_RECORDS,
    schema: {
      summary: 'Download a library file.',
      description: 'The contents are verified first, and fetched from another workstation if necessary.',
      params: IdParams,
      response: { 200: mediaResponse(BYTES, Binary), ...problems(404, 507) },
    },
    handler: async ({ workstation, params }, reply) => {
      const { file, stream } = await workstation.library.openContent(params.id);
      return sendDownload(reply, downloadName(file), file.sizeBytes, stream);
    },
  });

  app.get('/api/v2/orders/:id/attachments/:attachment', {
    config: OWN_RECORDS,
    schema: {
      summary: "Download one of an order's attachments.",
      params: IdParams.extend({ attachment: z.string() }),
      response: { 200: mediaResponse(BYTES, Binary), ...problems(404, 507) },
    },
    handler: async ({ workstation, params }, reply) => {
      const { name, sizeBytes, stream } = await workstation.library.openAttachment(
        params.id,
        params.attachment,
      );
      return sendDownload(reply, safeName(name), sizeBytes, stream);
    },
  });

  app.get('/api/v2/files/:id/geometry', {
    config: OWN_RECORDS,
    schema: {
      summary: "Download a model's geometry, without anything else that its file holds.",
      description: 'A binary STL in millimetres. For a STEP file, a copy without its names and references.',
      params: IdParams,
      querystring: z.strictObject({
        scalePercent: z.coerce.number().pipe(SliceSettings.shape.scalePercent).default(AS_DRAWN.scalePercent),
        down: SliceSettings.shape.down.default(AS_DRAWN.down),
      }),
      response: { 200: mediaResponse(BYTES, Binary), ...problems(404, 422, 507) },
    },
    handler: async ({ workstation, params, query }, reply) => {
      const { file, sizeBytes, stream } = await workstation.library.openGeometry(params.id, query);
      return sendDownload(reply, geometryName(file), sizeBytes, stream);
    },
  });

  app.get('/api/v2/parts/:id/plate', {
    config: { permission: 'shop.view' },
    schema: {
      summary:
        "Download a part's model as a 3MF, arranged with other models that wait to be sliced in the same filament.",
      description: 'Upload the sliced file under any name. Jobs are then queued for the orders on the plate.',
      params: IdParams,
      querystring: PlateDownload.strict(),
      response: { 200: mediaResponse(BYTES, Binary), ...problems(404, 422, 507) },
    },
    handler: async ({ workstation, params, query }, reply) => {
      const placed = requirePlate(workstation.shop, { ...query, part: params.id });
      const { sizeBytes, stream } = await workstation.library.openPlate(placed, query.slicer);
      return sendDownload(reply, PLATE_FILE_NAME, sizeBytes, stream);
    },
  });

  app.get('/api/v2/files/:id/thumbnail', {
    config: OWN_RECORDS,
    schema: {
      summary: 'Get the picture of a plate, as PNG or JPEG.',
      params: IdParams,
      querystring: z.strictObject({
        plate: z.coerce
          .number()
          .int()
          .min(1)
          .optional()
          .meta({ description: 'Counted from 1. Defaults to the first plate with a picture.' }),
      }),
      response: { 200: mediaResponse('image/*', Binary), ...problems(404, 507) },
    },
    handler: async ({ workstation, params, query }, reply) => {
      const { type, bytes } = await workstation.library.openThumbnail(params.id, query.plate);
      return reply.type(type).header('cache-control', 'private, max-age=31536000, immutable').send(bytes);
    },
  });
}
