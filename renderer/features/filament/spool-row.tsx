import { ChevronDown, ChevronRight } from 'lucide-react';
import { memo } from 'react';
import type { Spool } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { SpoolBar } from './spool-bar.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import type { RowPosition } from '../../components/virtual-list.tsx';
import { ifShort } from '../../lib/if-short.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatSpoolLocation, type SpoolGroup, stock } from './selectors.ts';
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
        <a href={routeHref('filament', id)}>
          <bdi className="id">{id}</bdi> <bdi className="muted spool-place">{place}</bdi>
        </a>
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
          {lot !== '' && <span className="muted">{t('filament.spool.lot', { lot })}</span>}
          {note !== '' && (
            <span className="muted wrap" title={note}>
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

type SpoolGroupRowProps = RowPosition & Readonly<{ group: SpoolGroup; onToggle: () => void }>;

/** Counts a group's spools, and says where they are. */
export function SpoolGroupRow({
  group: { kind, spools, isOpen },
  onToggle,
  ...position
}: SpoolGroupRowProps) {
  const { t, number, printerName, roundedWeight } = useTranslator();
  const { remainingMg = 0, note = '' } = spools[0] ?? {};
  const places = distinct(
    spools.map(({ printer, location }) => (printer === null ? location : printerName(printer))),
  )
    .filter(Boolean)
    .sort()
    .join(', ');
  const facts =
    kind === 'full'
      ? [t('filament.group.each', { weight: roundedWeight(remainingMg) }), places, note]
      : [kind === 'loaded' && roundedWeight(stock(spools).remainingMg), places];
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <tr {...position} role="row" className="spool-group">
      <td role="cell" colSpan={4}>
        <button type="button" aria-expanded={isOpen} onClick={onToggle}>
          <Chevron aria-hidden size={15} />
          <strong>{t(`filament.group.${kind}`, { number: number(spools.length) })}</strong>{' '}
          <span className="muted wrap">{joinFacts(...facts.map((fact) => fact && ifShort(fact, 60)))}</span>
        </button>
      </td>
    </tr>
  );
}
