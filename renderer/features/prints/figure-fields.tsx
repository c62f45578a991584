import { Plus, Split, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import type { Print } from '#shared/domain/model.ts';
import { slotLabel } from '#shared/domain/machines/slot-states.ts';
import { Mg } from '#shared/domain/quantities.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { grams } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { SpoolPicker } from '../today/spool-picker.tsx';
import { rankedIds } from '../today/spool-ranking.ts';
import { gramsInput, parseRows, rowField } from './correction-form.ts';

type Props = Readonly<{ print: Print; defaults: Values }>;

/** The spool and the grams of each figure. */
export function FigureFields({ print, defaults }: Props) {
  const { t, number } = useTranslator();
  const { decimal } = useSchemas();
  const { setValue, setFocus } = useFormContext<Values>();
  const values = useWatch<Values>();
  const printer = useRecord('printers', print.printer);
  const rows = parseRows(values.rows);
  const added = useRef<string | null>(null);
  const addButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (added.current !== null) setFocus(rowField(added.current, 'spool'));
    added.current = null;
  }, [values.rows, setFocus]);

  /** A past print may have used up a spool that is retired by now. */
  const choicesFor = (spool: string) => {
    const { tables } = useReplica.getState();
    const first = [spool, ...(printer?.loaded ?? [])].flatMap((id) => id || []);
    const like = tables.filaments.get(tables.spools.get(spool)?.filament);
    return rankedIds(tables, { first, like }, () => true);
  };
  const set = (name: string, value: string) => setValue(name, value, { shouldDirty: true });
  const toolOf = (row = '') => String(print.usage[Number(row)]?.tool ?? values[rowField(row, 'tool')] ?? 0);
  const addAfter = (position: number, usedMg: string) => {
    // The values of a removed row remain, so no key is used twice.
    const row = `new${Object.keys(values).length}`;
    set(rowField(row, 'tool'), toolOf(rows[position]));
    set(rowField(row, 'spool'), '');
    set(rowField(row, 'usedMg'), usedMg);
    set('rows', rows.toSpliced(position + 1, 0, row).join());
    added.current = row;
  };
  const split = (row: string) => {
    const name = rowField(row, 'usedMg');
    const mg = grams(Mg, decimal).safeParse(values[name]).data ?? 0;
    const halfMg = Math.round(mg / 200) * 100;
    set(name, gramsInput(mg - halfMg, decimal));
    addAfter(rows.indexOf(row), gramsInput(halfMg, decimal));
  };
  const remove = (row: string) => {
    set('rows', rows.filter((other) => other !== row).join());
    addButton.current?.focus();
  };

  return (
    <>
      {rows.map((row, position) => {
        const figure = print.usage[Number(row)];
        const spool = rowField(row, 'spool');
        const usedMg = rowField(row, 'usedMg');
        const numbered = (label: string) =>
          rows.length > 1 ? t('usage.fields.numbered', { label, number: number(position + 1) }) : label;
        const slot = printer?.slots === 1 ? null : (figure?.slot ?? null);
        const isProposed = !figure?.spool && Boolean(defaults[spool]) && values[spool] === defaults[spool];
        const source = values[usedMg] === defaults[usedMg] ? figure?.source : 'entered';
        return (
          <div key={row} className="print-figure">
            <SpoolPicker
              name={spool}
              label={
                slot === null
                  ? numbered(t('usage.fields.spool'))
                  : t('usage.fields.spoolInSlot', { slot: slotLabel(printer, slot) })
              }
              hint={isProposed ? t('usage.fields.proposed') : undefined}
              others={(value) => ({ value, title: value || t('history.noSpool') })}
              values={() => ['', ...choicesFor(figure?.spool ?? defaults[spool] ?? '')]}
            />
            <TextField
              name={usedMg}
              label={numbered(t('usage.fields.grams'))}
              hint={source && t(`usage.sources.${source}`)}
              numeric
            />
            <div className="print-figure-actions">
              <button
                type="button"
                className="button icon quiet"
                aria-label={numbered(t('usage.split'))}
                title={t('usage.split')}
                onClick={() => split(row)}
              >
                <Split size={15} />
              </button>
              <button
                type="button"
                className="button icon quiet"
                aria-label={numbered(t('usage.remove'))}
                title={t('usage.remove')}
                onClick={() => remove(row)}
              >
                <X size={15} />
              </button>
            </div>
          </div>
        );
      })}
      <div className="print-wide">
        <button
          ref={addButton}
          type="button"
          className="button small"
          onClick={() => addAfter(rows.length - 1, '')}
        >
          <Plus size={14} />
          {t('usage.add')}
        </button>
      </div>
    </>
  );
}
