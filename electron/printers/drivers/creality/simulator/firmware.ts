/** What a Creality printer says and does, without its sockets. */
import { isDeepStrictEqual } from 'node:util';
import type { PrinterEvent, Run, SimulatedPrinter } from '../../../simulator/printer.ts';
import type { ServerOptions } from '../../../simulator/server.ts';
import { SimulatedBoxes } from './boxes.ts';
import type { Command, Questions } from './commands.ts';

type Fields = Readonly<Record<string, unknown>>;

const CODES: Partial<Record<string, string>> = {
  K1: 'CR-K1',
  'K1 Max': 'CR-K1 Max',
  'Ender-3 V3 KE': 'F005',
  'K2 Plus': 'F008',
  'K2 Pro': 'F012',
  K2: 'F021',
  Hi: 'F018',
};
const STATES = { preparing: 1, printing: 1, paused: 5, done: 2, cancelled: 4, failed: 4, interrupted: 0 };
const ERRORS: Partial<Record<string, number>> = {
  temperature: 2564,
  firmware: 2002,
  filament: 2845,
  attention: 101,
};
const POSITION = 'X:205.00 Y:301.00 Z:147.81';

export class Firmware {
  readonly model: string;
  readonly folder: string;
  readonly boxes: SimulatedBoxes;
  /** Faults that tests can switch on. */
  readonly quirks = { ignoresMap: false, ignoresDeletion: false, hasOldList: false };
  /** The `enableSelfTest` of the last start. */
  selfTest = 0;
  readonly #printer: SimulatedPrinter;
  readonly #options: ServerOptions;
  readonly #broadcast: (frame: Fields) => void;
  #sent: Fields;

  constructor(printer: SimulatedPrinter, options: ServerOptions, broadcast: (frame: Fields) => void) {
    const { model = 'K1C' } = options;
    this.#printer = printer;
    this.#options = options;
    this.#broadcast = broadcast;
    this.model = CODES[model] ?? model;
    this.folder = `${this.#isK2 ? '/mnt/UDISK' : '/usr/data'}/printer_data/gcodes/`;
    this.boxes = new SimulatedBoxes(printer, options.changer);
    this.#sent = this.status();
  }

  get #isK2(): boolean {
    return ['F008', 'F012', 'F018', 'F021'].includes(this.model);
  }

  /** The first frame of a connection. */
  status(): Fields {
    const { nozzle, bed, light, speed, flow } = this.#printer;
    return {
      model: this.model,
      modelVersion:
        'printer hw ver:;printer sw ver:;DWIN hw ver:CR4CU220812S11;DWIN sw ver:1.3.3.46-simulated;',
      hostname: this.#options.identity,
      deviceName: this.#options.name,
      ...this.#activity(),
      ...this.#job(),
      nozzleTemp: nozzle.actual.toFixed(6),
      targetNozzleTemp: nozzle.target,
      maxNozzleTemp: 300,
      bedTemp0: bed.actual.toFixed(6),
      targetBedTemp0: bed.target,
      maxBedTemp: 110,
      boxTemp: 26,
      ...(this.#isK2 && { targetBoxTemp: 0, maxBoxTemp: 60 }),
      curFeedratePct: Math.round(speed * 100),
      curFlowratePct: Math.round(flow * 100),
      curPosition: POSITION,
      lightSw: Number(light),
      cfsConnect: Number(this.boxes.count > 0),
      video: Number(this.#options.camera !== undefined),
      webrtcSupport: Number(this.#isK2),
    };
  }

  /** Sends what has changed. A start takes several frames, in the order of the capture. */
  notice(event: PrinterEvent): void {
    const status = this.status();
    if (event === 'started') {
      this.#push({ state: 9 });
      this.#push({ printProgress: 0 });
      this.#push({ printStartTime: status.printStartTime, printFileName: status.printFileName });
      this.#broadcast(this.#history());
    }
    // The reason follows the state.
    if (event === 'ended') this.#push({ state: status.state });
    this.#push(status);
  }

  answer(questions: Questions): Fields[] {
    return [
      questions.ReqPrinterPara && { curPosition: POSITION },
      questions.boxsInfo && { boxsInfo: this.boxes.info() },
      questions.reqHistory && this.#history(),
      questions.reqGcodeFile && this.#files(),
      questions.reqElapseVideoList && { elapseVideoList: [] },
    ].filter((frame) => frame !== undefined);
  }

  /** No command is answered, whether or not it applies. */
  run(command: Command): void {
    const printer = this.#printer;
    if ('opGcodeFile' in command) {
      const name = this.#nameOf(command.opGcodeFile.replace(/^\w+:/, ''));
      if (command.opGcodeFile.startsWith('printprt:'))
        this.#start(name, false, 'enableSelfTest' in command ? command.enableSelfTest : undefined);
      else if (!this.quirks.ignoresDeletion) printer.files.delete(name);
    } else if ('multiColorPrint' in command) {
      this.#start(this.#nameOf(command.multiColorPrint.gcode), true, command.multiColorPrint.enableSelfTest);
    } else if ('colorMatch' in command) {
      const { path, list } = command.colorMatch;
      if (!this.quirks.ignoresMap) this.boxes.match(this.#nameOf(path), list);
    } else if ('pause' in command) printer[command.pause === 1 ? 'pause' : 'resume']();
    else if ('stop' in command) printer.cancel();
    else if ('lightSw' in command) printer.setLight(command.lightSw === 1);
    else if ('setFeedratePct' in command) printer.setSpeed(command.setFeedratePct / 100);
    else if ('nozzleTempControl' in command) printer.heat('nozzle', command.nozzleTempControl);
    else if ('bedTempControl' in command) printer.heat('bed', command.bedTempControl.val);
  }

  #start(name: string, usesCfs: boolean, selfTest = this.selfTest): void {
    const printer = this.#printer;
    this.selfTest = selfTest;
    if (printer.active === null && this.boxes.count > 0) this.boxes.prepare(name, usesCfs);
    printer.start(name);
  }

  /** A path in another folder names no file. */
  #nameOf(path: string): string {
    return path.startsWith(this.folder) ? path.slice(this.folder.length) : path;
  }

  /**
   * Whether the print runs without filament. A plain start on a printer with a CFS loads nothing, and does not stop.
   */
  get isPrintingAir(): boolean {
    const { boxes } = this;
    return boxes.count > 0 && !boxes.isEnabled && !this.#printer.slots[boxes.holder - 1];
  }

  #activity(): Fields {
    const { run, active, task, fault, slots } = this.#printer;
    const isEmpty = this.boxes.count === 0 ? slots.length > 0 && !slots[0] : active && this.isPrintingAir;
    const errcode = fault === null || fault.kind === 'runout' ? 0 : (ERRORS[fault.kind] ?? 2243);
    return {
      state: run ? STATES[run.state] : 0,
      deviceState:
        task?.kind === 'homing' ? 7 : task?.kind === 'filament' ? 10 : Number(Boolean(active ?? task)),
      err: { errcode, key: errcode, value: errcode === 0 ? '' : fault?.text },
      materialStatus: Number(fault?.kind === 'runout' || Boolean(isEmpty)),
      feedState: 0,
      upgradeStatus: 0,
      repoPlrStatus: 0,
    };
  }

  /** The last print's name and progress outlast even a restart. Its time and length do not outlast its end. */
  #job(): Fields {
    const { history, active, run } = this.#printer;
    const last = run ?? history.at(-1);
    return {
      printFileName: last ? this.folder + last.file.name : '',
      printStartTime: this.#startTimes().at(-1) ?? 0,
      printProgress: Math.floor((last?.progress ?? 0) * 100 + 1e-9),
      printJobTime: Math.round((active?.elapsedMs ?? 0) / 1000),
      printLeftTime: active ? Math.round((active.file.durationMs - active.elapsedMs) / 1000) : 0,
      usedMaterialLength: Math.round(active?.commandedMm ?? 0),
      layer: active?.layer ?? 0,
      TotalLayer: active?.program.layers ?? 0,
    };
  }

  /** The start time of each print, in seconds. No two prints begin in the same second. */
  #startTimes(): number[] {
    let last = 0;
    return this.#printer.history.map((run) => (last = Math.max(last + 1, Math.floor(run.startedAt / 1000))));
  }

  #history(): Fields {
    const times = this.#startTimes();
    const entryOf = ({ file, state, startedAt, endedAt, commandedMm }: Run, index: number) => {
      const isRecorded = endedAt !== null && state !== 'interrupted';
      return {
        id: times[index],
        starttime: times[index],
        filename: this.folder + file.name,
        size: file.sizeBytes,
        usagetime: isRecorded ? Math.max(1, Math.round((endedAt - startedAt) / 1000)) : 0,
        usagematerial: isRecorded ? commandedMm : 0,
        printfinish: Number(state === 'done'),
      };
    };
    return { totalJob: times.length, historyList: this.#printer.history.map(entryOf).reverse() };
  }

  #files(): Fields {
    const files = [...this.#printer.files.values()];
    if (this.quirks.hasOldList) {
      const lines = files.map(
        ({ name, sizeBytes }) => `${this.folder.slice(0, -1)}:${name}:${sizeBytes}:0.2:0:0:;`,
      );
      return { retGcodeFileInfo: { totalNum: files.length, fileInfo: lines.join('') } };
    }
    return {
      retGcodeFileInfo2: files.map(({ name, sizeBytes, durationMs }) => ({
        name: name.split('/').at(-1),
        path: this.folder + name,
        file_size: sizeBytes,
        timeCost: Math.round(durationMs / 1000),
        match: this.boxes.matchOf(name),
      })),
    };
  }

  #push(fields: Fields): void {
    const changes = Object.entries(fields).filter(
      ([key, value]) => !isDeepStrictEqual(value, this.#sent[key]),
    );
    this.#sent = { ...this.#sent, ...fields };
    if (changes.length > 0) this.#broadcast(Object.fromEntries(changes));
  }
}
