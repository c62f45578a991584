/** G-code that is sent to a simulated printer outside a file. */
import type { SimulatedPrinter } from './printer.ts';

/** Does nothing if the firmware does not know the command. */
export function runGcode(printer: SimulatedPrinter, line: string): void {
  const [word, ...parameters] = line.replace(/;.*/s, '').trim().toUpperCase().split(/\s+/);
  const value = Number(parameters.find((one) => one.startsWith('S'))?.slice(1));
  if (word === 'G28') printer.home();
  else if (word === 'M112') printer.halt({ kind: 'firmware', code: '', text: 'Emergency stop M112' });
  else if (Number.isNaN(value)) return;
  else if (word === 'M104' && !parameters.some((one) => /^T[1-9]/.test(one))) printer.heat('nozzle', value);
  else if (word === 'M140') printer.heat('bed', value);
  else if (word === 'M220' && value > 0) printer.setSpeed(value / 100);
}
