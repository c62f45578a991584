/**
 * Compares a slice with what was asked for. Pure. These programs replace what they cannot use without a word, so nothing
 * that they write is trusted. See docs/development/orders-and-parts.md#the-check.
 */
import type { Plate } from '#shared/domain/files/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { lostEjection } from '../lost-ejection.ts';
import { misplacedObjects } from './check-objects.ts';
import { changedSettings } from './check-settings.ts';
import type { Difference, Expected } from './expected.ts';
import { commandIn, type Gcode, type Heating, heatingIn } from '../gcode.ts';
import { listOf } from './settings.ts';
import { executedIn, linesOf, patternsOf } from '../gcode-template.ts';

const BED_KEYS: Partial<Record<string, string>> = {
  'Cool Plate': 'cool_plate_temp',
  'Engineering Plate': 'eng_plate_temp',
  'High Temp Plate': 'hot_plate_temp',
  'Textured PEI Plate': 'textured_plate_temp',
  'Textured Cool Plate': 'textured_cool_plate_temp',
  'Supertack Plate': 'supertack_plate_temp',
};

/** The first command of the start or end code that the profile carries out, and the slice does not, or not in its turn. */
function skippedCommands({ profile }: Expected, gcode: Gcode): Difference[] {
  return (['start', 'end'] as const).flatMap((part) => {
    const key = `machine_${part}_gcode`;
    const due = executedIn(profile[part], patternsOf(profile.settings.get(key) ?? ''));
    const executed = new Set(executedIn(gcode[part], due));
    const [code] = due.find((pattern) => !executed.has(pattern))?.[0]?.split(' ') ?? [];
    return code === undefined ? [] : { code: 'otherGcode', detail: `${key}: ${code}` };
  });
}

/** What the settings give a heater while the layers are printed. */
function statedDegrees({ settings, tools }: Expected, heater: string): number[] {
  const bed = BED_KEYS[settings.get('curr_bed_type') ?? ''];
  const keys: Partial<Record<string, string[]>> = {
    nozzle: [
      'nozzle_temperature',
      'nozzle_temperature_initial_layer',
      // The old filament is flushed out at one of these.
      ...(tools.length > 1 ? ['nozzle_temperature_range_high', 'filament_flush_temp'] : []),
    ],
    bed: bed ? [bed, `${bed}_initial_layer`] : [],
  };
  const stated = (keys[heater] ?? []).flatMap((key) =>
    tools.map((tool) => Number(listOf(settings, key)[tool])),
  );
  return stated.filter((degrees) => degrees > 0);
}

const degreesOf = (heating: readonly Heating[], heater: string) =>
  heating.flatMap((step) => (step.heater === heater ? step.degrees : []));

function otherHeating(expected: Expected, gcode: Gcode): Difference[] {
  const { profile, settings, tools } = expected;
  // Code for a layer or a change of filament may set a temperature that the profile's own plate never came to.
  const written = [...settings]
    .filter(
      ([key]) => /^(?!machine_).*_gcode$/.test(key) && (tools.length > 1 || key !== 'change_filament_gcode'),
    )
    .flatMap(([, template]) => linesOf(template).map(commandIn).flatMap(heatingIn));
  const stepsOf = ({ start, heating, end }: Gcode) => ({
    start: start.flatMap(heatingIn),
    layers: heating,
    end: end.flatMap(heatingIn),
  });
  const before = stepsOf(profile);
  const after = stepsOf(gcode);
  const heaters = distinct(
    [before, after].flatMap((steps) =>
      Object.values(steps)
        .flat()
        .map(({ heater }) => heater),
    ),
  );
  return heaters.flatMap((heater) => {
    const of = (steps: readonly Heating[]) => degreesOf(steps, heater);
    const stated = statedDegrees(expected, heater);
    const differs = (wanted: readonly number[], found: readonly number[]): Difference[] =>
      wanted.join() === found.join()
        ? []
        : [
            {
              code: 'otherTemperature',
              detail: `${heater}: ${wanted.join(', ') || '–'} → ${found.join(', ') || '–'}`,
            },
          ];
    const unknown = (known: readonly number[], found: readonly number[]) =>
      found.flatMap((degrees) => (known.includes(degrees) ? [] : differs(distinct(known), [degrees])));
    // A plate in two colours may begin with the other one, and so heat for that.
    const isSameFilament = profile.tools[0] === gcode.tools[0] || stated.length === 0;
    const hottest = Math.max(...of(before.start), ...stated);
    const start = isSameFilament
      ? [
          ...differs(distinct(of(before.start)), distinct(of(after.start))),
          ...differs(of(before.start).slice(-1), of(after.start).slice(-1)),
        ]
      : [
          ...differs([hottest], [Math.max(hottest, ...of(after.start))]),
          ...unknown([...stated, of(before.start).at(-1) ?? 0], [of(after.start).at(-1) ?? 0]),
        ];
    return [
      ...start,
      ...unknown([...stated, ...of(before.layers), ...of(written)], of(after.layers)),
      ...differs(of(before.end).slice(-1), of(after.end).slice(-1)),
    ];
  });
}

/** Both the commands and the summary count, because a printer follows one and its slots are mapped by the other. */
function otherTools({ profile, tools }: Expected, gcode: Gcode, plate: Plate): Difference[] {
  const numbers = (list: readonly number[]) =>
    list
      .toSorted((a, b) => a - b)
      .map((tool) => tool + 1)
      .join(', ');
  const pairs = [
    [tools, plate.filaments.map(({ tool }) => tool)],
    // G-code for the first filament need not select it.
    [profile.tools, gcode.tools].map((selected) =>
      distinct([...selected, ...(tools.includes(0) ? [0] : [])]),
    ),
  ];
  return pairs.flatMap(([wanted = [], found = []]) =>
    numbers(wanted) === numbers(found)
      ? []
      : { code: 'otherTools', detail: `${numbers(wanted)} → ${numbers(found)}` },
  );
}

/** Everything in which the slice is not what was asked for, the gravest first. Empty if it may be printed. */
export function differencesOf(expected: Expected, gcode: Gcode, plate: Plate): Difference[] {
  const isReadable = gcode.version !== '' && gcode.settings.size > 0 && Boolean(plate.scan?.objects?.length);
  if (!isReadable) return [{ code: 'badOutput', detail: '' }];
  const lostMove = expected.ejects ? lostEjection(expected.profile, gcode) : undefined;
  return [
    ...changedSettings(expected, gcode),
    ...(lostMove === undefined ? [] : [{ code: 'addedEjection', detail: lostMove } as const]),
    ...otherTools(expected, gcode, plate),
    ...otherHeating(expected, gcode),
    ...skippedCommands(expected, gcode),
    ...misplacedObjects(expected, gcode.settings, plate),
  ];
}
