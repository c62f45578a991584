/** A printer's MQTT messages. Statuses follow captures; deltas and answers follow OpenBambuAPI. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import type { PrinterEvent, Run, SimulatedPrinter } from '../../../simulator/printer.ts';
import { announcedPercent } from '../../../simulator/program.ts';
import { type ServerOptions, storeUpload } from '../../../simulator/server.ts';
import { INTERNAL } from './ftp.ts';
import { Hardware } from './hardware.ts';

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
  firmware: 0x0300804a,
  emergencyStop: 0x0300804a,
  attention: 0x03008003,
  other: 0x03004000,
};
const SPEEDS = [0.5, 1, 1.24, 1.66];
const CANCEL_CODE = 0x0300400c;
/** The `err_code` of a refusal, by its reason. */
const REFUSAL_CODES: Partial<Record<string, number>> = { busy: 0x05004004, fileMissing: 0x05004002 };
const NO_MAPPING = { kind: 'filament', code: '0700-8012', text: '' } as const;
/** What a status shows while the printer is occupied outside a print. */
const TASKS = {
  heating: { stg_cur: 7 },
  homing: { stg_cur: 13 },
  calibrating: {
    gcode_state: 'RUNNING',
    print_type: 'system',
    subtask_name: 'auto_cali_for_user_param.gcode',
    gcode_file: '/usr/etc/print/auto_cali_for_user_param.gcode',
    stg_cur: 1,
  },
  filament: { ams_status: 0x0105 },
  command: { stg_cur: 14 },
  question: { ams_status: 0x0106 },
  other: { upgrade_state: { status: 'FLASHING', dis_state: 2 } },
};

const Command = z.looseObject({
  command: z.string(),
  url: z.string().optional(),
  /** The plate's G-code in the 3MF. */
  param: z.coerce.string().optional(),
  subtask_name: z.string().optional(),
  task_id: z.coerce.string().optional(),
  obj_list: z.array(z.number()).optional(),
  use_ams: z.boolean().optional(),
  ams_mapping: z.array(z.number()).optional().catch(undefined),
  ams_mapping2: z.array(z.object({ ams_id: z.number(), slot_id: z.number() })).optional(),
  nozzle_mapping: z.array(z.number()).optional(),
});
type Command = z.output<typeof Command>;
const FilamentSetting = z.object({
  ams_id: z.int(),
  tray_id: z.int(),
  tray_info_idx: z.string(),
  tray_type: z.string(),
  tray_color: z.string().regex(/^[\dA-F]{8}$/),
  nozzle_temp_min: z.int(),
  nozzle_temp_max: z.int(),
});
const Drying = z.object({ ams_id: z.int(), mode: z.int(), duration: z.number() });
const Request = z.object({ info: Command, pushing: Command, print: Command, system: Command }).partial();

const fileAt = (url: string) =>
  url.replace(CLOUD, 'cache/').replace(/^(ftp:\/\/|brtc:\/\/|file:\/\/\/sdcard)\/?/, '');
const baseName = (file: string) => file.replace(/.*\//, '');

/** A fault keeps its code if that is a `print_error` (0300-8008) or an HMS code (0300-0200-0001-0001). */
function faultFields(fault: SimulatedPrinter['fault']) {
  const [first, second] = (fault?.code.replaceAll('-', '').match(/[\dA-F]{8}/g) ?? []).map((word) =>
    parseInt(word, 16),
  );
  if (second !== undefined) return { print_error: 0, hms: [{ attr: first, code: second }] };
  return { print_error: first ?? (fault ? FAULT_CODES[fault.kind] : 0), hms: [] };
}

const CLOUD = 'https://cloud.invalid/';

/** What the firmware knows about a run, besides its file. */
type Job = Readonly<{ title: string; id: string; isCloud: boolean; mapping: readonly number[] }>;
/** The job of each run. It is kept outside the firmware, so that it outlasts a restart of the servers. */
const jobs = new WeakMap<Run, Job>();

type StudioPrint = Readonly<{
  /** The project's name, without an extension. */
  name: string;
  content: Buffer;
  plate?: number;
  /** The slot of each tool, from 1. */
  slots?: readonly (number | undefined)[];
  /** `internal` is the built-in storage of the H2 series and the P2S. */
  via?: 'lan' | 'cloud' | 'internal';
}>;

/** Tests may change the public fields at any time. */
export class Firmware {
  developerMode = true;
  /** Drops requests with QoS 0, and acknowledges no others. */
  overloaded = false;
  /** How long the printer keeps its old state after accepting a print. An H2D can take 210 s. */
  slowStartMs = 0;
  /** Answers a command to dry with success and does nothing, as a P1 always does. */
  ignoresDrying = false;
  /** How long an A1 stays silent after it has received a file, in real time. It is always silent during the transfer. */
  recoveryMs = 0;
  /** Captured payloads to send instead of the printer's own. */
  capture: Readonly<{ info: object; print: object }> | null = null;
  /** Every `project_file` command received. */
  readonly projects: Command[] = [];
  /** How many prints an H2C began without being told which hotends to use. */
  printsInTheAir = 0;
  /** How often the whole status was requested. */
  pushAlls = 0;

  readonly #printer: SimulatedPrinter;
  readonly #options: ServerOptions;
  readonly #publish: (message: object) => void;
  readonly #hardware: Hardware;
  #accepted: { begin: () => void; at: number } | null = null;
  #rtspUrl = 'disable';
  /** The command that is starting a print at this moment. */
  #starting: Command | null = null;
  #sent: Record<string, unknown> = {};
  /** The printer has been on for a while. */
  #sequenceId = 1000;

  constructor(printer: SimulatedPrinter, options: ServerOptions, publish: (message: object) => void) {
    this.#printer = printer;
    this.#options = options;
    this.#publish = publish;
    this.#hardware = new Hardware(printer, options.model ?? 'P1S');
  }

  /** Throws if the request is malformed. */
  receive(payload: string): void {
    const { info, pushing, print, system } = Request.parse(JSON.parse(payload));
    if (info?.command === 'get_version')
      this.#publish({ info: this.capture?.info ?? { ...info, ...this.#version() } });
    if (pushing?.command === 'pushall') {
      this.pushAlls += 1;
      if (this.capture) this.#publish({ print: this.capture.print });
      else this.#push((this.#sent = this.#status()), 0);
    }
    if (system?.command === 'ledctrl') {
      if (system.led_node === 'chamber_light') this.#printer.setLight(system.led_mode === 'on');
      this.#publish({ system: { ...system, result: 'success', reason: '' } });
    }
    if (print) {
      if (print.command === 'project_file') this.projects.push(print);
      const reason = this.developerMode ? this.#execute(print) : 'mqtt message verify failed';
      const result = reason === '' ? 'success' : 'failed';
      this.#publish({ print: { ...print, result, reason, err_code: REFUSAL_CODES[reason] } });
    }
  }

  /** Stores a file and starts it as Bambu Studio does, which needs no Developer Mode. Throws if that is refused. */
  printFromStudio({ name, content, plate = 1, slots = [1], via = 'lan' }: StudioPrint): void {
    const { use_ams, ams_mapping, ams_mapping2 } = this.#hardware.addresses(slots);
    const url = {
      lan: `ftp://${name}.gcode.3mf`,
      cloud: `${CLOUD}${name}.3mf`,
      internal: `brtc://${INTERNAL}${name}.gcode.3mf`,
    }[via];
    const command = {
      command: 'project_file',
      sequence_id: '20001',
      url,
      param: `Metadata/plate_${plate}.gcode`,
      subtask_name: name,
      task_id: via === 'cloud' ? String(600_000_001 + this.#printer.history.length) : '0',
      use_ams,
      ams_mapping,
      ams_mapping2,
    };
    const stored = storeUpload(this.#printer, fileAt(url), content);
    const reason = stored === 'stored' ? this.#execute(command) : stored;
    if (reason !== '') throw new Error(`The printer refused the print: ${reason}.`);
    this.#publish({ print: { ...command, result: 'success', reason } });
  }

  /** Turns on LAN Mode Liveview. Something else has to serve the stream. */
  setLiveView(rtspUrl: string): void {
    this.#rtspUrl = rtspUrl;
    this.#pushChanges(this.#status());
  }

  notice(event: PrinterEvent): void {
    const { run } = this.#printer;
    if (event === 'started' && run) jobs.set(run, this.#newJob(run, this.#starting));
    if (event === 'rebooted') {
      this.#accepted = null;
      this.#sequenceId = 0;
    }
    if (this.#accepted && this.#printer.now >= this.#accepted.at) {
      const { begin } = this.#accepted;
      this.#accepted = null;
      begin();
    }
    if (this.capture) return;
    if (!this.#printer.powered) {
      // The last message of a printer that is shutting down.
      this.#push({ ams: { tray_exist_bits: '0', power_on_flag: false } }, 1);
      return;
    }
    // The cancel code shows only briefly, before a lasting FAILED.
    if (event === 'ended' && this.#printer.run?.state === 'cancelled')
      this.#pushChanges({ print_error: CANCEL_CODE });
    this.#pushChanges(this.#status());
  }

  /** Returns the reason for a refusal, or an empty string. */
  #execute(request: Command): string {
    const { command, url = '', use_ams = false, ams_mapping = [], ams_mapping2 } = request;
    const printer = this.#printer;
    if (command === 'pause') printer.pause();
    if (command === 'resume') printer.resume();
    if (command === 'stop') printer.cancel();
    if (command === 'skip_objects') for (const id of request.obj_list ?? []) printer.skipObject(String(id));
    if (command === 'gcode_line')
      for (const line of request.param?.split('\n') ?? []) printer.machine.type(line);
    if (command === 'print_speed') printer.setSpeed(SPEEDS[Number(request.param) - 1] ?? printer.speed);
    if (command === 'ams_filament_drying' && !this.#hardware.isOld && !this.ignoresDrying) {
      const { ams_id, mode, duration } = Drying.parse(request);
      printer.dry(ams_id, mode * duration * HOUR_MS);
    }
    if (command === 'ams_filament_setting') return this.#setFilament(request) ? '' : 'fail';
    if (command !== 'project_file') return '';

    const begin = () => {
      const toolMap = this.#hardware.toolMap(use_ams, ams_mapping, ams_mapping2);
      if (printer.active === null) {
        printer.toolMap = toolMap ?? [];
        printer.slotExtruders = this.#hardware.slotExtruders();
      }
      const plate = /plate_(\d+)\.gcode$/.exec(request.param ?? '')?.[1];
      this.#starting = request;
      const result = printer.start(fileAt(url), plate === undefined ? undefined : Number(plate));
      this.#starting = null;
      if (result === 'started' && toolMap === null) printer.pause(NO_MAPPING);
      if (result === 'started' && !this.#hardware.knowsHotends(toolMap ?? [], request.nozzle_mapping))
        this.printsInTheAir += 1;
      return result;
    };
    if (this.slowStartMs > 0 && this.#accepted === null && printer.active === null) {
      this.#accepted = { begin, at: printer.now + this.slowStartMs };
      return '';
    }
    const result = begin();
    if (result === 'busy' && this.#options.model === 'A1 mini') printer.fail();
    return result === 'started' || result === 'ignored' ? '' : result;
  }

  #setFilament(request: Command): boolean {
    const setting = FilamentSetting.safeParse(request).data;
    if (setting === undefined) return false;
    return this.#printer.describe(this.#hardware.slotAt(setting.ams_id, setting.tray_id), {
      material: setting.tray_type,
      colourHex: `#${setting.tray_color.slice(0, 6).toLowerCase()}`,
      profileId: setting.tray_info_idx,
    });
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

  #newJob({ id, file, program }: Run, command: Command | null): Job {
    const { subtask_name = baseName(file.name), task_id = '0', url = '' } = command ?? {};
    const slots: (number | undefined)[] = [];
    for (const { tool, mm } of program.steps)
      if (mm > 0) slots[tool] = this.#printer.toolMap[tool] ?? tool + 1;
    return {
      title: subtask_name,
      // The newer series number a local print themselves.
      id: task_id !== '0' || this.#hardware.isOld ? task_id : String(6000 + id),
      isCloud: url.startsWith(CLOUD),
      mapping: this.#hardware.addresses(slots).mapping,
    };
  }

  #runFields() {
    const { run, active, history } = this.#printer;
    const { isOld } = this.#hardware;
    const job = run && (jobs.get(run) ?? this.#newJob(run, null));
    // While the printer prepares, it still shows how far the last print got.
    const shown = run?.state === 'preparing' ? history.at(-2) : run;
    const hasStopped = shown && STATES[shown.state] === 'FAILED';
    const plate = run?.plate ?? 1;
    return {
      subtask_name: job?.title ?? '',
      subtask_id: '0',
      task_id: job?.id ?? '0',
      print_type: active ? (job?.isCloud ? 'cloud' : 'local') : 'idle',
      mc_percent: shown && !hasStopped ? announcedPercent(shown.program, shown.progress) : 0,
      mc_remaining_time: run ? Math.ceil((run.file.durationMs - run.elapsedMs) / MINUTE_MS) : 0,
      layer_num: shown && (isOld || !hasStopped) ? shown.layer : 0,
      total_layer_num: shown?.program.layers ?? 0,
      s_obj: [...(shown?.skipped ?? [])].map(Number),
      ...(isOld
        ? { gcode_file: baseName(active?.file.name ?? '') }
        : {
            gcode_file: run ? `/data/Metadata/plate_${plate}.gcode` : '',
            plate_idx: plate,
            mapping: job?.mapping ?? [],
          }),
    };
  }

  #status() {
    const { run, task, fault, nozzle, bed, speed, light } = this.#printer;
    const state = run ? STATES[run.state] : 'IDLE';
    return {
      gcode_state: state,
      ...this.#runFields(),
      ...faultFields(fault),
      stg_cur: state === 'FINISH' ? 255 : 0,
      ams_status: 0,
      upgrade_state: { status: 'IDLE', dis_state: 0 },
      nozzle_temper: nozzle.actual,
      nozzle_target_temper: nozzle.target,
      bed_temper: bed.actual,
      bed_target_temper: bed.target,
      spd_lvl: SPEEDS.indexOf(speed) + 1,
      spd_mag: Math.round(speed * 100),
      lights_report: [{ node: 'chamber_light', mode: light ? 'on' : 'off' }],
      ...(this.#options.camera
        ? { ipcam: { ipcam_dev: '1' }, chamber_temper: 5 }
        : { ipcam: { rtsp_url: this.#rtspUrl } }),
      ...this.#hardware.fields(),
      ...(task && TASKS[task.kind]),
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
      print: { ...fields, command: 'push_status', msg, sequence_id: String(this.#sequenceId++ % 0x10000) },
    });
  }
}
