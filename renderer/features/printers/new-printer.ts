/** Fills in what nobody should have to type about a printer, from the printer itself. */
import type { PrinterInfo } from '#shared/contract/printer-status.ts';
import { splitModel, UNKNOWN_MODEL } from '#shared/domain/machines/common-models.ts';
import { isGenericModel, ownModelName } from '#shared/domain/machines/models.ts';
import type { Printer } from '#shared/domain/model.ts';
import { sameText } from '#shared/domain/text.ts';

type Machine = Pick<Printer, 'maker' | 'model'>;

/** `P1S`, or `P1S 2` if that is taken. */
function freeName(wanted: string, others: readonly Printer[]): string {
  const name = wanted.slice(0, 60).trim();
  const isTaken = (text: string) =>
    others.some((printer) => !printer.retired && sameText(printer.name, text));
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
