import type { FileMetadata } from '../files/schema.ts';
import { lowerCase } from '../letter-case.ts';

/** The name of the thing in a sliced file, without what the slicer appended: `clip` for `clip_0.4n_0.2mm_PLA_MK4S_2h51m.gcode`. */
export function partName(fileName: string, _file?: Pick<FileMetadata, 'printerModel' | 'plates'>): string {
  const stem = fileName.replace(/(?:\.gcode)?\.\w+$/i, '');
  return (
    stem
      .replace(/(?:_x\d+)?_\d\.\d+(?:n|mm)_.*$/, '')
      .replaceAll('_', ' ')
      .trim() || fileName
  );
}

const VERSION_MARK = / (?:(?:v|ver|version|rev|revision) ?\d+(?:\.\d+)*|final|fixed|\(\d+\))(?= )/g;

/** Equal for two part names that probably mean the same thing, such as `Clip v2` and `clip (1)`. A person decides. */
export function nameKey(name: string): string {
  const words = ` ${lowerCase(name).replace(/[\s_-]+/g, ' ')} `;
  return words.replace(VERSION_MARK, '').replaceAll(' ', '') || name;
}
