/** Klipper's own G-code commands, as far as a person's controls use them. */
import { runGcode } from '../../../simulator/console.ts';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { CommandError } from './changers/changer.ts';
import { MAX_TEMP } from './klipper.ts';

/** Throws a `CommandError` if Klipper would refuse the line. An unknown command is no error. */
export function runKlipperCommand(printer: SimulatedPrinter, line: string): void {
  if (printer.halted || !printer.powered) throw new CommandError('Printer is shutdown');
  const [, heater, target] = /^M1(04|40) S(\d+)/.exec(line) ?? [];
  if (Number(target) > (heater === '04' ? MAX_TEMP.nozzle : MAX_TEMP.bed))
    throw new CommandError(`Requested temperature (${target}.0) out of range`);
  const [, quoted, plain] = /^EXCLUDE_OBJECT NAME=(?:"((?:\\.|[^"\\])*)"|([^\s;#]+))/i.exec(line) ?? [];
  const name = quoted?.replace(/\\(["\\])/g, '$1') ?? plain;
  const [, light] = /^SET_PIN PIN=caselight VALUE=([\d.]+)/.exec(line) ?? [];
  if (name !== undefined) printer.skipObject(name.toUpperCase());
  else if (light !== undefined) printer.setLight(Number(light) > 0);
  else if (line === 'TURN_OFF_HEATERS') for (const one of ['nozzle', 'bed'] as const) printer.heat(one, 0);
  else runGcode(printer, line);
}
