import { Printer } from 'lucide-react';
import { type CSSProperties, memo, useId, useState } from 'react';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { QrCode } from '../../components/qr-code.tsx';
import { PrintPages } from '../../components/paper.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { codeOf } from './codes.ts';
import { type LabelStock, paginate, STOCK, type StockId } from './stock.ts';

const useLastStock = create(persist(() => ({ id: '' }), { name: 'printraft.labelStock' }));
const isStockId = (id: string): id is StockId => Object.hasOwn(STOCK, id);

/** Prints labels through the system's print dialog. While this is open, the print stylesheet shows only the labels. */
export function PrintLabels({ ids }: Readonly<{ ids: readonly string[] }>) {
  const { t, number, locale } = useTranslator();
  const stockField = useId();
  const startField = useId();
  const { id: last } = useLastStock();
  const usual = /-(?:US|CA)\b/.test(locale) ? 'A5160' : 'L7160';
  const stockId = isStockId(last) ? last : usual;
  const stock: LabelStock = STOCK[stockId];
  const [skip, setSkip] = useState(0);
  const perPage = stock.columns * stock.rows;
  const pages = paginate(ids, stock, skip);
  return (
    <Modal
      title={t('labels.title', { count: ids.length })}
      description={t('labels.scale')}
      onClose={closeDialog}
    >
      <fieldset className="fields">
        <div className="field" data-width={perPage > 1 ? 4 : 6}>
          <label htmlFor={stockField}>{t('labels.stock')}</label>
          <select
            id={stockField}
            value={stockId}
            onChange={({ target }) => {
              setSkip(0);
              useLastStock.setState({ id: target.value });
            }}
          >
            {Object.entries(STOCK).map(([id, { name, label }]) => (
              <option key={id} value={id}>
                {t('labels.option', { name: name || t('labels.roll'), size: label.map(number).join(' × ') })}
              </option>
            ))}
          </select>
        </div>
        {perPage > 1 && (
          <div className="field" data-width={2}>
            <label htmlFor={startField}>{t('labels.start')}</label>
            <select
              id={startField}
              value={skip + 1}
              onChange={({ target }) => setSkip(Number(target.value) - 1)}
            >
              {Array.from({ length: perPage }, (_, n) => (
                <option key={n} value={n + 1}>
                  {number(n + 1)}
                </option>
              ))}
            </select>
          </div>
        )}
      </fieldset>
      <div className="label-preview" role="img" aria-label={t('labels.preview')} data-sheet={perPage > 1}>
        <LabelPage stock={stock} ids={Array.from({ length: perPage }, (_, n) => pages[0]?.[n] ?? null)} />
      </div>
      <footer className="modal-foot">
        <CloseButton />
        <button type="button" className="button primary" onClick={() => window.print()}>
          <Printer size={15} />
          {t('labels.print', { count: pages.length })}
        </button>
      </footer>
      <PrintPages>
        <style>{pageRule(stock)}</style>
        {pages.map((page, n) => (
          <LabelPage key={n} stock={stock} ids={page} />
        ))}
      </PrintPages>
    </Modal>
  );
}

const pageRule = ({ page }: LabelStock) => `@page { size: ${page[0]}mm ${page[1]}mm; margin: 0 }`;

function LabelPage({ stock, ids }: Readonly<{ stock: LabelStock; ids: readonly (string | null)[] }>) {
  const { page, label, columns, rows, columnGap } = stock;
  const style = {
    '--page-width': `${page[0]}mm`,
    '--page-height': `${page[1]}mm`,
    '--width': `${label[0]}mm`,
    '--height': `${label[1]}mm`,
    '--columns': columns,
    '--rows': rows,
    columnGap: `${columnGap}mm`,
  } as CSSProperties;
  return (
    <div className="label-page" style={style}>
      {ids.map((id, n) => (
        <div key={id === null ? n : `spool:${id}`} className="printed-label">
          {id !== null && <Label id={id} />}
        </div>
      ))}
    </div>
  );
}

/** Shows only what stays true for the life of the spool. */
const Label = memo(function Label({ id }: Readonly<{ id: string }>) {
  const { grams, millimetres } = useTranslator();
  const spool = useRecord('spools', id);
  const filament = useRecord('filaments', spool?.filament);
  if (!spool || !filament) return null;
  return (
    <>
      <QrCode text={codeOf(spool)} />
      <div>
        <strong>{id}</strong>
        <b>
          {filament.material} {filament.colour}
        </b>
        <span>{filament.maker}</span>
        <small>
          {!spool.spoolman.weightUnknown && `${grams(spool.totalMg)} · `}
          {millimetres(filament.diameterUm)}
        </small>
      </div>
    </>
  );
});
