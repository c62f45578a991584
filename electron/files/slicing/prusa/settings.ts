/** What a PrusaSlicer profile means for a plate's layout. Pure. */
import type { Vector } from '../../slicer/hull.ts';
import type { PlateSettings } from '../slicer.ts';

/** Copies that are closer than this may fuse. */
const MIN_DISTANCE_MM = 2.5;
/** PrusaSlicer's. Somebody has chosen any larger one. */
const DEFAULT_DISTANCE_MM = 6;

/** Reads the file that `--save` writes. Null unless it has a bed. */
export function readSettings(ini: string): PlateSettings | null {
  const text = (key: string) => new RegExp(`^${key} = (.*)`, 'm').exec(ini)?.[1]?.trim() ?? '';
  const number = (key: string) => Number.parseFloat(text(key)) || 0;
  const bed = text('bed_shape')
    .split(',')
    .map((point): Vector => {
      const [x = NaN, y = NaN] = point.split('x').map(Number);
      return [x, y];
    });
  if (bed.length < 3 || !bed.flat().every((mm) => Math.abs(mm) < 3_000)) return null;
  const lineMm = 1.5 * number('nozzle_diameter');
  const hasSkirt = number('skirts') > 0 && (number('skirt_height') > 0 || text('draft_shield') === 'enabled');
  const skirtMm = hasSkirt ? number('skirt_distance') + number('skirts') * lineMm : 0;
  const hasBrim = number('brim_width') > 0 && text('brim_type').startsWith('outer');
  const brimMm = hasBrim ? number('brim_width') + number('brim_separation') : 0;
  const isSequential = number('complete_objects') === 1;
  const headMm = isSequential ? number('extruder_clearance_radius') : 0;
  const distanceMm = Math.max(number('duplicate_distance'), headMm, MIN_DISTANCE_MM);
  const hasSupports = number('support_material') + number('raft_layers') > 0;
  const needsDistance = hasBrim || hasSupports || isSequential || distanceMm > DEFAULT_DISTANCE_MM;
  return {
    bed,
    otherBeds: [],
    nozzleOffset: [0, 0],
    maxHeightMm: number('max_print_height') || Infinity,
    maxCopies: Infinity,
    distanceMm,
    leastDistanceMm: needsDistance ? distanceMm : MIN_DISTANCE_MM,
    rimMm: skirtMm + brimMm,
    hasSupports,
    standsAlone: isSequential || number('spiral_vase') === 1,
    hasTower: number('wipe_tower') === 1,
    towerWidthMm: number('wipe_tower_width'),
    maxHeightOfSeveralMm: isSequential ? number('extruder_clearance_height') : Infinity,
  };
}
