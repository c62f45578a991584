/**
 * What a sliced file suggests about a printer whose model nobody knows. The model is set only once a person
 * confirms it.
 */
import type { Printer } from '../printers/schema.ts';
import { COMMON_MODELS, splitModel } from './common-models.ts';
import { isGenericModel, matchModel, modelName } from './models.ts';

/** The printer's fields that would make it accept the file. */
type SuggestedModel = Readonly<{ maker: string; model: string; slicerModels: string[] }>;

/**
 * The model to suggest for a printer. Null if the printer has a model or accepts the file already, or if the file is
 * probably for another printer.
 * @param printers the shop's printers that are not retired
 */
export function suggestModel(
  slicedFor: string,
  printer: Printer,
  printers: readonly Printer[],
): SuggestedModel | null {
  if (!isGenericModel(printer.model) || matchModel(slicedFor, printer) !== 'other') return null;
  const { maker, model } = splitModel(modelName(slicedFor, []));
  if (maker !== printer.maker) {
    // A printer of another known maker is ruled out. So is any printer for a Bambu Lab file, since a Bambu
    // Lab printer always reports its brand.
    if (maker === 'Bambu Lab' || (maker !== '' && printer.maker in COMMON_MODELS)) return null;
    const takers = printers.filter(
      (candidate) =>
        matchModel(slicedFor, candidate) !== 'other' ||
        (isGenericModel(candidate.model) && candidate.maker === maker),
    );
    // If other printers could take the file, this one is suggested only if it is connected like one of them,
    // as printers of one model usually are.
    const isAlike = ({ connection }: Printer) => connection?.kind === printer.connection?.kind;
    if (takers.length > 0 && !takers.some(isAlike)) return null;
  }
  const suggested = { maker: maker || printer.maker, model, slicerModels: [...printer.slicerModels] };
  return matchModel(slicedFor, suggested) === 'other'
    ? { ...suggested, slicerModels: [...printer.slicerModels, slicedFor] }
    : suggested;
}
