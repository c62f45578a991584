/**
 * The statuses, cameras and recordings of printers, and the pictures of prints. The rows in `shared/contract/requests.ts`
 * declare their other routes.
 */
import type { FastifyRequest } from 'fastify';
import { z } from 'zod';
import { CAMERA_STALE_MS, formatCameraProblem } from '#shared/contract/camera.ts';
import { PhotoOf } from '#shared/contract/print-files.ts';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, PrinterStatus } from '#shared/contract/printer-status.ts';
import {
  RECORDING_FILE_NAME,
  type RecordingAction,
  RecordingSeconds,
  RecordingStatus,
} from '#shared/contract/recordings.ts';
import { SERVICE_ROWS } from '#shared/contract/requests.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { problemToHttpError } from './errors.ts';
import { allowEmptyBody, requirePrint, requirePrinter } from './requests.ts';
import { Binary, IdParams, LOCAL_READ, mediaResponse, problems, ReadQuery } from './schemas.ts';

const PATH = '/api/v2/printers/:id';
/** A video's keyframes can be ten seconds apart. */
const CAMERA_WAIT_MS = 12_000;
const Status = PrinterStatus.meta({ id: 'PrinterStatus' });

const NOT_CONNECTED = {
  ...OFFLINE_REPORT,
  ...NO_CONNECTION_STATUS,
  problem: { code: 'notConnected', detail: '' },
  owner: null,
  updatedAt: null,
  stale: false,
} as const;

export function registerStatuses(app: ZodApp): void {
  app.get('/api/v2/printer-statuses', {
    schema: {
      summary: 'List the live status of all connected printers.',
      ...LOCAL_READ,
      response: { 200: z.object({ items: z.array(Status) }), ...problems() },
    },
    handler: ({ workstation }) => ({ items: [...workstation.printers.statuses().values()] }),
  });
  app.get(`${PATH}/status`, {
    schema: {
      summary: "Get a printer's live status.",
      ...LOCAL_READ,
      params: IdParams,
      response: { 200: Status, ...problems(404) },
    },
    handler: async ({ workstation, params: { id } }) => {
      await requirePrinter(workstation, id);
      return workstation.printers.statuses().get(id) ?? { ...NOT_CONNECTED, printer: id };
    },
  });
}

export function registerCamera(app: ZodApp): void {
  app.get(`${PATH}/camera`, {
    schema: {
      summary: "Get the latest picture from a printer's camera, as JPEG, PNG, WebP, GIF or BMP.",
      description:
        'The `Age` header is its age in seconds. Returns 404 if there is no camera, and 502 if it sends no pictures.',
      params: IdParams,
      response: { 200: mediaResponse('image/*', Binary), ...problems(404, 502) },
    },
    handler: async ({ workstation, params }, reply) => {
      await requirePrinter(workstation, params.id);
      const { camera, cameraObstacle } =
        workstation.printers.statuses().get(params.id) ?? NO_CONNECTION_STATUS;
      if (!camera)
        throw new HttpError(
          404,
          cameraObstacle ? ENGLISH.t(`cameras.${cameraObstacle}`) : 'This printer reports no camera.',
          {},
          'noCamera',
        );
      const { frame, problem } = await workstation.request('cameraView', {
        printer: params.id,
        size: 'large',
        waitMs: CAMERA_WAIT_MS,
      });
      if (frame === null || frame.ageMs > CAMERA_STALE_MS)
        throw new HttpError(502, formatCameraProblem(ENGLISH, problem), {}, 'noPicture');
      return reply
        .type(frame.type)
        .headers({ 'cache-control': 'no-store', age: Math.floor(frame.ageMs / 1000) })
        .send(Buffer.from(frame.bytes));
    },
  });
}

export function registerRecording(app: ZodApp): void {
  const config = { permission: SERVICE_ROWS.record.permission };
  const failures = problems(404, 409, 502, 504);
  const schema = { params: IdParams, response: { 200: RecordingStatus, ...failures } };
  const missing = (message: string) => new HttpError(404, message, {}, 'noRecording');
  async function record(
    { workstation, params }: FastifyRequest<{ Params: { id: string } }>,
    action: RecordingAction,
  ) {
    await requirePrinter(workstation, params.id);
    const result = await workstation.request('record', { ...action, printer: params.id });
    if (!result.ok) throw problemToHttpError(result.problem);
    if (result.recording === null) throw missing('This printer has no recording.');
    return result.recording;
  }
  app.post(`${PATH}/recording`, {
    config,
    schema: {
      summary: "Start recording a printer's traffic.",
      description: 'Replaces a finished recording. A running recording continues unchanged.',
      body: z.strictObject({ seconds: RecordingSeconds }),
      ...schema,
    },
    preValidation: allowEmptyBody,
    handler: (request) => record(request, { action: 'start', ...request.body }),
  });
  app.get(`${PATH}/recording`, {
    config,
    schema: { summary: "Get the state of a printer's recording.", ...schema },
    handler: (request) => record(request, { action: 'status' }),
  });
  app.post(`${PATH}/recording/stop`, {
    config,
    schema: { summary: 'Finish a recording early.', ...schema },
    handler: (request) => record(request, { action: 'stop' }),
  });
  app.get(`${PATH}/recording/file`, {
    config,
    schema: {
      summary:
        'Download a finished recording as JSON lines, without keys, serial numbers, addresses or names.',
      params: IdParams,
      querystring: ReadQuery,
      response: { 200: mediaResponse('application/x-ndjson'), ...problems(404) },
    },
    handler: async ({ workstation, params }, reply) => {
      await requirePrinter(workstation, params.id);
      const text = await workstation.request('readRecording', { printer: params.id });
      if (text === null) throw missing('This printer has no finished recording.');
      return reply
        .type('application/x-ndjson')
        .headers({
          'cache-control': 'no-store',
          'content-disposition': `attachment; filename="${RECORDING_FILE_NAME}"`,
        })
        .send(text);
    },
  });
}

export function registerPrintPictures(app: ZodApp): void {
  app.get('/api/v2/prints/:id/thumbnail', {
    schema: {
      summary: "Get a print's picture.",
      description:
        'The picture comes from the library, or else from the printer while it still has the file.',
      params: IdParams,
      response: { 200: mediaResponse('image/*', Binary), ...problems(404) },
    },
    handler: async ({ workstation, params }, reply) => {
      await requirePrint(workstation, params.id);
      const picture = await workstation.request('printThumbnail', { print: params.id });
      if (picture === null) throw new HttpError(404, 'This print has no picture.', {}, 'noThumbnail');
      return reply.type(picture.type).header('cache-control', 'private, max-age=3600').send(picture.bytes);
    },
  });
  app.get('/api/v2/prints/:id/photo', {
    schema: {
      summary: "Get the photo that the printer's camera took when the print ended, or raised its alarm.",
      description:
        "The photo exists once the print's `photoAt` is set, a few seconds after the end, and until newer photos need the space.",
      params: IdParams,
      querystring: z.object({ of: PhotoOf.default('end') }),
      response: { 200: mediaResponse('image/*', Binary), ...problems(404) },
    },
    handler: async ({ workstation, params, query }, reply) => {
      await requirePrint(workstation, params.id);
      const photo = await workstation.request('printPhoto', { print: params.id, of: query.of });
      if (photo === null) throw new HttpError(404, 'This print has no photo.', {}, 'noPhoto');
      return reply.type(photo.type).header('cache-control', 'private, max-age=3600').send(photo.bytes);
    },
  });
}
