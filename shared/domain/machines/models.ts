/**
 * Matches the printer model in a sliced file to a printer. Slicers write profile ids (`MK3SMMU2S`, `ENDER3V2`) or
 * full names (`Bambu Lab X1 Carbon`), while people type `Original Prusa i3 MK3S+` or `X1C`. Both are reduced to a
 * key, and the keys must be equal: a prefix is not enough, because an A1 is not an A1 mini.
 */
import { lowerCase } from '../letter-case.ts';
import { memoize } from '../memoize.ts';

const MAKERS =
  /\b(anker|anycubic|artillery|bambu|creality|elegoo|flashforge|flsun|flying ?bear|geeetech|jgaurora|lulzbot|prusa|qidi|raise|rat ?rig|snapmaker|sovol|ultimaker|voron)(?: ?(?:3d|design|labs?|make|research|tech|technology))?(?![a-z])/g;
/** Remarks, as in `MK4 (left)` or `Mini 2 | SE`. The brackets in `K1 (Max)` hold part of the model. */
const REMARKS = /\((?!(?:mini|pro|plus|max|neo|[sk]e|[sv]\d)\))[^)]*\)|#\d+|\|.*/g;
/** A nozzle size, such as `0.4 nozzle`, `HF0.4` or `0,6 mm`. The 0.2 of a Voron 0.2 is not one. */
const NOZZLE =
  /(?:hf)?\d[.,]\d+ ?(?:(?:mm ?)?(?:nozzle|düse)|mm\b)|(?<!voron.*|^)(?:\bhf|(?<=[ _]))0[.,]\d+/g;
/** Filament changers. A `+` before one means "and", but the Plus in `K2 Plus CFS` belongs to the model. */
const CHANGERS =
  /(?:(?:\+ *|\bwith |\bmit )(?:\dx ?)?|\b\dx ?|\b)(?:ams(?:[ -]?(?:lite|ht|2(?: pro)?))?|cfs(?:-c)?|canvas|ifs|ace(?: 2)? pro|(?:qidi )?(?<!^)box|mmu ?\d?s?(?: single)?)\b/g;
/** Hotends, bundles and filler words, which do not make a different model. */
const EXTRAS =
  /\b(?:hf|high flow|all metal hot ?end|(?:laser )?(?:full )?combo|laser|input shaper|hyper speed|corexz|original(?= +(?:i3|mk|mini|xl|core))|kit|firmware|(?:3d )?printer)\b/g;
/** Some printers have a profile for each firmware. */
const FIRMWARE = /\b(?:klipper|marlin|rrf)\b/;
/** Profiles that say nothing about the machine, such as OrcaSlicer's `Generic Klipper Printer`. */
const GENERIC =
  /^(?:generic|(?:smoothie)?custom|unknown|default|my(?:klipper|marlin|rrf|toolchanger)|(?:fdmprinter|fff|my|i3)?$)/;

/** Applied in order to the name without its maker, spaces and punctuation. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/^(?:i3|sidewinder|sw(?=x))(?=.)|(?:bl|cr)touch$/, ''],
  // Prusa's profile ids add input shaping, the MMU and the tool count to the model.
  [/^(mk\d+s?|mini|xl|coreonel?)(?:plus|is|mmu?\d?s?)*$/, '$1'],
  [/^(xl|coreonel?(?=plus|indx))(?:plus)?(indx)?(?:is|[1-8](?:t|tools?|toolheads?)?)*$/, '$1$2'],
  // Prusa's firmware and profiles treat each of these pairs as one.
  [/^(mk35?)s$/, '$1'],
  [/^signatureoak$/, 'coreoneoak'],
  [/^x1carbon$/, 'x1c'],
  [/^a1m$/, 'a1mini'],
  [/^(?:ad|adventurer)?(?=5[mx](?:pro)?$)/, 'adventurer'],
  [/^e?cc(?=2?$)/, 'centauricarbon'],
  // Creality's firmware puts CR before a K1, and its profiles put the year of a revision after it.
  [/^(?:cr)?(k1(?:c|max|se)?)(?:202\d)?$/, '$1'],
  [/^sparkx(?=.)/, ''],
  [/^(adventurer[34])(?:series|pro2?|lite|c)$/, '$1'],
  [/^x(?=(?:plus|max|smart)\d)/, ''],
  [/^(?:20?)?(a[123]50)t?/, '$1'],
  [/^j1s$/, 'j1'],
  [/^neptune1$/, 'neptune'],
  [/^4maxpro20$/, '4maxpro2'],
  [/^mega0$/, 'megazero'],
  [/^ak$/, 'kosselpulley'],
  [/^aklp$/, 'kossellinearplus'],
  [/^qqsp$/, 'qqspro'],
  [/^sr$/, 'superracer'],
];

/** Kits are named by series, revision and bed size: `Voron 2.4 350`, `V2_350`, `V-Core 3.1 300mm`, `VC3_300`. */
const KIT_SIZE = /(120|200|250|[345]00|350)(?:x\1)?(?!\d)(?:mm)?/;
const KIT_SERIES: readonly (readonly [maker: string, pattern: RegExp, key: string])[] = [
  ['voron', /^(?:v?0|zero).*/, '0'],
  ['voron', /^v?([12]).*/, '$1'],
  ['voron', /^(?:vt$|trident).*/, 'trident'],
  ['voron', /^(?:vs|sw).*/, 'switchwire'],
  ['ratrig', /^vc(?:ore)?(\d)\d?(?:(?:core)?xy|(hy)(?:brid)?|(idex.*))?$/, 'vcore$1$2$3'],
];

/**
 * The makers to assume for profile ids that name none, where the id could be mistaken for another maker's
 * model.
 */
const IMPLIED_MAKERS = [
  ['prusa', /^(?:mini|xl\d?)(?:is)?$/],
  ['voron', /^(?:v[02t]_\d{3}|vs_mk52)$/],
  ['ratrig', /^vc\d_|^v-?core/],
] as const;

/**
 * Different models that print each other's files, by `compatible_machine` in Bambu Studio's printer
 * definitions and the compatibility groups in Prusa's firmware. An MK4S needs a compatibility mode for an
 * MK4's file, so it is left out. The models in each Creality group share a build volume and a kind of
 * extruder, and Cura has no profile for some of their members.
 */
const COMPATIBLE = [
  { maker: 'bambu', keys: ['x1', 'x1c', 'x1e', 'p1p', 'p1s'] },
  { maker: 'bambu', keys: ['h2d', 'h2dpro'] },
  { maker: 'prusa', keys: ['mk4', 'mk39'] },
  { maker: 'prusa', keys: ['mk4s', 'mk39s'] },
  { maker: 'creality', keys: ['ender3', 'ender3pro', 'ender3neo', 'ender3v2', 'ender3v2neo'] },
  { maker: 'creality', keys: ['ender3s1', 'ender3s1pro'] },
  { maker: 'creality', keys: ['ender5', 'ender5pro'] },
  { maker: 'creality', keys: ['cr10', 'cr10s', 'cr10v2'] },
];

/** A parsed model name. Every field but `key` is undefined if the name does not state it. */
type Model = Readonly<Record<'maker' | 'size' | 'firmware', string | undefined> & { key: string }>;

const modelOf = memoize((name): Model => {
  const text = lowerCase(name).trim();
  const words = text
    .replace(/\b(?:bamboo|bbl)/, 'bambu')
    .replace('flash forge', 'flashforge')
    .replace(REMARKS, ' ')
    .replace(NOZZLE, ' ')
    .replaceAll('_', ' ')
    .replace(/\bw\/ ?/, 'with ')
    .replace(CHANGERS, ' ')
    .replaceAll('+', ' plus ')
    .replace(/[ !-/:-@[-`{-~]+/g, ' ');
  const maker =
    [...words.matchAll(MAKERS)][0]?.[1]?.replace(' ', '') ??
    IMPLIED_MAKERS.find(([, pattern]) => pattern.test(text))?.[0];
  const firmware = FIRMWARE.exec(words)?.[0];
  const key = words.replace(MAKERS, '').replace(EXTRAS, '').replace(FIRMWARE, '').replaceAll(' ', '');
  const series = key.replace(KIT_SIZE, '');
  const kit = KIT_SERIES.find(([kitMaker, pattern]) => kitMaker === maker && pattern.test(series));
  if (kit !== undefined)
    return { maker, firmware, key: series.replace(kit[1], kit[2]), size: KIT_SIZE.exec(key)?.[1] };
  const usualKey = SYNONYMS.reduce((result, [pattern, to]) => result.replace(pattern, to), key);
  return { maker, firmware, key: usualKey, size: undefined };
});

/**
 * The models of a name that may list several, as in `MK3.5 & MK3.5S`, `Creality Ender-3 / Ender-3 v2` or
 * `Tronxy X5SA/X5ST/Pro 400`. They share the maker and the size, and a bare `Pro` is a variant of the first.
 */
const modelsOf = memoize((name): readonly Model[] => {
  const whole = modelOf(name);
  const size = / \d{3}$/.exec(name)?.[0] ?? '';
  const parts = name.slice(0, name.length - size.length).split(/(?<!\b[wW])\/|&+/);
  if (parts.length === 1) return [whole];
  const models = parts
    .map((part) => modelOf((/^pro$/i.test(part) ? `${parts[0]} pro` : part) + size))
    .filter(({ key }) => key !== '');
  return [whole, ...models.map((model) => ({ ...model, maker: model.maker ?? whole.maker }))];
});

/**
 * The models that a printer's record can mean. A maker that is not in `MAKERS` stays in the key, so the model is tried
 * with and without it.
 */
const printerModels = memoize((maker) =>
  memoize((model) => [
    ...modelsOf(`${maker} ${model}`),
    ...(modelOf(maker).key === '' ? [] : modelsOf(model)),
  ]),
);

/** Whether the name is a placeholder, such as `Unknown`. */
export const isGenericModel = memoize((name) => GENERIC.test(modelOf(name).key));

const agree = (a: string | undefined, b: string | undefined) => a === undefined || b === undefined || a === b;

const isSame = (a: Model, b: Model) =>
  a.key === b.key && agree(a.maker, b.maker) && agree(a.size, b.size) && agree(a.firmware, b.firmware);

/** A bare `X1` is also PrusaSlicer's id of an Artillery printer, so it belongs to no group. */
const belongsTo = ({ maker, keys }: (typeof COMPATIBLE)[number], model: Model) =>
  keys.includes(model.key) && (model.maker === undefined ? model.key !== 'x1' : model.maker === maker);

const isCompatible = (a: Model, b: Model) =>
  COMPATIBLE.some((group) => belongsTo(group, a) && belongsTo(group, b));

export const isSameModel = (name: string, other: string): boolean => isSame(modelOf(name), modelOf(other));

/**
 * How well a file sliced for `slicedFor` suits a printer. It is `accepted` if it names no real model, a compatible
 * one, or one of the printer's `slicerModels`.
 */
export function matchModel(
  slicedFor: string | null,
  { maker, model, slicerModels }: Readonly<{ maker: string; model: string; slicerModels: readonly string[] }>,
): 'same' | 'accepted' | 'other' {
  if (slicedFor === null || isGenericModel(slicedFor)) return 'accepted';
  const targets = modelsOf(slicedFor);
  const printersModels = printerModels(maker)(model);
  const isTarget = (candidate: Model) => targets.some((target) => isSame(target, candidate));
  if (printersModels.some(isTarget)) return 'same';
  if (printersModels.some((ownModel) => targets.some((target) => isCompatible(target, ownModel))))
    return 'accepted';
  return slicerModels.some((name) => isTarget(modelOf(name))) ? 'accepted' : 'other';
}

/** Applied in order to a slicer's profile id. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/^(MK[\d.]+S?|MINI|XL|COREONEL?)\d?(?:IS)?(?:MMU\dS?)?$/, '$1'],
  [/^COREONE(L?)$/, 'CORE One $1'],
  [/^(?:Voron_v|V)2_(\d{3}).*/, 'Voron 2.4 $1'],
  [/_/g, ' '],
];

type Machine = Readonly<{ maker: string; model: string }>;

/** A printer's model as people say it. A Voron's `2.4` needs its maker. */
export const ownModelName = ({ maker, model }: Machine) => (/^\d/.test(model) ? `${maker} ${model}` : model);

/**
 * What to call the model that a file is sliced for. If one of `printers` is that model, its own spelling is
 * used.
 */
export function modelName(slicedFor: string, printers: readonly Machine[]): string {
  const printerOfModel = printers.find(
    (printer) => matchModel(slicedFor, { ...printer, slicerModels: [] }) === 'same',
  );
  if (printerOfModel) return ownModelName(printerOfModel);
  return SPELLINGS.reduce((name, [pattern, to]) => name.replace(pattern, to), slicedFor).trim();
}
