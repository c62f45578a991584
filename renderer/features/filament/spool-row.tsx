import { memo } from 'react';
import type { Spool } from '../../../shared/domain/model.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { SpoolBar } from './spool-bar.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import type { RowPosition } from '../../components/virtual-list.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatSpoolLocation } from './selectors.ts';
import { SpoolActions } from './spool-actions.tsx';

/** A spool's remaining and reserved weight, location and actions. */
export const SpoolRow = memo(function SpoolRow({
  spool,
  ...position
}: Readonly<{ spool: Spool }> & RowPosition) {
  const { id, note, reservedMg, retired, lot } = spool;
  const translator = useTranslator();
  const { t, roundedWeight: roughly } = translator;
  const place = formatSpoolLocation(translator, spool);
  return (
    <tr
      {...position}
      role="row"
      className="spool"
      aria-label={t('filament.spool.name', { id })}
      data-state={retired ? 'retired' : 'usable'}
    >
      <th role="rowheader" scope="row" className="spool-id">
        <span className="id">{id}</span>
      </th>
      <td role="cell" className="spool-level">
        <SpoolBar spool={spool} />
      </td>
      <td role="cell" className="spool-note">
        <div className="spool-facts">
          {retired && <StatusBadge state="retired" />}
          {reservedMg > 0 && (
            <span className="reserved">{t('filament.spool.reserved', { amount: roughly(reservedMg) })}</span>
          )}
          {place !== '' && <span className="spool-place">{place}</span>}
          {lot !== '' && <span className="muted">{t('filament.spool.lot', { lot })}</span>}
          {note !== '' && (
            <span className="muted truncate" title={note}>
              {note}
            </span>
          )}
          <SavingIndicator subject="spool" id={id} />
        </div>
        <InlineNotice scope={`spool:${id}`} />
      </td>
      <td role="cell" className="row-actions">
        <SpoolActions spool={spool} />
      </td>
    </tr>
  );
});
