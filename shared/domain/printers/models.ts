/**
 * Matches the printer model in a sliced file to a printer. Slicers write profile ids (`MK3SMMU2S`, `ENDER3V2`) or
 * full names (`Bambu Lab X1 Carbon`), while people type `Original Prusa i3 MK3S+` or `X1C`. Both are reduced to a
 * key, and the keys must be equal: a prefix is not enough, because an A1 is not an A1 mini.
 */
import { lowerCase } from '../letter-case.ts';
import type { Printer } from './schema.ts';

const MAKERS =
  /\b(anker|anycubic|artillery|bambu|creality|elegoo|flashforge|flsun|lulzbot|prusa|qidi|raise|snapmaker|sovol|ultimaker|voron)(?: ?(?:3d|design|labs?|make|research|tech))?(?![a-z])/g;
/** Nozzle sizes and remarks, as in `P1S 0.4 nozzle` or `MK4 (left)`. */
const REMARKS = /\([^)]*\)|(?:hf)?\d\.\d+ ?(?:mm)? nozzle|#\d+/g;
/** Accessories and filler words, which do not make a different model. */
const EXTRAS =
  /\b(?:(?:with |w |plus )?(?:ams(?: lite| 2 pro)?|cfs|mmu ?\d?s?)|combo|input shaper|hyper speed|original|i3|kit|(?:3d )?printer)\b/g;
/** Profiles that say nothing about the machine, such as OrcaSlicer's `Generic Klipper Printer`. */
const GENERIC =
  /^(?:generic|custom|unknown|default|my(?:klipper|marlin|rrf|toolchanger)|(?:fdmprinter|fff|my)?$)/;

/** Applied in order to the name without its maker, spaces and punctuation. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  // Prusa's profile ids add input shaping, the MMU and the XL's tool count to the model.
  [/^(mk\d+s?|mini|xl|coreonel?)(?:plus|is|mmu\d?s?|[125](?:t|tools?|toolheads?)?)*$/, '$1'],
  [/^(?:i3|sidewinder)(?=.)|(?:bl|cr)touch$/, ''],
  [/^mk3s$/, 'mk3'],
  [/^x1carbon$/, 'x1c'],
  [/^a1m$/, 'a1mini'],
  [/^ad(?=5m)/, 'adventurer'],
];
/** Vorons are named by series, revision and bed size: `Voron 2.4 350`, `Voron_v2_300_afterburner`. */
const VORON = /^v?([012]|trident|switchwire).*?(?:(120|250|300|350).*)?$/;

/** `maker` and `size` are undefined if the name does not state them. */
type Model = Readonly<{ key: string; maker: string | undefined; size?: string | undefined }>;

function parse(name: string): Model {
  const words = lowerCase(name)
    .replace(REMARKS, ' ')
    .replaceAll('+', ' plus ')
    .replace(/[ !-/:-@[-`{-~]+/g, ' ');
  const maker = [...words.matchAll(MAKERS)][0]?.[1];
  const key = words.replace(MAKERS, '').replace(EXTRAS, '').replaceAll(' ', '');
  const voron = maker === 'voron' ? VORON.exec(key) : null;
  if (voron !== null) return { maker, key: voron[1] ?? key, size: voron[2] };
  return { maker, key: SYNONYMS.reduce((text, [pattern, to]) => text.replace(pattern, to), key) };
}

/** The queue compares every job with every printer, but a shop has few distinct names. */
const parsed = new Map<string, Model>();
const MAX_CACHED = 1_000;

function modelOf(name: string): Model {
  if (parsed.size > MAX_CACHED) parsed.clear();
  const model = parsed.get(name) ?? parse(name);
  parsed.set(name, model);
  return model;
}

/** Whether the name is a placeholder, such as `Unknown`. */
export const isGenericModel = (name: string) => GENERIC.test(modelOf(name).key);

const agree = (a: string | undefined, b: string | undefined) => a === undefined || b === undefined || a === b;

export function isSameModel(name: string, other: string): boolean {
  const [a, b] = [modelOf(name), modelOf(other)];
  return a.key === b.key && agree(a.maker, b.maker) && agree(a.size, b.size);
}

/**
 * How well a file sliced for `slicedFor` suits a printer. It is `accepted` if it names no real model, or one of
 * the printer's `slicerModels`.
 */
export function matchModel(
  slicedFor: string | null,
  { maker, model, slicerModels }: Pick<Printer, 'maker' | 'model' | 'slicerModels'>,
): 'same' | 'accepted' | 'other' {
  if (slicedFor === null || isGenericModel(slicedFor)) return 'accepted';
  // An unlisted maker stays in the key, so try the model with and without it.
  const names = modelOf(maker).key === '' ? [`${maker} ${model}`] : [`${maker} ${model}`, model];
  // Some of Cura's profiles serve two models, such as `Creality Ender-3 / Ender-3 v2`.
  const targets = [slicedFor, ...slicedFor.split('/')];
  const isTarget = (name: string) => targets.some((target) => isSameModel(target, name));
  if (names.some(isTarget)) return 'same';
  return slicerModels.some(isTarget) ? 'accepted' : 'other';
}
