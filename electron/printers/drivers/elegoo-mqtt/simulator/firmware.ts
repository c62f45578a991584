/** The part of a Centauri Carbon 2 that answers registered clients and pushes deltas. */
import { isDeepStrictEqual } from 'node:util';
import { readJson } from '../../../../platform/json.ts';
import type { SimulatedPrinter, StartResult } from '../../../simulator/printer.ts';
import type { ServerOptions } from '../../../simulator/server.ts';
import { type Config, Ping, Registration, Request } from './requests.ts';
import { canvasOf, detailsOf, statusOf, taskOf, TRAYS_PER_CANVAS } from './status.ts';

const MAX_CLIENTS = 4;
/** A client keeps its place for this long after its last `PING`, unless it disconnects properly. */
const REGISTRATION_MS = 65_000;
/** After three requests within `BURST_MS`, requests are carried out but not answered for `COOLDOWN_MS`. */
const BURST_MS = 2000;
const COOLDOWN_MS = 5000;
const START_CODES: Record<StartResult, number> = {
  started: 0,
  ignored: 0,
  busy: 1009,
  notReady: 1009,
  fileMissing: 1021,
};
const ENDINGS: Partial<Record<string, number>> = { done: 2077, cancelled: 2504 };
/** The fields that no delta includes. */
const UNPUSHED = ['state', 'filename', 'uuid'];

export type FirmwareOptions = ServerOptions &
  Readonly<{
    /** The default is 02.01.00.00. Firmware before that neither lists nor deletes files. */
    version?: string;
  }>;

type Sections = Record<string, Record<string, unknown>>;
type Client = { pingedAt: number; askedAt: number[]; mutedUntil: number };

export class Firmware {
  /** What clients have sent that no source shows. Each also halts the printer. */
  readonly violations: string[] = [];
  /** Every valid request, in order. */
  readonly requests: Request[] = [];
  /** How many of the next deltas and answers get lost. */
  readonly losses = { deltas: 0, answers: 0 };
  /** The error code with which to refuse a method. */
  readonly refusals = new Map<number, number>();
  readonly #printer: SimulatedPrinter;
  readonly #options: FirmwareOptions;
  readonly #publish: (topic: string, message: object) => void;
  readonly #clients = new Map<string, Client>();
  #pushed: Sections;
  #deltaId = 0;

  /** @param publish gets topics below `elegoo/<serial number>/` */
  constructor(
    printer: SimulatedPrinter,
    options: FirmwareOptions,
    publish: (topic: string, message: object) => void,
  ) {
    this.#printer = printer;
    this.#options = options;
    this.#publish = publish;
    this.#pushed = this.#sections();
  }

  get model(): string {
    return this.#options.model ?? 'Centauri Carbon 2';
  }

  /** One slot is the spool holder. More, or any `changer`, are in as many Canvases as they need. */
  get #canvases(): number {
    const { length } = this.#printer.slots;
    return length > 1 || this.#options.changer ? Math.max(1, Math.ceil(length / TRAYS_PER_CANVAS)) : 0;
  }

  get #version(): string {
    return this.#options.version ?? '02.01.00.00';
  }

  reject(what: string): void {
    this.violations.push(what);
    this.#printer.halt({ kind: 'firmware', code: '', text: `No source shows this request: ${what}` });
  }

  receive(topic: string, payload: string): void {
    // Real time, because tests move the printer's clock by hours.
    const now = Date.now();
    for (const [id, { pingedAt }] of this.#clients)
      if (now - pingedAt > REGISTRATION_MS) this.#clients.delete(id);
    const message = readJson(payload);
    const id = /^([^/]+)\/api_request$/.exec(topic)?.[1];
    const registration = topic === 'api_register' ? Registration.safeParse(message).data : undefined;
    const request = Request.safeParse(message).data;
    if (registration) return this.#register(registration.client_id, registration.request_id, now);
    if (id === undefined || !(request ?? Ping.safeParse(message).success))
      return this.reject(`${topic} ${payload}`);
    const client = this.#clients.get(id);
    if (client === undefined) return;
    if (request === undefined) client.pingedAt = now;
    const answer = request ? this.#answer(request, client, now) : { type: 'PONG' };
    if (answer) this.#publish(`${id}/api_response`, answer);
  }

  disconnect(clientId: string): void {
    this.#clients.delete(clientId);
  }

  /** Call it after each of the printer's events. */
  notice(event: string): void {
    if (event === 'rebooted' || !this.#printer.powered) this.#clients.clear();
    const ending = event === 'ended' && ENDINGS[this.#printer.run?.state ?? ''];
    // The code of an ending shows only for a moment.
    if (ending)
      this.#push({
        ...this.#pushed,
        machine_status: { ...this.#pushed['machine_status'], sub_status: ending },
      });
    this.#push(this.#sections());
  }

  #sections(): Sections {
    const { active_canvas_id, active_tray_id, canvas_list } = canvasOf(this.#printer, this.#canvases);
    return { ...this.#status(), canvas_info: { active_canvas_id, active_tray_id, canvas_list } };
  }

  #status() {
    return statusOf(this.#printer, { canvases: this.#canvases, camera: this.#options.camera !== undefined });
  }

  #push(sections: Sections): void {
    const changes = Object.entries(sections).flatMap(([name, fields]) => {
      const changed = Object.entries(fields).filter(
        ([key, value]) => !UNPUSHED.includes(key) && !isDeepStrictEqual(value, this.#pushed[name]?.[key]),
      );
      return changed.length > 0 ? [[name, Object.fromEntries(changed)] as const] : [];
    });
    this.#pushed = sections;
    if (changes.length === 0) return;
    const delta = { id: ++this.#deltaId, method: 6000, result: Object.fromEntries(changes) };
    if (this.losses.deltas > 0) this.losses.deltas--;
    else this.#publish('api_status', delta);
  }

  #register(client_id: string, requestId: string, now: number): void {
    const hasRoom = this.#clients.has(client_id) || this.#clients.size < MAX_CLIENTS;
    if (hasRoom) this.#clients.set(client_id, { pingedAt: now, askedAt: [], mutedUntil: 0 });
    this.#publish(`${requestId}/register_response`, {
      client_id,
      error: hasRoom ? 'ok' : 'too many clients',
    });
  }

  #answer(request: Request, client: Client, now: number): object | null {
    this.requests.push(request);
    client.askedAt = [...client.askedAt.filter((at) => now - at < BURST_MS), now];
    if (client.askedAt.length >= 3 && this.#options.tickMs !== 0) client.mutedUntil = now + COOLDOWN_MS;
    if ([1044, 1047].includes(request.method) && this.#version < '02.01') return null;
    const outcome = this.refusals.get(request.method) ?? this.#perform(request);
    if (this.losses.answers > 0) this.losses.answers--;
    else if (now >= client.mutedUntil) {
      const result = typeof outcome === 'number' ? { error_code: outcome } : { error_code: 0, ...outcome };
      return { id: request.id, method: request.method, result };
    }
    return null;
  }

  /** Returns the fields of the result, or only its error code. */
  #perform({ method, params }: Request): object | number {
    const printer = this.#printer;
    const { name: hostname, identity: sn } = this.#options;
    switch (method) {
      case 1001:
        return {
          hostname,
          sn,
          machine_model: this.model,
          software_version: { ota_version: `${this.#version} (simulated)` },
        };
      case 1002:
        return this.#status();
      case 1020:
        return this.#start(params.filename, params.config?.slot_map ?? []);
      case 1021:
        return printer.pause() ? 0 : 1010;
      case 1022:
        return printer.cancel() ? 0 : 1010;
      case 1023:
        return printer.resume() ? 0 : printer.active?.state === 'paused' ? 109 : 1010;
      case 1028:
        if (params.extruder !== undefined) printer.heat('nozzle', params.extruder);
        if (params.heater_bed !== undefined) printer.heat('bed', params.heater_bed);
        return 0;
      case 1029:
        printer.setLight(params.power === 1);
        return 0;
      case 1036:
        return { history_task_list: printer.history.map(taskOf) };
      case 1044: {
        const { offset, limit } = params;
        const files = [...printer.files.values()];
        return { file_list: files.slice(offset, offset + limit).map(detailsOf), offset, total: files.length };
      }
      case 1046: {
        const file = printer.files.get(params.filename);
        return file ? detailsOf(file) : 1003;
      }
      case 1047:
        // Deleting the file of the current print ends it.
        if (params.file_path.includes(printer.active?.file.name ?? '')) printer.fail();
        return params.file_path.every((name) => printer.remove(name) === 'removed') ? 0 : 1007;
      case 2005:
        return { canvas_info: canvasOf(printer, this.#canvases) };
    }
  }

  /** The map is not checked. A tray that does not exist becomes the first, and without a map the last one feeds. */
  #start(name: string, slotMap: Config['slot_map']): number {
    const printer = this.#printer;
    if (printer.active === null) {
      printer.toolMap = slotMap.length === 0 && this.#canvases > 0 ? [printer.feeding ?? 1] : [];
      for (const { t, canvas_id, tray_id } of slotMap) {
        const exists = canvas_id < this.#canvases && tray_id < TRAYS_PER_CANVAS;
        printer.toolMap[t] = exists ? canvas_id * TRAYS_PER_CANVAS + tray_id + 1 : 1;
      }
    }
    return START_CODES[printer.start(name)];
  }
}
