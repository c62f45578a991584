/** Names a part after its file. Runs in the state machine, so it uses nothing that depends on the Unicode version. */
import type { LibraryFile, Plate } from '../files/schema.ts';
import { POLYMERS } from '../filaments/vocabulary.ts';
import { lowerCase, upperCase } from '../letter-case.ts';

/** The input is cut to this length, which also limits the time that the patterns below can take. */
const MAX_LENGTH = 300;
/** A file's extensions, along with a number such as `(1)` that a browser adds to a second download. */
const EXTENSIONS = /(?: ?\(\d+\))?(?:\.(?:b?gcode|gco|gx?|3mf|ufp|stl|obj|ste?p|amf)(?![a-z\d]))+/gi;

const TIME = String.raw`(?:\d+[dhms]){1,4}`;
const DECIMAL = String.raw`\d[.,]\d+`;
/** A type such as `PETG-CF`, or a profile's name such as `Hyper PLA`. */
const MATERIAL = `(?=[^_]*(?<![A-Za-z])(?:${[...POLYMERS.keys(), 'FLEX'].join('|')})(?![A-Za-z]))[^_]+`;
const PLATE = String.raw`(?:_plate_\d+)?`;

/** The slicers' default output names. Each captures the model's name, and the first that matches applies. */
const TEMPLATES = [
  // Anycubic: 1026-1206-clip_plate(01)_PLA_0.2_48m26s
  String.raw`(?:\d{4,8}-\d{4,6}-)?(.+)_plate\(\d+\).*`,
  // Elegoo: ECC_0.4_clip_Elegoo PLA _0.2_48m26s
  `E[A-Z][^_]*_${DECIMAL}_(.+?)${PLATE}_${MATERIAL}(?:_${DECIMAL})?_${TIME}`,
  // Creality Print 4: clip-Ender-3 V3 KE_0.4_CR-PLA_48m
  `(.+)-(?:K\\d|Ender|CR-|Sermoon)[^_]*_${DECIMAL}_[^_]+_${TIME}`,
  // PrusaSlicer: clip_0.4n_0.2mm_PLA_MK4S_48m
  `(.+?)_${DECIMAL}n(?:ozzle)?_(?:${DECIMAL}mm|${MATERIAL}|${TIME}).*`,
  // PrusaSlicer's profiles for Creality: clip_48m_0.20mm_205C_PLA_ENDER3
  `(.+)_${TIME}_${DECIMAL}mm_\\d+C_.+`,
  // PrusaSlicer's earlier profiles, and SuperSlicer: clip_0.2mm_PLA_MK3S_48m
  `(.+)_0[.,]\\d+mm_(?:[A-Z][^_]*_[^_]+_${TIME}|${MATERIAL}_(?!${TIME}$).+)`,
  // Without a printer in the name, only a size below 0.4mm counts as a layer height: clip_0.2mm_PLA_48m
  `(.+)_0[.,][0-3]\\d*mm_(?:${MATERIAL}(?:_${TIME})?|${TIME})`,
  // OrcaSlicer and its forks: clip_PLA_48m26s
  `(.+?)${PLATE}_${MATERIAL}(?:_${DECIMAL})?_${TIME}`,
  // Cura, for common printers: CE3PRO_clip
  String.raw`(?:CE\d|CCR\d|CFFFP|UM[S\d]|PI3MK|AI3M)[A-Z\d]*_(.+)`,
  // Bambu Studio: clip_plate_1
  `(.+?)${PLATE}`,
].map((template) => new RegExp(`^${template}$`));

/** Cura's prefix for a printer: `AKMAX` for `Anycubic Kobra Max`. */
function curaPrefix(printerModel: string): string {
  const words = upperCase(printerModel).match(/\w+/g) ?? [];
  return words.map((word) => (word.length > 3 && /\D/.test(word) ? word[0] : word)).join('');
}

type Slicing = Pick<LibraryFile, 'printerModel' | 'plates'>;

/** Whether a word describes the plate rather than the thing: its quantity, its material or its printer. */
function describesPlate(word: string, file?: Slicing): boolean {
  const model = file?.printerModel ?? '';
  const materials = file?.plates.flatMap(({ filaments }) => filaments.map(({ material }) => material));
  // `P1S` stands for `Bambu Lab P1S`, but `A1` and `mini` could be anything.
  const isShortModel = /^[A-Z]+\d./.test(word) && model.split(' ').includes(word);
  return /^x\d+$/.test(word) || word === model || isShortModel || (materials?.includes(word) ?? false);
}

/**
 * The name of the thing in a file, without what the slicer added: `cable clip` for
 * `cable_clip_x4_0.4n_0.2mm_PLA_MK4S_2h51m.gcode`. It is empty only if `fileName` is.
 */
export function partName(fileName: string, file?: Slicing): string {
  const whole = fileName.slice(0, MAX_LENGTH);
  const stem = whole.replace(EXTENSIONS, '').trim();
  const model = TEMPLATES.map((template) => template.exec(stem)?.[1]).find(Boolean) ?? stem;
  const words = model.split(/[_ ]/).filter(Boolean);
  const prefix = `${curaPrefix(file?.printerModel ?? '')}_`;
  if (words.length > 1 && prefix.length > 3 && model.startsWith(prefix)) words.shift();
  while (words.length > 1 && describesPlate(words.at(-1) ?? '', file)) words.pop();
  return words.join(' ') || whole;
}

/** The name of the thing on one plate: `caddy Cover`, or `caddy #2` if the plate has no name that tells it from the others. */
export function platePartName(file: Slicing & Pick<LibraryFile, 'name'>, plate: Plate): string {
  const { name: plateName, index } = plate;
  const name = partName(file.name, { ...file, plates: [plate] });
  // A slicer may put the plate's name into that of its file.
  const isInFileName =
    plateName === undefined ||
    ` ${lowerCase(name)}`.endsWith(` ${lowerCase(plateName.replaceAll('_', ' '))}`);
  const isUnique =
    file.plates.length === 1 ||
    (plateName !== undefined &&
      file.plates.every((sibling) => sibling.index === index || sibling.name !== plateName));
  return name + (isInFileName ? '' : ` ${plateName}`) + (isUnique ? '' : ` #${index}`);
}

/** A mark such as `v2`, `final` or `(1)`. A name's first word is never a mark, as in `fixed jaw`. */
const VERSION_MARK =
  / (?:(?:v|ver ?|version ?|rev ?|revision ?)\d+(?:\.\d+)*|rev ?[a-z]|final|fix(?:ed)?|copy|\(\d+\))(?= )/g;

function wordsOf(name: string): string {
  const spaced = name.replace(/(?<=[a-z])(?=[A-Z])|(?=\()|[\s_\\/:*?"<>|-]|\+(?=\w)|\.(?!\d)/g, ' ');
  return `${lowerCase(spaced).split(' ').filter(Boolean).join(' ')} `;
}

/**
 * A key that is equal for two part names that probably mean the same thing, such as `Clip v2` and `clip (1)`.
 * It only leads to a question for a person.
 */
export function nameKey(name: string): string {
  // A gap between numbers stays, so that `tile 1 12` is not `tile 11 2`.
  return wordsOf(name)
    .replace(VERSION_MARK, '')
    .replace(/(?<!\d) | (?!\d)/g, '');
}

/** What a name says about its version, such as `v2 final`. Empty if nothing. */
export const versionMarkOf = (name: string): string =>
  (wordsOf(name).match(VERSION_MARK) ?? []).join('').trim();
