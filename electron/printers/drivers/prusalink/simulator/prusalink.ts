/** Serves a simulated printer over PrusaLink. Uploads, commands and endings follow Prusa's sources, not captures. */
import { STATUS_CODES } from 'node:http';
import type { Run, SimulatedPrinter, StoredFile } from '../../../simulator/printer.ts';
import {
  HOST,
  type HttpCall,
  type HttpReply,
  type PrinterServer,
  type ServerOptions,
  createHttpServer,
  listen,
  storeUpload,
} from '../../../simulator/server.ts';
import { authenticate } from './authentication.ts';

export type PrusaLinkOptions = ServerOptions &
  Readonly<{
    /** Defaults to `buddy`, or to `pi` if there is a camera, which only a Pi can serve. */
    board?: 'buddy' | 'pi';
    /** False accepts digest authentication only. */
    apiKey?: boolean;
  }>;

const STATES: Record<Run['state'], string> = {
  preparing: 'PRINTING',
  printing: 'PRINTING',
  paused: 'PAUSED',
  done: 'FINISHED',
  cancelled: 'STOPPED',
  failed: 'STOPPED',
  interrupted: 'IDLE',
};

const STATUSES = {
  stored: 201,
  started: 204,
  ignored: 204,
  removed: 204,
  fileMissing: 404,
  inUse: 409,
  busy: 409,
  notReady: 409,
  storageFull: 507,
};

const ok = (body: unknown): HttpReply => ({ status: 200, body });
const reply = (status: number): HttpReply =>
  status < 400
    ? { status }
    : { status, body: { title: `${status}: ${STATUS_CODES[status] ?? ''}`, message: '' } };

export async function servePrusaLink(
  printer: SimulatedPrinter,
  options: PrusaLinkOptions,
): Promise<PrinterServer> {
  const { secret, camera, board = camera ? 'pi' : 'buddy', apiKey = true, name: hostname } = options;
  const isPi = board === 'pi';
  const storage = isPi
    ? { path: '/local', name: 'PrusaLink gcodes', read_only: false }
    : { path: '/usb/', name: 'usb', read_only: false };
  const files = `/api/v1/files/${isPi ? 'local' : 'usb'}/`;
  const version = isPi
    ? {
        api: '0.9.0-legacy',
        server: '0.7.2 (simulated)',
        text: 'PrusaLink 0.7.2',
        original: `PrusaLink I3${options.model ?? 'MK3S'}`,
      }
    : { api: '2.0.0', server: '2.1.2 (simulated)', text: 'PrusaLink', nozzle_diameter: 0.4 };
  // The API allows for a job that has ended, but Buddy drops it.
  const job = () => (isPi ? printer.run : printer.active);

  const resources: Partial<Record<string, () => HttpReply>> = {
    '/api/version': () => ok({ ...version, hostname, capabilities: { 'upload-by-put': true } }),
    '/api/v1/info': () =>
      ok({ serial: options.identity, hostname, nozzle_diameter: 0.4, ...(!isPi && { mmu: false }) }),
    '/api/v1/storage': () =>
      ok({ storage_list: [{ ...storage, type: isPi ? 'LOCAL' : 'USB', available: true }] }),
    '/api/v1/status'() {
      const run = job();
      return ok({
        storage: isPi ? [storage] : storage,
        printer: describePrinter(printer),
        ...(run && { job: describeProgress(run) }),
      });
    },
    '/api/v1/job'() {
      const run = job();
      if (run === null) return reply(204);
      return ok({
        ...describeProgress(run),
        state: STATES[run.state],
        time_printing: Math.round(run.elapsedMs / 1000),
        file: describeFile(run.file, isPi),
      });
    },
    ...(isPi && {
      '/api/v1/cameras': () =>
        ok({ camera_list: camera ? [{ camera_id: 'simulated', connected: true }] : [] }),
      '/api/v1/cameras/snap': () =>
        camera ? { ...ok(camera()), headers: { 'content-type': 'image/jpeg' } } : reply(204),
    }),
  };
  const server = createHttpServer((call) => {
    const { pathname } = call.url;
    const refusal = authenticate(call, { secret, isPi, apiKey, now: printer.now });
    if (refusal) return refusal;
    if (pathname.startsWith(files))
      return handleFile(printer, call, decodeURIComponent(pathname.slice(files.length)), isPi);
    return call.method === 'GET' ? (resources[pathname]?.() ?? reply(404)) : commandJob(printer, call);
  });
  const { port, close } = await listen(server, printer, options.port);
  return { url: `http://${HOST}:${port}`, close };
}

function describePrinter({ run, active, halted, fault, nozzle, bed }: SimulatedPrinter) {
  let state = run ? STATES[run.state] : 'IDLE';
  if (active && fault) state = 'ATTENTION';
  if (halted) state = 'ERROR';
  return {
    state,
    temp_nozzle: nozzle.actual,
    target_nozzle: nozzle.target,
    temp_bed: bed.actual,
    target_bed: bed.target,
  };
}

function describeProgress({ id, progress, file, elapsedMs }: Run) {
  return {
    id,
    progress: Math.floor(progress * 100),
    time_remaining: Math.round((file.durationMs - elapsedMs) / 1000),
  };
}

function describeFile({ name, sizeBytes }: StoredFile, isPi: boolean) {
  const shortName = name.replace(/^([^.]{1,6}).*\.(\w{1,3})\w*$/, '$1~1.$2').toUpperCase();
  return { name: isPi ? name : shortName, display_name: name, size: sizeBytes };
}

function commandJob(printer: SimulatedPrinter, { method, url }: HttpCall): HttpReply {
  const job = `/api/v1/job/${printer.run?.id ?? 0}`;
  const commands = {
    [`PUT ${job}/pause`]: 'pause',
    [`PUT ${job}/resume`]: 'resume',
    [`DELETE ${job}`]: 'cancel',
  } as const;
  const command = commands[`${method} ${url.pathname}`];
  if (command === undefined) return reply(404);
  return reply(printer[command]() ? 204 : 409);
}

function handleFile(
  printer: SimulatedPrinter,
  { method, headers, body }: HttpCall,
  name: string,
  isPi: boolean,
): HttpReply {
  if (method === 'POST') return reply(STATUSES[printer.start(name)]);
  if (method === 'DELETE') return reply(STATUSES[printer.remove(name)]);
  const file = printer.files.get(name);
  if (method !== 'PUT') return file ? ok(describeFile(file, isPi)) : reply(404);
  if (headers['content-length'] === undefined) return reply(411);
  if (!/\.b?gcode$/i.test(name)) return reply(415);
  if (file && headers.overwrite !== '?1') return reply(409);
  const result = storeUpload(printer, name, body);
  if (result === 'stored' && headers['print-after-upload'] === '?1') printer.start(name);
  return reply(STATUSES[result]);
}
