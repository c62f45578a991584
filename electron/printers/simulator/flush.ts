/** What a CFS or an IFS flushes at a tool change. A CFS finds the amounts in the file's settings. */

/** Returns what a change between two tools flushes, in mm of the new filament. */
export type Flush = (from: number, to: number) => number;

const MM3_PER_MM = 2.405;
const IFS_MM = 130;

function setting(gcode: Buffer, key: string): string {
  const label = `\n; ${key} = `;
  const start = gcode.indexOf(label);
  if (start < 0) return '';
  const end = gcode.indexOf('\n', start + 1);
  return gcode.toString('latin1', start + label.length, end < 0 ? undefined : end).trim();
}

/** A file's flushing. It is 0 if the file was sliced for another printer, or flushes with its own moves. */
export function firmwareFlush(gcode: Buffer): Flush {
  const model = setting(gcode, 'printer_model');
  if (model.includes('AD5X')) return () => IFS_MM;
  const hasChanger = /Creality (K[12]|Hi$|Ender-3 V4)|SPARKX/.test(model);
  if (!hasChanger || setting(gcode, 'multicolor_method') === '1') return () => 0;
  const volumes = setting(gcode, 'flush_volumes_matrix').split(',').map(Number);
  const multiplier = Number.parseFloat(setting(gcode, 'flush_multiplier') || '1');
  const tools = Math.sqrt(volumes.length);
  if (!Number.isInteger(tools)) return () => 0;
  return (from, to) => ((volumes[from * tools + to] ?? 0) * multiplier) / MM3_PER_MM || 0;
}
