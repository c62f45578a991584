/** Fills in what nobody should have to type about a printer: from the printer itself, or else from its first file. */
import type { PrinterInfo } from '#shared/contract/printer-status.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import {
  isGenericModel,
  isSameModel,
  matchModel,
  modelName,
  ownModelName,
} from '#shared/domain/machines/models.ts';
import type { Printer } from '#shared/domain/model.ts';
import { sameText } from '#shared/domain/text.ts';

export const COMMON_MODELS = {
  Anycubic: ['Kobra 2', 'Kobra 3', 'Kobra S1'],
  'Bambu Lab': ['A1', 'A1 mini', 'H2D', 'P1P', 'P1S', 'P2S', 'X1 Carbon', 'X1E'],
  Creality: [
    'Ender-3',
    'Ender-3 V2',
    'Ender-3 V3 KE',
    'Ender-3 V3 SE',
    'Hi',
    'K1',
    'K1 Max',
    'K1 SE',
    'K1C',
    'K2',
    'K2 Plus',
    'K2 Pro',
  ],
  Elegoo: ['Centauri', 'Centauri Carbon', 'Centauri Carbon 2', 'Neptune 4', 'Neptune 4 Pro'],
  FlashForge: ['AD5X', 'Adventurer 5M', 'Adventurer 5M Pro'],
  Prusa: ['CORE One', 'MINI+', 'MK3S+', 'MK4', 'MK4S', 'XL'],
  Sovol: ['SV06', 'SV07', 'SV08'],
  UltiMaker: ['S3', 'S5', 'S7'],
  Voron: ['0.2', '2.4', 'Trident'],
};

/** A printer must have a model, so this stands in until its first file tells. */
export const UNKNOWN_MODEL = 'Unknown';

type Machine = Pick<Printer, 'maker' | 'model'>;

/** Splits a name such as `Voron 2.4 350` or `MK4S`. The maker is empty if the name does not tell it. */
function splitModel(name: string): Machine {
  for (const [maker, models] of Object.entries(COMMON_MODELS)) {
    if (sameText(name.slice(0, maker.length + 1), `${maker} `))
      return { maker, model: name.slice(maker.length + 1) };
    const model = models.find((one) => isSameModel(`${maker} ${one}`, name));
    if (model !== undefined) return { maker, model };
  }
  return { maker: '', model: name };
}

/** `P1S`, or `P1S 2` if that is taken. */
function freeName(wanted: string, others: readonly Printer[]): string {
  const name = wanted.slice(0, 60).trim();
  const isTaken = (text: string) => others.some((one) => !one.retired && sameText(one.name, text));
  let free = name;
  for (let number = 2; isTaken(free); number++) free = `${name} ${number}`;
  return free;
}

/** The name that a Bambu Lab printer announces until its owner gives it one. */
const FACTORY_NAME = /^3DP-/;

/**
 * Completes the fields that were left blank.
 * @param brand the entry that was chosen in the list of brands, such as `Voron (Klipper)`
 */
export function describePrinter(
  typed: Machine & Pick<Printer, 'name'>,
  brand: string,
  reported: Partial<Pick<PrinterInfo, 'name' | 'maker' | 'model'>>,
  others: readonly Printer[],
) {
  const split = splitModel(reported.model ?? '');
  const maker =
    typed.maker || reported.maker || split.maker || (/^(Bambu Lab|Prusa|\w*)/.exec(brand)?.[0] ?? '');
  const model = typed.model || (reported.maker ? reported.model : split.model) || UNKNOWN_MODEL;
  const ownName = FACTORY_NAME.test(reported.name ?? '') ? '' : reported.name;
  const name = ownName || (isGenericModel(model) ? maker : ownModelName({ maker, model }));
  return { maker, model, name: typed.name || freeName(name, others) };
}

/**
 * Gives the only printer of unknown model the one that a file is sliced for, unless another printer takes that file.
 * A printer that starts jobs by itself is left alone, because nobody would check its first one.
 */
export function learnModel(printers: readonly Printer[], slicedFor: string) {
  const active = printers.filter(({ retired }) => !retired);
  const [printer, another] = active.filter(({ model }) => isGenericModel(model));
  if (!printer || another || printer.autoDispatch) return null;
  if (active.some((one) => matchModel(slicedFor, one) !== 'other')) return null;
  const { maker, model } = splitModel(modelName(slicedFor, []));
  // A Bambu Lab printer is always known by its brand, and its G-code suits no other.
  const needsSameMaker = maker === 'Bambu Lab' || (maker !== '' && printer.maker in COMMON_MODELS);
  if (needsSameMaker && maker !== printer.maker) return null;
  const learnt = { maker: maker || printer.maker, model };
  const fits = matchModel(slicedFor, { ...learnt, slicerModels: [] }) === 'same';
  return {
    type: 'printer.edit',
    id: printer.id,
    ...learnt,
    ...(!fits && { slicerModels: [slicedFor] }),
  } satisfies SingleInput;
}
