/** Connections, live status and control of printers. Their records have the same routes as any other collection. */
import type { FastifyRequest, preValidationHookHandler } from 'fastify';
import { z } from 'zod';
import {
  ConnectionInput,
  ConnectionTest,
  CONTROL_ACTIONS,
  controlFields,
  ControlRequest,
  PrintObjects,
  TemperatureSample,
} from '#shared/contract/printer-control.ts';
import { CAMERA_STALE_MS, formatCameraProblem } from '#shared/contract/camera.ts';
import { type ControlAction, CONTROLS } from '#shared/contract/controls.ts';
import { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import {
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type PrinterProblem,
  PrinterStatus,
} from '#shared/contract/printer-status.ts';
import {
  RECORDING_FILE_NAME,
  type RecordingAction,
  RecordingSeconds,
  RecordingStatus,
} from '#shared/contract/recordings.ts';
import { RECORDS, writeResponseSchema } from '#shared/contract/v2.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { Id } from '#shared/domain/text.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { findRecord } from './collections.ts';
import { refusalToHttpError, translatorFor } from './errors.ts';
import { Binary, IdParams, mediaResponse, OperatorHeaders, problems, ReadQuery } from './schemas.ts';

const PATH = '/api/v2/printers/:id';
const LOCAL = 'This is always a local read, so it works while the shop is read-only.';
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

export function registerPrinters(app: ZodApp): void {
  registerConnections(app);
  registerStatuses(app);
  registerCamera(app);
  registerRecording(app);
  registerObjects(app);
  for (const action of CONTROL_ACTIONS) registerControl(app, action);
}

function registerConnections(app: ZodApp): void {
  const config = { permission: 'printers.manage' } as const;
  const write = {
    params: IdParams,
    headers: OperatorHeaders,
    response: { 200: writeResponseSchema(RECORDS.printers), ...problems(404, 409, 422, 504) },
  };
  app.put(`${PATH}/connection`, {
    config,
    schema: {
      summary: 'Connect a printer, or change its connection.',
      description: 'The printer need not be online. Its plate counts as occupied until someone clears it.',
      body: ConnectionInput,
      ...write,
    },
    handler: async (request) => {
      const { workstation, params, body, headers } = request;
      return toResponse(
        request,
        await workstation.printers.setConnection(params.id, body, { operator: headers.operator }),
      );
    },
  });
  app.delete(`${PATH}/connection`, {
    config,
    schema: { summary: 'Disconnect a printer and delete its key.', ...write },
    handler: async (request) => {
      const { workstation, params, headers } = request;
      return toResponse(
        request,
        await workstation.printers.setConnection(params.id, null, { operator: headers.operator }),
      );
    },
  });
  app.get('/api/v2/discovered-printers', {
    config,
    schema: {
      summary: "Search this workstation's networks for printers, by mDNS and SSDP.",
      description: 'The search continues for 20 seconds. Ask again for printers that answer late.',
      response: { 200: z.object({ items: z.array(DiscoveredPrinter) }), ...problems() },
    },
    handler: async ({ workstation }) => ({ items: [...(await workstation.printers.discover())] }),
  });
  app.post('/api/v2/connection-tests', {
    config,
    schema: {
      summary: 'Try a printer connection from this workstation without saving it.',
      description: 'A failed test is a 200 with `ok: false`.',
      body: ConnectionInput.safeExtend({
        printer: Id.optional().meta({
          description:
            "Without `secret`, uses this printer's stored key if the kind and address are the same.",
        }),
      }),
      response: { 200: ConnectionTest, ...problems() },
    },
    handler: ({ workstation, body: { printer, ...input } }) => workstation.printers.test(input, printer),
  });
}

function registerStatuses(app: ZodApp): void {
  const read = { description: LOCAL, querystring: ReadQuery };
  app.get('/api/v2/printer-statuses', {
    schema: {
      summary: 'List the live status of all connected printers.',
      ...read,
      response: { 200: z.object({ items: z.array(Status) }), ...problems() },
    },
    handler: ({ workstation }) => ({ items: [...workstation.printers.statuses().values()] }),
  });
  app.get(`${PATH}/status`, {
    schema: {
      summary: "Get a printer's live status.",
      ...read,
      params: IdParams,
      response: { 200: Status, ...problems(404) },
    },
    handler: async (request) => {
      const { id } = request.params;
      await requirePrinter(request, id);
      return request.workstation.printers.statuses().get(id) ?? { ...NOT_CONNECTED, printer: id };
    },
  });
  app.get(`${PATH}/temperatures`, {
    schema: {
      summary: "List a printer's temperatures over the last 20 minutes, oldest first.",
      ...read,
      params: IdParams,
      response: { 200: z.object({ items: z.array(TemperatureSample) }), ...problems(404) },
    },
    handler: async (request) => {
      await requirePrinter(request, request.params.id);
      return { items: [...request.workstation.printers.temperatures(request.params.id)] };
    },
  });
}

function registerCamera(app: ZodApp): void {
  app.get(`${PATH}/camera`, {
    schema: {
      summary: "Get the latest picture from a printer's camera.",
      description:
        'The `Age` header is its age in seconds. Returns 404 if there is no camera, and 502 if it sends no pictures.',
      params: IdParams,
      response: { 200: mediaResponse('image/jpeg', Binary), ...problems(404, 502) },
    },
    handler: async (request, reply) => {
      const { workstation, params } = request;
      await requirePrinter(request, params.id);
      const { camera, cameraObstacle } =
        workstation.printers.statuses().get(params.id) ?? NO_CONNECTION_STATUS;
      if (!camera)
        throw new HttpError(
          404,
          cameraObstacle ? ENGLISH.t(`cameras.${cameraObstacle}`) : 'This printer reports no camera.',
          {},
          'noCamera',
        );
      const { frame, problem } = await workstation.printers.camera(params.id, 'large', CAMERA_WAIT_MS);
      if (frame === null || frame.ageMs > CAMERA_STALE_MS)
        throw new HttpError(502, formatCameraProblem(ENGLISH, problem), {}, 'noPicture');
      return reply
        .type('image/jpeg')
        .headers({ 'cache-control': 'no-store', age: Math.floor(frame.ageMs / 1000) })
        .send(Buffer.from(frame.jpeg));
    },
  });
}

const allowEmptyBody: preValidationHookHandler = (request, _reply, done) => {
  request.body ??= {};
  done();
};

function registerRecording(app: ZodApp): void {
  const config = { permission: 'settings.manage' } as const;
  const failures = problems(404, 409, 502, 504);
  const schema = { params: IdParams, response: { 200: RecordingStatus, ...failures } };
  const missing = (message: string) => new HttpError(404, message, {}, 'noRecording');
  async function record(request: Pick<FastifyRequest, 'workstation'>, id: string, action: RecordingAction) {
    await requirePrinter(request, id);
    const result = await request.workstation.printers.record(id, action);
    if (!result.ok) throw problemToHttpError(result.problem);
    if (result.recording === null) throw missing('This printer has no recording.');
    return result.recording;
  }
  app.post(`${PATH}/recording`, {
    config,
    schema: {
      summary: "Start recording a printer's traffic.",
      description: 'It replaces a finished recording. One that is still running continues unchanged.',
      body: z.strictObject({ seconds: RecordingSeconds }),
      ...schema,
    },
    preValidation: allowEmptyBody,
    handler: (request) => record(request, request.params.id, { action: 'start', ...request.body }),
  });
  app.get(`${PATH}/recording`, {
    config,
    schema: { summary: "Get the state of a printer's recording.", ...schema },
    handler: (request) => record(request, request.params.id, { action: 'status' }),
  });
  app.post(`${PATH}/recording/stop`, {
    config,
    schema: { summary: 'Finish a recording early.', ...schema },
    handler: (request) => record(request, request.params.id, { action: 'stop' }),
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
    handler: async (request, reply) => {
      await requirePrinter(request, request.params.id);
      const text = await request.workstation.printers.readRecording(request.params.id);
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

function registerObjects(app: ZodApp): void {
  app.get(`${PATH}/objects`, {
    config: { permission: 'prints.control' },
    schema: {
      summary: 'List the objects of the current print, for `skip-objects`.',
      description: "After a 504, the print's file is still being read. Ask again.",
      params: IdParams,
      response: { 200: PrintObjects, ...problems(404, 409, 502, 504) },
    },
    handler: async (request) => {
      await requirePrinter(request, request.params.id);
      const result = await request.workstation.printers.objects(request.params.id);
      if (!result.ok) throw problemToHttpError(result.problem);
      const { ok, ...objects } = result;
      return objects;
    },
  });
}

function registerControl(app: ZodApp, action: ControlAction): void {
  app.post(`${PATH}/${action}`, {
    config: { permission: 'prints.control' },
    schema: {
      summary: CONTROLS[action].summary,
      description:
        'Every control but `preheat` and `set-power` works while the shop is read-only. The status lists the available `controls`, and shows the effect. After a 502 or 504, the printer may still have received the command.',
      params: IdParams,
      headers: OperatorHeaders,
      body: z.strictObject(controlFields(action)),
      response: { 204: z.undefined(), ...problems(404, 409, 422, 502, 504) },
    },
    preValidation: allowEmptyBody,
    handler: async (request, reply) => {
      const { workstation, params, body, headers } = request;
      await requirePrinter(request, params.id);
      const control = ControlRequest.parse({ ...body, action });
      const result = await workstation.printers.control(params.id, control, { operator: headers.operator });
      if (!result.ok) throw problemToHttpError(result.problem);
      return reply.code(204).send();
    },
  });
}

const PROBLEM_STATUS: Readonly<Partial<Record<PrinterProblem['code'], number>>> = {
  notConnected: 409,
  notPrinting: 409,
  controlOff: 409,
  unsupportedControl: 409,
  notReady: 409,
  busy: 409,
  refused: 409,
  switchedOff: 409,
  fileMissing: 409,
  printing: 409,
  held: 409,
  plateNotClear: 409,
  plateUnknown: 409,
  lastObject: 409,
  noPlug: 409,
  plugChanged: 409,
  noRelay: 422,
  plugSwitching: 409,
  plugLoaded: 409,
  hot: 409,
  notKnownIdle: 409,
  outOfRange: 422,
  unknownObject: 422,
  readOnly: 503,
  timeout: 504,
  noEffect: 504,
};

export function problemToHttpError(problem: PrinterProblem): HttpError {
  const { code, detail } = problem;
  return new HttpError(PROBLEM_STATUS[code] ?? 502, formatPrinterProblem(ENGLISH, problem), {}, code, {
    params: { detail },
  });
}

/** Catches up before it reports a 404, in case the printer was just added on another workstation. */
export async function requirePrinter(
  { workstation }: Pick<FastifyRequest, 'workstation'>,
  id: string,
): Promise<void> {
  if (workstation.shop.printers.has(id)) return;
  await workstation.barrier().catch((cause: unknown) => {
    if (!(cause instanceof Unavailable)) throw cause;
  });
  if (!workstation.shop.printers.has(id))
    throw refusalToHttpError({ code: 'notFound', params: { kind: 'printer', id } });
}

export function toResponse(
  { workstation: { shop } }: Pick<FastifyRequest, 'workstation'>,
  result: CommandResult,
) {
  if (!result.ok) throw refusalToHttpError(result.refusal, translatorFor(shop));
  return { id: result.id, entity: findRecord(shop, 'printers', result.id) ?? null };
}
