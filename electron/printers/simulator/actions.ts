/** What a person can do to a simulated printer: the ways to make it fail, and to put it right again. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { UsageError, integerParser } from '../../platform/flags.ts';
import { CommandError } from './machine.ts';
import { newSpool, type SimulatedPrinter, type Spool } from './printer.ts';
import { storeUpload } from './server.ts';

type Action = Readonly<{
  /**
   * The parameters' names. Optional ones are in square brackets, and a last one that ends in an ellipsis may contain
   * spaces.
   */
  parameters: readonly string[];
  help: string;
  /** Returns what happened, as sentences. Throws UsageError before it changes anything. */
  perform: (printer: SimulatedPrinter, words: readonly (string | undefined)[]) => string;
}>;

const PANEL_FILE = 'from-the-panel.gcode';
const DEFAULT_FILAMENT = { material: 'PLA', colourHex: '#ffffff' };

const ACTIONS: Readonly<Record<string, Action>> = {
  runout: {
    parameters: ['[slot]'],
    help: 'use up a spool; a print that needs it pauses',
    perform(printer, [word]) {
      const slot = parseSlot(printer, word);
      printer.runOut(slot);
      return `Slot ${slot} has run out. Refill it with "load ${slot}".`;
    },
  },
  load: {
    parameters: ['[slot]'],
    help: 'load a full spool of the filament that the slot held last',
    perform(printer, [word]) {
      const slot = parseSlot(printer, word);
      const { material, colourHex, profileId }: Omit<Spool, 'remainingMm'> =
        printer.lastSpool(slot) ?? DEFAULT_FILAMENT;
      printer.load(slot, newSpool(material, colourHex, { profileId }));
      const hint = printer.active?.state === 'paused' ? ' Continue with "panel-resume".' : '';
      return `Slot ${slot} holds a full spool of ${material} ${colourHex}.${hint}`;
    },
  },
  unload: {
    parameters: ['[slot]'],
    help: 'take the filament out; on Klipper, a print that starts now prints air',
    perform(printer, [word]) {
      const slot = parseSlot(printer, word);
      printer.unload(slot);
      return `Slot ${slot} is empty. Refill it with "load ${slot}".`;
    },
  },
  sensor: {
    parameters: ['<on|off>'],
    help: 'enable or disable the filament sensor',
    perform(printer, [word = '']) {
      if (word !== 'on' && word !== 'off') throw new UsageError(`Expected "on" or "off", not "${word}".`);
      printer.machine.sensorEnabled = word === 'on';
      printer.advance(0);
      return `The filament sensor is ${word}.`;
    },
  },
  'swap-spool': {
    parameters: ['<slot>', '<material>', '<colour>'],
    help: 'load another filament, as in "swap-spool 1 PETG ff0000"',
    perform(printer, [word, material = '', colour = '']) {
      const slot = parseSlot(printer, word);
      if (!/^[\w+-]{1,20}$/.test(material))
        throw new UsageError(`The material must be a name such as PETG, not "${material}".`);
      if (!/^#?[\da-f]{6}$/i.test(colour))
        throw new UsageError(`The colour must be six hex digits such as ff0000, not "${colour}".`);
      const old = printer.slots[slot - 1];
      const spool = newSpool(material.toUpperCase(), `#${colour.slice(-6).toLowerCase()}`);
      printer.load(slot, spool);
      const hint = old
        ? ` Change back with "swap-spool ${slot} ${old.material} ${old.colourHex.slice(1)}".`
        : '';
      return `Slot ${slot} holds ${spool.material} ${spool.colourHex}.${hint}`;
    },
  },
  nozzle: {
    parameters: ['<mm>', '[extruder]'],
    help: 'fit another nozzle, as in "nozzle 0.6"',
    perform(printer, [mm = '', word = '1']) {
      const diameterUm = Math.round(Number(mm) * 1000);
      if (!(diameterUm >= 100 && diameterUm <= 2000))
        throw new UsageError(`The nozzle must be from 0.1 to 2 mm, not "${mm}".`);
      const extruder = integerParser('The extruder', 1, printer.nozzles.length)(word);
      if (printer.active) throw new UsageError('A nozzle cannot be changed during a print.');
      const oldMm = (printer.nozzles[extruder - 1]?.diameterUm ?? 0) / 1000;
      printer.fitNozzle(extruder - 1, diameterUm);
      return `Extruder ${extruder} has a ${diameterUm / 1000} mm nozzle. Change back with "nozzle ${oldMm} ${extruder}".`;
    },
  },
  'warm-bed': {
    parameters: ['[celsius]'],
    help: 'turn the bed on at the printer, to 60 °C unless told',
    perform(printer, [word = '60']) {
      const celsius = integerParser('The temperature', 0, 120)(word);
      assertPowered(printer);
      printer.heat('bed', celsius);
      return celsius === 0
        ? 'The bed is off.'
        : `The bed is set to ${celsius} °C. Turn it off with "warm-bed 0".`;
    },
  },
  prompt: {
    parameters: [],
    help: 'show a question on its screen',
    perform(printer) {
      assertPowered(printer);
      if (printer.active || printer.task) throw new UsageError('The printer is in use.');
      printer.occupy('question');
      return 'The printer is asking a question. Close it with "answer".';
    },
  },
  answer: {
    parameters: [],
    help: 'close the question at the printer',
    perform(printer) {
      if (printer.task?.kind !== 'question') throw new UsageError('The printer is not asking anything.');
      printer.release();
      return 'The question is closed.';
    },
  },
  gcode: {
    parameters: ['<line…>'],
    help: 'type a command at the printer, as in "gcode M220 S50"',
    perform(printer, words) {
      assertPowered(printer);
      const said: string[] = [];
      const stop = printer.machine.listen((text) => said.push(text));
      try {
        printer.machine.type(words.join(' '));
      } catch (error) {
        throw error instanceof CommandError ? new UsageError(error.message) : error;
      } finally {
        stop();
      }
      return said.join('\n') || 'The printer has accepted the command.';
    },
  },
  spaghetti: {
    parameters: [],
    help: 'pause because its own camera sees spaghetti; only some brands can say so',
    perform(printer) {
      if (!printer.pause({ kind: 'attention', code: '', text: '' }))
        throw new UsageError('Nothing is printing.');
      return 'The print is paused. Continue with "panel-resume".';
    },
  },
  'thermal-runaway': {
    parameters: [],
    help: 'make the heater fail, which stops the firmware',
    perform(printer) {
      assertPowered(printer);
      printer.halt();
      return 'The firmware has stopped. Recover with "restart".';
    },
  },
  restart: {
    parameters: [],
    help: 'switch it off and on again',
    perform(printer) {
      assertPowered(printer);
      printer.reboot();
      return 'The printer has restarted.';
    },
  },
  'power-cut': {
    parameters: [],
    help: 'cut the power of the printer and its host',
    perform(printer) {
      printer.setMains(false);
      return 'The power is cut. Restore it with "power-on".';
    },
  },
  'power-on': {
    parameters: [],
    help: 'restore the power',
    perform(printer) {
      printer.setMains(true);
      printer.setPower(true);
      return 'The power is on.';
    },
  },
  'network-cut': {
    parameters: [],
    help: 'take it off the network; a print goes on',
    perform(printer) {
      printer.setNetwork(false);
      return 'The network is cut. Restore it with "network-on".';
    },
  },
  'network-on': {
    parameters: [],
    help: 'restore the network',
    perform(printer) {
      printer.setNetwork(true);
      return 'The network is on.';
    },
  },
  'panel-print': {
    parameters: ['[file…]'],
    help: 'start a print at the printer, of a file on it or on this computer',
    perform(printer, words) {
      assertPowered(printer);
      if (printer.halted) throw new UsageError('The firmware has stopped. Use "restart" first.');
      if (printer.active || printer.task) throw new UsageError('The printer is in use.');
      const name = provideFile(printer, words.join(' '));
      if (printer.start(name) !== 'started') throw new UsageError('The printer refused the print.');
      return `${name} is printing. Stop it with "panel-cancel".`;
    },
  },
  'panel-pause': {
    parameters: [],
    help: 'pause the print at the printer',
    perform(printer) {
      if (!printer.pause()) throw new UsageError('Nothing is printing.');
      return 'The print is paused. Continue with "panel-resume".';
    },
  },
  'panel-resume': {
    parameters: [],
    help: 'resume the print at the printer',
    perform(printer) {
      if (printer.active?.state !== 'paused') throw new UsageError('Nothing is paused.');
      if (!printer.resume()) throw new UsageError(`Slot ${printer.currentSlot} is empty. Use "load" first.`);
      return 'The print goes on.';
    },
  },
  'panel-cancel': {
    parameters: [],
    help: 'cancel the print at the printer',
    perform(printer) {
      if (!printer.cancel()) throw new UsageError('Nothing is printing.');
      return 'The print is cancelled.';
    },
  },
  'panel-restart': {
    parameters: [],
    help: 'print the file again from its beginning, as OctoPrint can',
    perform(printer) {
      if (printer.active === null) throw new UsageError('Nothing is printing.');
      printer.pause();
      if (!printer.restartPrint())
        throw new UsageError(`Slot ${printer.currentSlot} is empty. Use "load" first.`);
      return 'The print begins again.';
    },
  },
  'skip-object': {
    parameters: ['[object]'],
    help: 'leave out the rest of an object, or of the first that is left',
    perform(printer, [word]) {
      const run = printer.active;
      if (run === null) throw new UsageError('Nothing is printing.');
      const left = run.program.objects.filter((name) => !run.skipped.has(name));
      if (left.length === 0) throw new UsageError('The print has no labelled object left.');
      const object = left.find((name) => word === undefined || name === word.toUpperCase());
      if (object === undefined) throw new UsageError(`The object must be one of: ${left.join(', ')}.`);
      printer.skipObject(object);
      return `Object ${object} is skipped.`;
    },
  },
  flow: {
    parameters: ['<percent>'],
    help: 'extrude more or less than the file says, as in "flow 110"',
    perform(printer, [word = '']) {
      const old = Math.round(printer.flow * 100);
      const percent = integerParser('The flow', 10, 300)(word);
      printer.setFlow(percent / 100);
      return `The flow is ${percent}%. Change back with "flow ${old}".`;
    },
  },
  show: {
    parameters: [],
    help: 'show what it really holds, and what its last print used',
    perform: describeMachine,
  },
};

const usageOf = (name: string, { parameters }: Action) => [name, ...parameters].join(' ');

/** One indented line for each action. */
export const ACTIONS_HELP = Object.entries(ACTIONS)
  .map(([name, action]) => `  ${usageOf(name, action).padEnd(38)} ${action.help}`)
  .join('\n');

/**
 * Performs an action, given as its name and its parameters, and returns what happened.
 * @throws UsageError if the words are invalid, or the printer's state does not allow it
 */
export function performAction(printer: SimulatedPrinter, [name = '', ...words]: readonly string[]): string {
  const action = Object.hasOwn(ACTIONS, name) ? ACTIONS[name] : undefined;
  if (action === undefined) {
    const problem = name === '' ? 'The action is missing' : `Unknown action "${name}"`;
    throw new UsageError(`${problem}. Use one of: ${Object.keys(ACTIONS).join(', ')}.`);
  }
  const required = action.parameters.filter((parameter) => parameter.startsWith('<'));
  const most = action.parameters.at(-1)?.includes('…') ? Infinity : action.parameters.length;
  if (words.length < required.length || words.length > most)
    throw new UsageError(`Expected "${usageOf(name, action)}".`);
  return action.perform(printer, words);
}

/** Returns the name of a file on the printer. Any other `path` is copied there from this computer. */
function provideFile(printer: SimulatedPrinter, path: string): string {
  if (path === '') printer.store(PANEL_FILE);
  if (path === '' || printer.files.has(path)) return path || PANEL_FILE;
  let content: Buffer;
  try {
    content = readFileSync(path);
  } catch {
    throw new UsageError(`"${path}" is neither on the printer nor a file on this computer.`);
  }
  if (storeUpload(printer, basename(path), content) !== 'stored')
    throw new UsageError("The printer's storage is full.");
  return basename(path);
}

function parseSlot(printer: SimulatedPrinter, word: string | undefined): number {
  if (word === undefined) return printer.currentSlot;
  return integerParser('The slot', 1, Math.max(1, printer.slots.length))(word);
}

function assertPowered(printer: SimulatedPrinter): void {
  if (!printer.powered) throw new UsageError('The printer has no power. Use "power-on" first.');
}

function describeMachine({ slots, nozzles, history }: SimulatedPrinter): string {
  const metres = (mm: number) => `${(mm / 1000).toFixed(2)} m`;
  const filament = ({ material, colourHex }: Spool) => `${material} ${colourHex}`;
  const lines = [
    `Nozzle: ${nozzles.map(({ diameterUm }) => `${diameterUm / 1000} mm`).join(', ')}`,
    ...slots.map(
      (spool, n) =>
        `Slot ${n + 1}: ${spool ? `${filament(spool)}, ${metres(spool.remainingMm)} left` : 'empty'}`,
    ),
  ];
  const run = history.at(-1);
  if (run)
    lines.push(`Last print: ${run.file.name}, ${run.state}, layer ${run.layer} of ${run.program.layers}`);
  for (const { tool, slot, spool, mm } of run?.usage ?? [])
    lines.push(
      `  T${tool} used ${metres(mm)}${spool ? ` of ${filament(spool)} from slot ${String(slot)}` : ''}`,
    );
  return lines.join('\n');
}
