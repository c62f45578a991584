/** Puts preflight's blockers and their fixes into words. */
import { lacksModel } from '../domain/preflight/blockers.ts';
import { colourName, isHex } from '../domain/filaments/matching.ts';
import type { Blocker, Product } from '../domain/preflight/schema.ts';
import { PRINTER_PROBLEMS } from '../domain/printers/connection-schema.ts';
import type { MadeOf } from '../domain/parts/schema.ts';
import type { Translator } from '../i18n/translator.ts';
import { distinct } from '../lib/arrays.ts';

/** A hex value's everyday name. A German shop whose spools say Jade White reads White, and any other Weiß. */
function describeHex({ t, hasColourWord }: Translator, hex: string): string {
  const english = colourName(hex);
  const translated = t(`materials.colours.${english}`);
  return hasColourWord(english) && !hasColourWord(translated) ? english : translated;
}

/** Returns `PLA Red`. A hex colour is described by name. */
export function formatMaterial(translator: Translator, { material, colour }: Partial<Product>): string {
  const name = colour && isHex(colour) ? describeHex(translator, colour) : colour;
  return [material, name].filter(Boolean).join(' ');
}

/** The colours' names, after the material if there is one. Empty if there is neither. */
export function formatMadeOf(translator: Translator, { material, colours }: MadeOf): string {
  const names = distinct(colours.map(({ colour }) => formatMaterial(translator, { colour })));
  return [material, names.join('/')].filter(Boolean).join(' ');
}

/** Names what is wanted and what is there. Two shades may have one everyday name, and then only their values differ. */
function contrast(translator: Translator, wants: Partial<Product>, has: readonly Partial<Product>[]) {
  const named = (filament: Partial<Product>) => formatMaterial(translator, filament);
  const exact = ({ material, colour }: Partial<Product>) => [material, colour].filter(Boolean).join(' ');
  const format = has.some((loaded) => named(loaded) === named(wants)) ? exact : named;
  const texts = distinct(has.map(format));
  return { wants: format(wants), has: translator.andList(texts), isSame: texts.includes(format(wants)) };
}

/** `needs PLA in slot 1, has PETG`. It never asks for what it says is there. */
function formatNeed(
  translator: Translator,
  wanted: Partial<Product>,
  present: readonly Partial<Product>[],
  slot?: string,
): string {
  const { t } = translator;
  const { wants, has, isSame } = contrast(translator, wanted, present);
  if (isSame) return t('blockers.anotherSpool', { wants: formatMaterial(translator, wanted) });
  return slot === undefined
    ? t('blockers.filament', { wants, has })
    : t('blockers.filamentIn', { wants, has, slot });
}

const formatFormats = ({ t }: Translator, formats: readonly string[]) =>
  formats.map((format) => (format === '3mf' ? t('blockers.slicedPlate') : `.${format}`)).join(' / ');

/** Says what is wrong, with both values, as a sentence fragment. */
export function formatBlocker(translator: Translator, blocker: Blocker): string {
  const { t, grams, number, millimetres, andList } = translator;
  const product = (filament: Product) => formatMaterial(translator, filament);
  switch (blocker.code) {
    case 'fault':
      return t(`blockers.fault.${blocker.fault.kind === 'temperature' ? 'temperature' : 'other'}`);
    case 'heaters':
      return t(`blockers.heaters.${blocker.heater}`, { target: number(blocker.target) });
    case 'mixedPlate':
      return blocker.job === null
        ? t('mixed.blockers.waits')
        : t('mixed.blockers.held', { job: blocker.job });
    case 'unknownPart':
      return t(`blockers.unknownPart.${blocker.part}`);
    case 'otherPrinter':
    case 'spoolElsewhere':
      return t(`blockers.${blocker.code}`, { printer: blocker.printer });
    case 'model': {
      const wants = andList(distinct(blocker.wants.map(translator.modelName)));
      if (lacksModel(blocker)) return t('blockers.modelNotSet', { wants });
      const { has } = blocker;
      return has === null ? t('blockers.noSuchModel', { wants }) : t('blockers.model', { wants, has });
    }
    case 'format':
      return t('blockers.format', { wants: formatFormats(translator, blocker.wants), has: blocker.has });
    case 'changer':
    case 'tag':
      return t(`blockers.${blocker.code}`, { wants: blocker.wants });
    case 'missingTool':
      return t('blockers.missingTool', { tool: blocker.tool + 1, count: blocker.slots });
    case 'unlistedTool':
      return t('blockers.unlistedTool', { tool: blocker.tool + 1 });
    case 'slots':
    case 'plateType':
    case 'slicedMaterial':
      return t(`blockers.${blocker.code}`, { wants: blocker.wants, has: blocker.has });
    case 'nozzle': {
      const has = `${blocker.hasUm.map((um) => number(um / 1_000)).join(', ')} mm`;
      const text = t('blockers.nozzle', { wants: millimetres(blocker.wantsUm), has });
      return blocker.tool === undefined ? text : t('blockers.forTool', { tool: blocker.tool + 1, text });
    }
    case 'volume':
      return t(`blockers.volume.${blocker.axis}`, {
        wants: String(blocker.wantsMm),
        has: String(blocker.hasMm),
      });
    case 'ejectHeight':
      return blocker.wantsMm === null
        ? t('blockers.ejectHeightUnknown', { has: number(blocker.hasMm) })
        : t('blockers.ejectHeight', { wants: number(blocker.wantsMm), has: number(blocker.hasMm) });
    case 'material':
    case 'colour': {
      const { code, wants, has, slot } = blocker;
      return formatNeed(translator, { [code]: wants }, [{ [code]: has }], slot);
    }
    case 'noSpool':
      return blocker.wants && blocker.has
        ? formatNeed(translator, blocker.wants, blocker.has)
        : t('blockers.noSpool');
    case 'notAllowed':
      return t('blockers.notAllowed', { material: blocker.material });
    case 'otherSpool':
    case 'neededLater':
      return t(`blockers.${blocker.code}`, { spool: blocker.spool });
    case 'slotEmpty':
    case 'unlinked':
    case 'slotChanged':
      return t(`blockers.${blocker.code}`, { slot: blocker.slot });
    case 'noFilament':
      return blocker.tool === undefined
        ? t('blockers.noFilament')
        : t('blockers.noFilamentIn', { tool: blocker.tool + 1 });
    case 'slotInDoubt': {
      const { slot, linked } = blocker;
      if (blocker.has === null) return t('blockers.slotInDoubt', { slot, linked: product(linked) });
      const { wants, has } = contrast(translator, linked, [blocker.has]);
      return t('blockers.slotDiffers', { slot, linked: wants, has });
    }
    case 'wrongSlot':
      return t('blockers.wrongSlot', {
        wants: product(blocker.wants),
        from: blocker.from,
        tool: blocker.tool + 1,
      });
    case 'notLoaded': {
      const wants = product(blocker.wants);
      const { slot, has } = blocker;
      if (blocker.link && slot !== null) return t('blockers.notLinked', { wants, slot });
      return slot === null || has === null
        ? t('blockers.notLoaded', { wants })
        : formatNeed(translator, blocker.wants, [has], slot);
    }
    case 'grams': {
      const { spool, wantsMg, freeMg } = blocker;
      return t('blockers.grams', { spool, wants: grams(wantsMg), free: grams(Math.max(0, freeMg)) });
    }
    case 'shortfall':
      if (blocker.shade !== undefined)
        return t('blockers.otherShade', { wants: product(blocker), has: blocker.shade });
      return t('blockers.shortfall', {
        short: translator.roundedWeight(blocker.shortMg),
        product: product(blocker),
      });
    case 'runsOut':
      return t('blockers.runsOut', {
        spool: blocker.spool,
        left: grams(blocker.leftMg),
        next: translator.spoolName(blocker.next),
      });
    default:
      return t(`blockers.${blocker.code}`);
  }
}

/** Says what to do about a blocker, as a sentence without its full stop. */
export function formatFix(translator: Translator, blocker: Blocker): string {
  const { t, millimetres } = translator;
  const product = (filament: Partial<Product>) => formatMaterial(translator, filament);
  const put = (verb: 'load' | 'move', wants: string, slot: string | null | undefined) =>
    slot ? t(`blockers.fixes.${verb}`, { wants, slot }) : t('blockers.fixes.loadAnywhere', { wants });
  switch (blocker.code) {
    case 'offline':
    case 'notReady': {
      const problem = PRINTER_PROBLEMS.find((code) => code === blocker.problem && code !== 'notReady');
      return problem ? t(`live.problems.${problem}`).replace(/\.$/, '') : t(`blockers.fixes.${blocker.code}`);
    }
    case 'format':
      return t('blockers.fixes.format', { wants: formatFormats(translator, blocker.wants) });
    case 'nozzle':
      return t(`blockers.fixes.${blocker.reported ? 'reportedNozzle' : 'nozzle'}`, {
        wants: millimetres(blocker.wantsUm),
      });
    case 'plateType':
    case 'slicedMaterial':
      return t(`blockers.fixes.${blocker.code}`, { wants: blocker.wants });
    case 'material':
    case 'colour':
      return blocker.spare && blocker.slot
        ? put('move', product(blocker.spare), blocker.slot)
        : put('load', product({ [blocker.code]: blocker.wants }), blocker.slot);
    case 'wrongSlot':
      return blocker.slot ? put('move', product(blocker.wants), blocker.slot) : t('blockers.fixes.slice');
    case 'noSpool':
      return blocker.wants ? put('load', product(blocker.wants), null) : t('blockers.fixes.noSpool');
    case 'notLoaded':
      if (blocker.link && blocker.slot !== null) return t('blockers.fixes.unlinked', { slot: blocker.slot });
      return put('load', product(blocker.wants), blocker.slot);
    case 'slotEmpty':
      return t('blockers.fixes.slotEmpty', { slot: blocker.slot });
    case 'slotInDoubt':
    case 'unlinked':
      return t('blockers.fixes.unlinked', { slot: blocker.slot });
    case 'model':
      if (lacksModel(blocker)) return t('blockers.fixes.setModel');
      return t(blocker.has === null ? 'blockers.fixes.sliceForShop' : 'blockers.fixes.model');
    case 'changer':
    case 'missingTool':
    case 'slots':
    case 'volume':
      return t('blockers.fixes.slice');
    case 'otherPrinter':
    case 'otherSpool':
    case 'unlistedTool':
    case 'fileDeleted':
    case 'tag':
      return t('blockers.fixes.editJob');
    case 'notAllowed':
    case 'spoolElsewhere':
    case 'grams':
    case 'neededLater':
    case 'runsOut':
    case 'sharedSpool':
      return t('blockers.fixes.otherSpool');
    case 'changeByHand':
    case 'unknownPart':
      return t('blockers.fixes.unknownModel');
    case 'busy':
    case 'inUse':
    case 'settling':
    case 'unscanned':
    case 'hotendsUnread':
      return t('blockers.fixes.wait');
    case 'mixedPlate':
      return blocker.job === null
        ? t('blockers.fixes.wait')
        : t('mixed.blockers.release', { job: blocker.job });
    default:
      return t(`blockers.fixes.${blocker.code}`);
  }
}

/** Lists blockers with their fixes: `needs PLA in slot 1, has PETG (Move PLA Black to slot 1)`. */
export const formatBlockers = (translator: Translator, blockers: readonly Blocker[]): string =>
  distinct(
    blockers.map((blocker) =>
      translator.t('blockers.withFix', {
        blocker: formatBlocker(translator, blocker),
        fix: formatFix(translator, blocker),
      }),
    ),
  ).join(' · ');
