/** PrusaSlicer's command line and its console output, as of 2.9. Pure. */
import { basename } from 'node:path';
import { MAX_SLICER_WARNINGS } from '#shared/domain/parts/schema.ts';
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { oneLine, saysDiskFull } from '../program.ts';
import type { SliceRequest } from '../slicer.ts';

/** The files in the slicer's working folder. Their names end up in the G-code, so none comes from a person. */
export const FILES = {
  step: 'part.step',
  mesh: 'part.stl',
  settings: 'settings.ini',
  single: 'part.3mf',
  copies: 'copies.3mf',
  plate: 'plate.gcode',
} as const;

/** Keeps the slicer away from the user's presets, and from any command that a profile names. */
const ISOLATED = ['--datadir', 'data', '--post-process', ''];

export const CONVERT_ARGUMENTS = [...ISOLATED, '--export-stl', '--output', FILES.mesh, FILES.step];

/** PrusaSlicer's own default, which the library reads as "any colour". */
const NO_COLOUR = '#29B2B2';

/** The scale and the side that lies down are not among them, because the geometry already has both. */
function settingArguments({ profile, profilePath, settings }: SliceRequest, copies: number): string[] {
  const { supports, infillPercent } = settings;
  const [plate] = profile.plates;
  const extruder = (plate?.filaments[0]?.tool ?? 0) + 1;
  const lastExtruder = (plate?.filaments.at(-1)?.tool ?? 0) + 1;
  const options = {
    'perimeter-extruder': extruder,
    'infill-extruder': extruder,
    'solid-infill-extruder': extruder,
    'filament-colour': Array.from({ length: lastExtruder }, () => NO_COLOUR).join(';'),
    'extruder-colour': '""',
    // Copies are counted by their labels, and these are only comments.
    'gcode-label-objects': copies > 1 && plate?.objectCount === null ? 'octoprint' : null,
    'support-material': supports === null ? null : Number(supports),
    'support-material-auto': supports ? 1 : null,
    'fill-density': infillPercent === null ? null : `${infillPercent}%`,
    // Most patterns are refused at 100%.
    'fill-pattern': infillPercent === 100 ? 'rectilinear' : null,
  };
  const flags = Object.entries(options).flatMap(([name, value]) =>
    value === null ? [] : `--${name}=${value}`,
  );
  return [...ISOLATED, '--load', basename(profilePath), ...flags];
}

/** Writes the settings as text, and the model as a 3MF. The slicer repairs a mesh only when it reads an STL. */
export const prepareArguments = (request: SliceRequest): string[] => [
  ...settingArguments(request, 1),
  '--save',
  FILES.settings,
  '--export-3mf',
  '--output',
  FILES.single,
  FILES.mesh,
];

export const sliceArguments = (request: SliceRequest, copies: number): string[] => [
  ...settingArguments(request, copies),
  '--dont-arrange',
  '--export-gcode',
  '--output',
  FILES.plate,
  FILES.copies,
];

export const reportsConflict = (output: string): boolean => output.includes('gcode path conflicts found');

export const versionIn = (help: string): string | null =>
  /^PrusaSlicer-(\d{1,3}\.\d{1,3}\.\d{1,3})/m.exec(help)?.[1] ?? null;

/** The slicer reports its steps as `45 => Making infill`, not always in order. */
export const percentIn = (stdout: string): number =>
  Math.max(0, ...Array.from(stdout.matchAll(/^(\d\d?) => /gm), ([, percent]) => Number(percent)));

/** A warning can take several lines, and names the model by our file. */
export function warningsIn(stdout: string): string[] {
  const messages = stdout.split(/^(?=\d+ => |\w+ warning: |Slicing result)/m);
  const warnings = messages.flatMap((message) => /^\w+ warning: (.+)/s.exec(message)?.[1] ?? []);
  const lines = warnings.map((warning) =>
    oneLine(warning.replaceAll(FILES.mesh, '').replace(/(?<=\w)\r?\n\s*(?=[A-Z])/g, '. ')),
  );
  return distinct(lines.filter(Boolean)).slice(0, MAX_SLICER_WARNINGS);
}

/** Why the slicer wrote no file. Its exit code says nothing, since that is often 0. */
export function problemIn(stderr: string): SliceProblem {
  if (/outside of the print volume|exceeds the maximum build volume/.test(stderr))
    return { code: 'tooLarge', detail: '' };
  return { code: saysDiskFull(stderr) ? 'unavailable' : 'failed', detail: oneLine(stderr) };
}
