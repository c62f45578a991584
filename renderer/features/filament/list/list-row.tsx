import { memo } from 'react';
import type { Filament, Spool } from '#shared/domain/model.ts';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { SpoolBar } from '../spool-bar.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { Swatch } from '../../../components/swatch.tsx';
import type { RowPosition } from '../../../components/virtual-list.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useSpoolList } from '../spool-list-store.ts';
import { freeMg, formatSpoolLocation } from '../selectors.ts';
import { SpoolActions } from '../spool-actions.tsx';
import { SelectRow } from '../../../components/table-controls.tsx';

/** Called when a row's checkbox is toggled. `range` extends the selection from the previous one. */
export type SelectHandler = (id: string, range: boolean) => void;

type ListRowProps = Readonly<{ spool: Spool; filament: Filament | undefined; choose: SelectHandler }>;

/** Re-renders only when its spool, filament or selection state changes. */
export const ListRow = memo(function ListRow({
  spool,
  filament,
  choose,
  ...position
}: ListRowProps & RowPosition) {
  const translator = useTranslator();
  const { t, roundedWeight: roughly } = translator;
  const { id, retired, lot, note, openedAt, driedAt } = spool;
  const selected = useSpoolList(({ selection }) => selection.ids.has(id));
  return (
    <tr
      {...position}
      role="row"
      className="spool"
      aria-label={t('filament.spool.name', { id })}
      data-state={retired ? 'retired' : 'usable'}
      data-selected={selected}
    >
      <td role="cell" className="list-check">
        <SelectRow
          label={t('filament.list.select', { id })}
          checked={selected}
          onToggle={(range) => choose(id, range)}
        />
      </td>
      <td role="cell" className="list-product">
        <Product spool={spool} filament={filament} />
      </td>
      <th role="rowheader" scope="row" className="list-id">
        <span className="id">{id}</span>
      </th>
      <td role="cell" className="list-remaining">
        <SpoolBar spool={spool} />
      </td>
      <td role="cell" className="list-free" data-label={t('filament.list.columns.free')}>
        {roughly(Math.max(0, freeMg(spool)))}
      </td>
      <td role="cell" className="list-place">
        {retired ? <StatusBadge state="retired" /> : formatSpoolLocation(translator, spool)}
      </td>
      <OptionalCell name="lot" text={lot} />
      <OptionalCell name="opened" text={openedAt === null ? '' : translator.day(openedAt)} />
      <OptionalCell name="dried" text={driedAt === null ? '' : translator.day(driedAt)} />
      <td role="cell" className="list-note">
        {note !== '' && (
          <p className="truncate" title={note}>
            {note}
          </p>
        )}
        <SavingIndicator subject="spool" id={id} />
        <InlineNotice scope={`spool:${id}`} />
      </td>
      <td role="cell" className="row-actions">
        <SpoolActions spool={spool} />
      </td>
    </tr>
  );
});

function Product({ spool, filament }: Pick<ListRowProps, 'spool' | 'filament'>) {
  const { t } = useTranslator();
  if (filament === undefined) return <>{t('filament.spool.unknownFilament')}</>;
  const { hex, moreHexes, maker, material, colour } = filament;
  return (
    <span className="product">
      <Swatch hex={hex} colour={colour} more={moreHexes} />
      <span className="product-text">
        <span className="truncate" title={spool.filament}>
          {colour}
        </span>
        <span className="muted truncate">
          <span className="material">{material}</span> {maker}
        </span>
      </span>
    </span>
  );
}

/** A cell that narrow layouts hide when it is empty. */
function OptionalCell({ name, text }: Readonly<{ name: 'lot' | 'opened' | 'dried'; text: string }>) {
  const { t } = useTranslator();
  return (
    <td role="cell" className={`list-${name}`} data-label={t(`filament.list.columns.${name}`)}>
      {text}
    </td>
  );
}
