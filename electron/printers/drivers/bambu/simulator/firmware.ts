/** The MQTT messages of a P1-series printer. Statuses follow captures; deltas and answers follow OpenBambuAPI. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Tray } from '../../../../../shared/contract/printer-status.ts';
import type { PrinterEvent, SimulatedPrinter } from '../../../simulator/printer.ts';
import type { ServerOptions } from '../../../simulator/server.ts';

const STATES = {
  preparing: 'PREPARE',
  printing: 'RUNNING',
  paused: 'PAUSE',
  done: 'FINISH',
  cancelled: 'FAILED',
  failed: 'FAILED',
  interrupted: 'IDLE',
};
const FAULT_CODES = {
  runout: 0x07008011,
  filament: 0x07008010,
  temperature: 0x03008008,
  firmware: 0x05004003,
  attention: 0x03008003,
  other: 0x03004000,
};
const CANCEL_CODE = 0x0300400c;

const Command = z.looseObject({
  command: z.string(),
  url: z.string().optional(),
  subtask_name: z.string().optional(),
});
type Command = z.output<typeof Command>;
const Request = z.object({ info: Command, pushing: Command, print: Command }).partial();

const trayFields = (id: number, tray: Tray | undefined) => ({
  id: String(id),
  tray_type: tray?.material ?? '',
  tray_color: tray?.colourHex ? `${tray.colourHex.slice(1).toUpperCase()}FF` : '00000000',
  tray_info_idx: tray?.profileId ?? '',
});

function filamentFields(trays: readonly Tray[]) {
  const external = trays.find((tray) => tray.external);
  const internal = trays.filter((tray) => tray !== external);
  const loaded = internal.filter(({ material }) => material !== null);
  const units = Math.ceil(Math.max(0, ...internal.map(({ slot }) => slot)) / 4);
  const ams = Array.from({ length: units }, (_, unit) => ({
    id: String(unit),
    tray: [0, 1, 2, 3].map((id) => {
      const tray = loaded.find(({ slot }) => slot === unit * 4 + id + 1);
      return tray ? trayFields(id, tray) : { id: String(id) };
    }),
  }));
  const bits = loaded.reduce((sum, { slot }) => sum + 2 ** (slot - 1), 0);
  return { ams: { ams, tray_exist_bits: bits.toString(16) }, vt_tray: trayFields(254, external) };
}

/** Tests may change the public fields at any time. */
export class Firmware {
  developerMode = true;
  /** Drops requests with QoS 0, and acknowledges no others. */
  overloaded = false;
  /** How long the printer keeps its old state after accepting a print. An H2D can take 210 s. */
  slowStartMs = 0;
  /** Without any, the printer has no AMS. */
  trays: readonly Tray[];
  /** Captured payloads to send instead of the printer's own. */
  capture: Readonly<{ info: object; print: object }> | null = null;
  /** Every `project_file` command received. */
  readonly projects: Command[] = [];

  readonly #printer: SimulatedPrinter;
  readonly #options: ServerOptions;
  readonly #publish: (message: object) => void;
  #accepted: { file: string; at: number } | null = null;
  readonly #titles = new Map<string, string>();
  #sent: Record<string, unknown> = {};
  #sequenceId = 0;

  constructor(printer: SimulatedPrinter, options: ServerOptions, publish: (message: object) => void) {
    this.#printer = printer;
    this.#options = options;
    this.#publish = publish;
    this.trays = options.trays ?? [];
  }

  /** Throws if the request is malformed. */
  receive(payload: string): void {
    const { info, pushing, print } = Request.parse(JSON.parse(payload));
    if (info?.command === 'get_version')
      this.#publish({ info: this.capture?.info ?? { ...info, ...this.#version() } });
    if (pushing?.command === 'pushall') {
      if (this.capture) this.#publish({ print: this.capture.print });
      else this.#push((this.#sent = this.#status()), 0);
    }
    if (print) {
      if (print.command === 'project_file') this.projects.push(print);
      const reason = this.developerMode ? this.#execute(print) : 'mqtt message verify failed';
      this.#publish({ print: { ...print, result: reason === '' ? 'success' : 'failed', reason } });
    }
  }

  notice(event: PrinterEvent): void {
    if (event === 'rebooted') this.#accepted = null;
    if (this.#accepted && this.#printer.now >= this.#accepted.at) {
      const { file } = this.#accepted;
      this.#accepted = null;
      this.#printer.start(file);
    }
    if (this.capture) return;
    // The cancel code shows only briefly, before a lasting FAILED.
    if (event === 'ended' && this.#printer.run?.state === 'cancelled')
      this.#pushChanges({ print_error: CANCEL_CODE });
    this.#pushChanges(this.#status());
  }

  /** Returns the reason for a refusal, or an empty string. */
  #execute({ command, url = '', subtask_name }: Command): string {
    const printer = this.#printer;
    if (command === 'pause') printer.pause();
    if (command === 'resume') printer.resume();
    if (command === 'stop') printer.cancel();
    if (command !== 'project_file') return '';

    const file = url.replace(/^(ftp:\/\/|file:\/\/\/sdcard)\//, '');
    this.#titles.set(file, subtask_name ?? file);
    if (this.slowStartMs > 0 && this.#accepted === null && printer.active === null) {
      this.#accepted = { file, at: printer.now + this.slowStartMs };
      return '';
    }
    const result = printer.start(file);
    if (result === 'busy' && this.#options.model === 'A1 mini') printer.fail();
    return result === 'started' || result === 'ignored' ? '' : result;
  }

  #version() {
    const { model = 'P1S', identity } = this.#options;
    const ota = {
      name: 'ota',
      product_name: `Bambu Lab ${model}`,
      sw_ver: '01.08.02.00 (simulated)',
      sn: identity,
    };
    return { module: [ota], result: 'success', reason: '' };
  }

  #status() {
    const { run, fault, nozzle, bed } = this.#printer;
    const state = run ? STATES[run.state] : 'IDLE';
    const file = run?.file.name ?? '';
    return {
      gcode_state: state,
      subtask_name: this.#titles.get(file) ?? file,
      subtask_id: '0',
      gcode_file: '',
      mc_percent: run && state !== 'FAILED' ? Math.floor(run.progress * 100) : 0,
      mc_remaining_time: run ? Math.ceil((run.file.durationMs - run.elapsedMs) / 60_000) : 0,
      layer_num: run?.layer ?? 0,
      total_layer_num: run?.file.layers ?? 0,
      print_error: fault ? FAULT_CODES[fault.kind] : 0,
      hms: [],
      nozzle_diameter: '0.4',
      nozzle_temper: nozzle.actual,
      nozzle_target_temper: nozzle.target,
      bed_temper: bed.actual,
      bed_target_temper: bed.target,
      sdcard: true,
      ...(this.#options.camera
        ? { ipcam: { ipcam_dev: '1' }, chamber_temper: 5 }
        : { ipcam: { rtsp_url: 'disable' } }),
      ...filamentFields(this.trays),
    };
  }

  #pushChanges(status: Record<string, unknown>): void {
    const changes = Object.entries(status).filter(
      ([key, value]) => !isDeepStrictEqual(value, this.#sent[key]),
    );
    this.#sent = { ...this.#sent, ...status };
    if (changes.length > 0) this.#push(Object.fromEntries(changes), 1);
  }

  #push(fields: object, msg: 0 | 1): void {
    this.#publish({
      print: { ...fields, command: 'push_status', msg, sequence_id: String(this.#sequenceId++) },
    });
  }
}
