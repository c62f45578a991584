/**
 * Serves a simulated printer over PrusaLink. The Pi follows PrusaLink 0.8.1 as it runs in electron/test/real/prusalink,
 * and Buddy follows the sources of firmware 6.3.
 */
import { STATUS_CODES } from 'node:http';
import { posix } from 'node:path';
import { z } from 'zod';
import type { Run, SimulatedPrinter, StoredFile } from '../../../simulator/printer.ts';
import {
  type HttpCall,
  type HttpReply,
  type PrinterServer,
  type ServerOptions,
  createHttpServer,
  listen,
  storeUpload,
} from '../../../simulator/server.ts';
import { authenticate } from './authentication.ts';
import { metaOf, pictureIn } from './meta.ts';

export type PrusaLinkOptions = ServerOptions &
  Readonly<{
    /** Defaults to `buddy`, or to `pi` if there is a camera, which only a Pi can serve. */
    board?: 'buddy' | 'pi';
    /** False accepts digest authentication only. */
    apiKey?: boolean;
    /** Makes Buddy hide the file that it prints, as it does with one from Prusa Connect. */
    locksPrint?: boolean;
  }>;

export type PrusaLinkServer = PrinterServer &
  Readonly<{
    /** Makes Buddy ask a question before its next print, as it does about the filament or the printer's model. */
    askBeforePrinting: () => void;
    /** Answers at the printer. */
    answer: (accept: boolean) => void;
  }>;

/** The folder that stands for an MK3's own card, whose files the Pi can name but not read. */
export const SD_CARD = 'SD Card/';

const Control = z.object({
  command: z.string(),
  targets: z.object({ tool0: z.number() }).optional(),
  target: z.number().optional(),
  factor: z.number().optional(),
});

/** How long the Pi shows a result, on the printer's clock. It refuses starts meanwhile. */
const RESULT_MS = 11_000;
/** How long the Pi takes to notice a new or deleted file, in real time. The real one takes up to a second. */
const INDEX_MS = 50;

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

/** The Pi's status omits a time of 0. */
const NO_TIME = { time_printing: undefined };

const isRecent = (change: Readonly<{ name: string; at: number }>, name: string) =>
  change.name === name && performance.now() - change.at < INDEX_MS;

const ok = (body: unknown): HttpReply => ({ status: 200, body });
const reply = (status: number): HttpReply =>
  status < 400
    ? { status }
    : { status, body: { title: `${status}: ${STATUS_CODES[status] ?? ''}`, message: '' } };

export async function servePrusaLink(
  printer: SimulatedPrinter,
  options: PrusaLinkOptions,
): Promise<PrusaLinkServer> {
  const { secret, camera, board = camera ? 'pi' : 'buddy', apiKey = true } = options;
  const isPi = board === 'pi';
  const link = new PrusaLink(printer, options, isPi);
  const server = createHttpServer(
    (call) =>
      authenticate(call, { secret, isPi, apiKey, uptimeMs: printer.now - printer.bootedAt }) ??
      link.handle(call),
  );
  // Buddy's server is part of the printer, and does not run on its error screen.
  server.prependListener('request', ({ socket }) => {
    if (!isPi && (!printer.powered || printer.halted)) socket.destroy();
  });
  const { port, close } = await listen(server, printer, options.port);
  return {
    url: `http://${printer.address}:${port}`,
    close,
    askBeforePrinting: () => {
      link.willAsk = true;
    },
    answer: (accept) => link.answer(accept),
  };
}

class PrusaLink {
  willAsk = false;
  readonly #printer: SimulatedPrinter;
  readonly #options: PrusaLinkOptions;
  readonly #isPi: boolean;
  readonly #files: string;
  #question: StoredFile | null = null;
  /** A declined job uses up an id. */
  #declined = 0;
  #upload = { name: '', at: 0 };
  #removal = { name: '', at: 0 };

  constructor(printer: SimulatedPrinter, options: PrusaLinkOptions, isPi: boolean) {
    this.#printer = printer;
    this.#options = options;
    this.#isPi = isPi;
    this.#files = `/api/v1/files/${isPi ? 'local' : 'usb'}/`;
  }

  answer(accept: boolean): void {
    const file = this.#asked();
    if (file === null) return;
    this.#printer.task = null;
    this.#question = null;
    if (accept) this.#printer.start(file.name);
    else this.#declined += 1;
  }

  handle(call: HttpCall): HttpReply {
    const path = decodeURIComponent(call.url.pathname);
    if (path.startsWith(this.#files)) return this.#handleFile(call, path.slice(this.#files.length));
    if (this.#isPi && call.method === 'POST' && path.startsWith('/api/printer/'))
      return this.#control(path, call);
    return call.method === 'GET' ? this.#get(path) : this.#commandJob(`${call.method} ${path}`);
  }

  #control(path: string, { body }: HttpCall): HttpReply {
    const printer = this.#printer;
    const { command, targets, target, factor } = Control.parse(JSON.parse(body.toString()));
    if (path.endsWith('/tool') && targets) printer.heat('nozzle', targets.tool0);
    else if (path.endsWith('/bed') && target !== undefined) printer.heat('bed', target);
    else if (command === 'speed') printer.setSpeed((factor ?? 100) / 100);
    else if (command === 'home' && this.#state() !== 'IDLE') return reply(409);
    else if (command === 'home') printer.home();
    return reply(204);
  }

  #get(path: string): HttpReply {
    const printer = this.#printer;
    const isPi = this.#isPi;
    const { name: hostname, identity: serial, model = 'MK3S', camera } = this.#options;
    const nozzle_diameter = (printer.nozzles[0]?.diameterUm ?? 400) / 1000;
    const storage = isPi
      ? { path: '/local', name: 'PrusaLink gcodes', read_only: false, free_space: printer.freeBytes }
      : { path: '/usb/', name: 'usb', read_only: false };
    const job = this.#job();
    switch (path) {
      case '/api/version':
        return ok({
          ...(isPi
            ? {
                api: '0.9.0-legacy',
                server: '0.7.2 (simulated)',
                text: 'PrusaLink 0.7.2',
                original: `PrusaLink I3${model}`,
              }
            : { api: '2.0.0', server: '2.1.2 (simulated)', text: 'PrusaLink', nozzle_diameter }),
          hostname,
          capabilities: { 'upload-by-put': true },
        });
      case '/api/v1/info': {
        const mmu = printer.slots.length === 5 && printer.nozzles.length === 1;
        return ok({ serial, hostname, nozzle_diameter, ...(!isPi && { mmu }) });
      }
      case '/api/v1/storage':
        return ok({
          storage_list: [{ ...storage, type: isPi ? 'LOCAL' : 'USB', available: this.#hasStorage() }],
        });
      case '/api/v1/status':
        return ok({
          storage: isPi ? [storage] : storage,
          printer: this.#describePrinter(),
          ...(job && { job: { ...job.progress, ...(isPi && !job.progress.time_printing && NO_TIME) } }),
        });
      case '/api/v1/job': {
        if (job === null) return reply(204);
        const state = isPi ? this.#state() : this.#state().replace('ATTENTION', 'PAUSED');
        return ok({
          ...job.progress,
          state,
          file: { ...this.#describeFile(job.file), path: this.#jobPath(job.file) },
        });
      }
      case '/api/v1/cameras':
        if (!isPi) return reply(404);
        return ok({ camera_list: camera ? [{ camera_id: 'simulated', connected: true }] : [] });
      case '/api/v1/cameras/snap':
        if (!isPi) return reply(404);
        return camera ? { ...ok(camera()), headers: { 'content-type': 'image/jpeg' } } : reply(204);
      default: {
        const files = [...printer.files.values()];
        const pictured = files.find((candidate) => this.#thumbnail(candidate) === path);
        const file = files.find((candidate) => this.#download(candidate) === path);
        const isLocked = this.#options.locksPrint && file === printer.active?.file;
        const body = pictured ? pictureIn(pictured) : isLocked ? null : file?.content;
        return body ? { ...ok(body), headers: { 'content-length': String(body.length) } } : reply(404);
      }
    }
  }

  /** A reboot ends the question. */
  #asked(): StoredFile | null {
    return this.#printer.task === null ? null : this.#question;
  }

  #hasStorage(): boolean {
    return this.#isPi || this.#printer.settings.hasStorage;
  }

  #state(): string {
    const { run, active, halted, fault, task, powered, now } = this.#printer;
    if (halted || !powered) return 'ERROR';
    if ((active && fault) || task?.kind === 'question') return 'ATTENTION';
    if (task && !active) return 'BUSY';
    const hasExpired = this.#isPi && now - (run?.endedAt ?? now) > RESULT_MS;
    return run && !hasExpired ? STATES[run.state] : 'IDLE';
  }

  #describePrinter() {
    const { nozzle, bed, halted, powered } = this.#printer;
    const trouble = halted ? 'Firmware detected a hardware issue' : 'Serial device does not exist';
    const isWell = powered && !halted;
    return {
      state: this.#state(),
      temp_nozzle: nozzle.actual,
      target_nozzle: nozzle.target,
      temp_bed: bed.actual,
      target_bed: bed.target,
      flow: Math.round(this.#printer.flow * 100),
      speed: Math.round(this.#printer.speed * 100),
      ...(this.#isPi && { status_printer: { ok: isWell, message: isWell ? 'OK' : trouble } }),
    };
  }

  /** Neither server has a job once the print has ended. */
  #job() {
    const { active, history } = this.#printer;
    const id = history.length + this.#declined;
    // Buddy's timer runs only during a print, and keeps its value until the next.
    const time_printing = Math.round((history.at(-1)?.elapsedMs ?? 0) / 1000);
    const asked = this.#asked();
    if (asked) return { file: asked, progress: { id: id + 1, progress: 0, time_printing } };
    if (active === null) return null;
    const { file, progress, elapsedMs } = active;
    if (this.#isPi && this.#state() === 'ATTENTION')
      return { file, progress: { id, progress: 0, time_printing: 0 } };
    const time_remaining = Math.round((file.durationMs - elapsedMs) / 1000);
    return { file, progress: { id, progress: Math.floor(progress * 100), time_remaining, time_printing } };
  }

  #describeFile(file: StoredFile) {
    const thumbnail = this.#isPi && pictureIn(file) === null ? null : this.#thumbnail(file);
    return {
      name: posix.basename(this.#isPi ? file.name : this.#shortName(file)),
      display_name: posix.basename(file.name),
      size: file.sizeBytes,
      refs: file.name.startsWith(SD_CARD)
        ? { download: null, thumbnail: null }
        : { download: this.#download(file), thumbnail },
      ...(this.#isPi && { meta: metaOf(file) }),
    };
  }

  #jobPath({ name }: StoredFile): string {
    if (name.startsWith(SD_CARD)) return `/${name}`;
    return this.#isPi ? `/PrusaLink gcodes/${name}` : posix.dirname(`/usb/${name}`);
  }

  #thumbnail(file: StoredFile): string {
    return this.#isPi
      ? `/api/thumbnails/PrusaLink gcodes/${file.name}.orig.png`
      : `/thumb/l${this.#download(file)}`;
  }

  /** FAT numbers the files whose names begin alike. */
  #shortName({ name }: StoredFile): string {
    const shorten = (long: string) =>
      long.replace(/([^./]{1,6})[^/]*\.(\w{1,3})\w*$/, (_, stem: string, type: string) =>
        `${stem}~.${type}`.toUpperCase(),
      );
    const alike = [...this.#printer.files.keys()].filter((other) => shorten(other) === shorten(name));
    return shorten(name).replace('~', `~${alike.indexOf(name) + 1}`);
  }

  #download(file: StoredFile): string {
    return this.#isPi
      ? `/api/files/local/PrusaLink gcodes/${file.name}/raw`
      : `/usb/${this.#shortName(file)}`;
  }

  #commandJob(request: string): HttpReply {
    const job = `/api/v1/job/${this.#job()?.progress.id ?? 0}`;
    const commands = {
      [`PUT ${job}/pause`]: 'pause',
      [`PUT ${job}/resume`]: 'resume',
      [`DELETE ${job}`]: 'cancel',
    } as const;
    const command = commands[request];
    if (command === undefined) return reply(404);
    // Only a person at the printer can continue, and only Buddy can be told to stop.
    if (this.#state() === 'ATTENTION' && (this.#isPi || command !== 'cancel')) return reply(409);
    if (this.#asked() === null) return reply(this.#printer[command]() ? 204 : 409);
    this.answer(false);
    return reply(204);
  }

  #handleFile(call: HttpCall, name: string): HttpReply {
    if (call.method === 'PUT') return this.#store(call, name);
    if ((this.#isPi && isRecent(this.#upload, name)) || !this.#hasStorage()) return reply(404);
    if (call.method === 'POST') return this.#start(name);
    if (call.method === 'DELETE') return this.#remove(name);
    const { files } = this.#printer;
    const file =
      files.get(name) ??
      [...files.values()].find((candidate) => !this.#isPi && this.#shortName(candidate) === name);
    return file ? ok(this.#describeFile(file)) : reply(404);
  }

  #remove(name: string): HttpReply {
    if (this.#isPi && isRecent(this.#removal, name) && !this.#printer.files.has(name)) return reply(500);
    const result = this.#printer.remove(name);
    if (result === 'removed') this.#removal = { name, at: performance.now() };
    return reply(STATUSES[result]);
  }

  #store({ headers, body }: HttpCall, name: string): HttpReply {
    const exists = this.#printer.files.has(name);
    if (headers['content-length'] === undefined) return reply(411);
    if (!this.#hasStorage()) return reply(507);
    const type = headers['content-type'];
    // For this type the Pi inspects the file under its final name, before it is there.
    if (this.#isPi && type === 'application/octet-stream') return reply(500);
    if (this.#isPi ? (type ?? 'text/x.gcode') !== 'text/x.gcode' : !/\.b?gcode$/i.test(name))
      return reply(415);
    if (exists && headers.overwrite !== '?1') return reply(409);
    const result = storeUpload(this.#printer, name, body);
    if (result === 'storageFull' && this.#isPi) return reply(500);
    if (result === 'stored' && headers['print-after-upload'] === '?1') this.#start(name);
    else if (!exists) this.#upload = { name, at: performance.now() };
    return reply(STATUSES[result]);
  }

  #start(name: string): HttpReply {
    const printer = this.#printer;
    const hasResult = ['FINISHED', 'STOPPED'].includes(this.#state());
    if (this.#isPi && hasResult) return reply(409);
    const file = printer.files.get(name);
    if (!this.willAsk || file === undefined || !(hasResult || this.#state() === 'IDLE'))
      return reply(STATUSES[printer.start(name)]);
    this.willAsk = false;
    this.#question = file;
    // Loading a file dismisses the last result.
    printer.run = null;
    printer.occupy('question');
    return reply(204);
  }
}
