/** The name of the thing in a sliced file, without what the slicer appended: `clip` for `clip_0.4n_0.2mm_PLA_MK4S_2h51m.gcode`. */
export function partName(fileName: string): string {
  const stem = fileName.replace(/(?:\.gcode)?\.\w+$/i, '');
  return stem.replace(/_\d\.\d+(?:n|mm)_.*$/, '') || fileName;
}
