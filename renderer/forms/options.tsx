/**
 * What lists in forms offer, from the records as they are. What is chosen stays on offer when it cannot be had any more, for the shop
 * to refuse: a list would else fall back to its first entry, and send that.
 */
import { memo, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { productName } from '../../shared/contract/words.ts';
import type { Filament, Shop, Spool } from '../../shared/domain/model.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { coloursOf, filamentsInOrder, freeMg, materialsOf, spoolsOf } from '../view/filaments.ts';
import { waitingFor } from '../view/jobs.ts';
import { printersInOrder, slotsOf, stateOf } from '../view/printers.ts';

/** For the field `printer`. @param none what it means that none is chosen */
export function PrinterOptions({ none }: Readonly<{ none: string }>) {
  const { t } = useWords();
  const printers = useReplica(({ tables }) => tables.printers);
  const chosen = useWatch<Record<string, string>>({ name: 'printer' });
  const waits = useReplica(({ tables }) => waitingFor(tables.jobs));
  return (
    <>
      <option value="">{none}</option>
      {printersInOrder(printers)
        .filter((printer) => !printer.retired || printer.id === chosen)
        .map((printer) => {
          const waiting = waits.get(printer.id) ?? 0;
          const said = {
            printer: printer.id,
            name: `${printer.maker} ${printer.model}`,
            state: t(`forms.choose.state.${stateOf(printer)}`),
          };
          return (
            <option key={printer.id} value={printer.id}>
              {waiting > 0
                ? t('forms.choose.printerWaiting', { ...said, waiting: String(waiting) })
                : t('forms.choose.printerState', said)}
            </option>
          );
        })}
    </>
  );
}

type SpoolOptionsProps = Readonly<{
  none: string;
  /** For a print on that printer which has come from that spool until now: another one, and none that prints elsewhere. */
  instead?: Readonly<{ spool: string; printer: string }>;
}>;

/** Drawn at once, and added with each step after that. */
const STEP = 250;

/**
 * Spools in use by their filament, with what is free on them and where they are; for the field `spool`. Thousands come
 * bit by bit, the chosen one first: a form should be there at once, on a slow computer too.
 */
export function SpoolOptions({ none, instead }: SpoolOptionsProps) {
  const filaments = useReplica(({ tables }) => tables.filaments);
  const spools = useReplica(({ tables }) => tables.spools);
  const chosen = useWatch<Record<string, string>>({ name: 'spool' });
  const [drawn, setDrawn] = useState(STEP);
  useEffect(() => {
    if (drawn >= spools.size) return;
    const next = setTimeout(() => setDrawn(drawn + STEP));
    return () => clearTimeout(next);
  }, [drawn, spools.size]);
  const first = useRef<HTMLOptionElement>(null);
  // What a field is set to before its option is there, it does not show.
  useLayoutEffect(() => {
    const field = first.current?.closest('select');
    if (field) field.value = chosen;
  });
  return (
    <>
      <option ref={first} value="">
        {none}
      </option>
      {groupsOf(filamentsInOrder(filaments), spools, drawn, chosen).map((group) => (
        <SpoolGroup key={group.filament.id} {...group} except={instead?.spool} printer={instead?.printer} />
      ))}
    </>
  );
}

/** The groups of so many spools, and of the others that of the chosen one. */
function groupsOf(
  filaments: readonly Filament[],
  spools: Shop['spools'],
  drawn: number,
  chosen: string,
): readonly Omit<SpoolGroupProps, 'except' | 'printer'>[] {
  const groups = [];
  let before = 0;
  for (const filament of filaments) {
    const all = spoolsOf(spools, filament.id);
    const own = all.some(({ id }) => id === chosen) ? chosen : '';
    if (before < drawn || own !== '') groups.push({ filament, all, chosen: own, isDrawn: before < drawn });
    before += all.length;
  }
  return groups;
}

type SpoolGroupProps = Readonly<{
  filament: Filament;
  all: readonly Spool[];
  /** Empty: none of these. */
  chosen: string;
  /** False: no other than the chosen one. */
  isDrawn: boolean;
  except: string | undefined;
  /** None that another printer prints from. */
  printer: string | undefined;
}>;

/** A part of its own, which is not drawn again when the next one comes. */
const SpoolGroup = memo(function SpoolGroup(props: SpoolGroupProps) {
  const { filament, all, chosen, isDrawn, except, printer } = props;
  const { t, roughly } = useWords();
  const name = productName(filament);
  const isElsewhere = (spool: Spool) =>
    printer !== undefined && spool.printingMg > 0 && spool.printer !== null && spool.printer !== printer;
  const shown = all.filter(
    (spool) =>
      spool.id === chosen || (isDrawn && !spool.retired && spool.id !== except && !isElsewhere(spool)),
  );
  if (shown.length === 0) return null;
  return (
    <optgroup label={name}>
      {shown.map((spool) => {
        const said = { spool: spool.id, name, free: roughly(Math.max(0, freeMg(spool))) };
        return (
          <option key={spool.id} value={spool.id}>
            {spool.printer === null
              ? t('forms.choose.spoolFree', said)
              : t('forms.choose.spoolFreeIn', { ...said, printer: spool.printer })}
          </option>
        );
      })}
    </optgroup>
  );
});

/** Materials that the shop has, and the one that is chosen already. */
export function MaterialOptions({ chosen }: Readonly<{ chosen: string }>) {
  const { t } = useWords();
  const filaments = useReplica(({ tables }) => tables.filaments);
  const materials = materialsOf(filaments);
  const offered = chosen === '' || materials.includes(chosen) ? materials : [...materials, chosen];
  return (
    <>
      <option value="">{t('forms.choose.material')}</option>
      {offered.map((material) => (
        <option key={material}>{material}</option>
      ))}
    </>
  );
}

/** Colours that there are of a material, and the one that is chosen already. */
export function ColourOptions({ material, chosen }: Readonly<{ material: string; chosen: string }>) {
  const { t } = useWords();
  const filaments = useReplica(({ tables }) => tables.filaments);
  const colours = coloursOf(filaments, material);
  const offered = chosen === '' || colours.includes(chosen) ? colours : [...colours, chosen];
  return (
    <>
      <option value="">{t('forms.choose.anyColour')}</option>
      {offered.map((colour) => (
        <option key={colour}>{colour}</option>
      ))}
    </>
  );
}

/** Where a spool can be put, for the field `to`: a shelf, or an empty slot; the value of a slot is `PRINTER/SLOT`. */
export function SlotOptions({ spool }: Readonly<{ spool: string }>) {
  const { t } = useWords();
  const printers = useReplica(({ tables }) => tables.printers);
  const chosen = useWatch<Record<string, string>>({ name: 'to' });
  return (
    <>
      <option value="">{t('forms.choose.onShelf')}</option>
      {printersInOrder(printers)
        .filter((printer) => !printer.retired || chosen.startsWith(`${printer.id}/`))
        .map((printer) => (
          <optgroup key={printer.id} label={printer.id}>
            {slotsOf(printer)
              .filter(
                (each) =>
                  each.spool === null || each.spool === spool || `${printer.id}/${each.slot}` === chosen,
              )
              .map(({ slot }) => (
                <option key={slot} value={`${printer.id}/${slot}`}>
                  {printer.slots === 1
                    ? t('forms.choose.inPrinter', { printer: printer.id })
                    : t('forms.choose.inSlot', { printer: printer.id, slot: String(slot) })}
                </option>
              ))}
          </optgroup>
        ))}
    </>
  );
}
