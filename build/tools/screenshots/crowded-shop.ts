/** A large shop with long and unusual names. */
import type { CommandInput } from '#shared/domain/commands.ts';

const UNUSUAL_NAMES = [
  'Gehäuseunterteil_Befestigungsplatte_links_v17_FINAL_final2_wirklich-final (Kopie 3).gcode',
  'بروتوتايب حامل الهاتف النسخة الأخيرة.3mf',
  '🦊🧩 fox-puzzle 👩‍👩‍👧‍👦 family edition.gcode',
  '<b>bold</b>&amp;<img src=x onerror=alert(1)>.gcode',
  'a'.repeat(120) + '.gcode',
];
const COLOURS = [
  ['Galaxy Black', '#2a2a2e'],
  ['Transparentes Ultramarinblau mit Glitzer', '#2b3fae'],
  ['أحمر ناري', '#c1121f'],
  ['Signal White', '#f2f2ee'],
  ['Grasgrün', '#3f9b3a'],
] as const;
const MATERIALS = ['PLA', 'PETG', 'ASA', 'PA'] as const;

const pad2 = (n: number) => String(n).padStart(2, '0');
const pick = <T>(from: readonly T[], n: number): T => {
  const found = from[n % from.length];
  if (found === undefined) throw new Error('Cannot pick from an empty list.');
  return found;
};

function* printers(count: number): Generator<CommandInput> {
  for (let n = 0; n < count; n += 1)
    yield {
      type: 'printer.create',
      id: n === 7 ? 'Werkhalle-Nord-Reihe-3-Großraumdrucker-07' : `P-${pad2(n + 1)}`,
      maker: pick(['Prusa', 'Bambu Lab', 'Voron'], n),
      model: pick(['MK4S', 'X1 Carbon', '2.4 350'], n),
      note:
        n % 5 === 0
          ? 'Second bearing whistles: oil it on Mondays, and never print ABS with the door open'
          : '',
      group: pick(['Front hall', 'Werkhalle Nord', 'School'], Math.floor(n / 20)),
    };
}

function* filament(): Generator<CommandInput> {
  let n = 0;
  for (const material of MATERIALS)
    for (const [colour, hex] of COLOURS) {
      n += 1;
      yield { type: 'filament.create', id: `F-${pad2(n)}`, maker: 'Prusament', material, colour, hex };
      yield {
        type: 'spool.create',
        filament: { id: `F-${pad2(n)}` },
        totalMg: 1_000_000,
        remainingMg: (n * 47_000) % 1_000_000,
        count: 15,
        location: `Shelf ${pick(['A', 'B', 'C'], n)}${n}`,
      };
    }
}

function* jobs(count: number): Generator<CommandInput> {
  for (let n = 0; n < count; n += 1)
    yield {
      type: 'job.create',
      id: `J-${pad2(n + 1)}`,
      file: n % 4 === 0 ? pick(UNUSUAL_NAMES, n / 4) : `order-${1000 + n}-part-${n % 7}.gcode`,
      material: pick(MATERIALS, n),
      colour: pick(COLOURS, n)[0],
      weightMg: 12_000 + (n % 9) * 1_500,
      copies: 1 + (n % 4),
      priority: n % 11 === 0 ? 2 : 0,
      customer: n % 3 === 0 ? 'Stadtwerke Bad Wimpfen an der Schwäbischen Alb GmbH & Co. KG' : '',
      estimateSeconds: 3_600 * (1 + (n % 5)),
    };
}

/** 60 printers in three groups, 20 filaments with 15 spools each, and 150 queued jobs. */
export function crowdedShop(): readonly CommandInput[] {
  return [...printers(60), ...filament(), ...jobs(150)];
}
