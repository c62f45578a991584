import { Plus } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import type { Filament, Spool } from '#shared/domain/model.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { idOf, VirtualList } from '../../components/virtual-list.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useRecordActions } from '../../components/record-actions.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import { Swatch } from '../../components/swatch.tsx';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { EMPTY_SELECTION, toggleRow } from '../../lib/selection.ts';
import { spoolLines } from './selectors.ts';
import { SpoolGroupRow, SpoolRow } from './spool-row.tsx';
import { USUAL_DIAMETER_UM } from '#shared/domain/filaments/schema.ts';
import { Allowed } from '../../components/allowed.tsx';

type FilamentCardProps = Readonly<{ filament: Filament; spools: readonly Spool[]; isBrief: boolean }>;

/** A filament and its spools. Each row re-renders only when its own spool changes. */
export function FilamentCard({ filament, spools, isBrief }: FilamentCardProps) {
  const { t } = useTranslator();
  const left = sumBy(spools, (spool) => (spool.retired ? 0 : spool.remainingMg));
  const isUnknown = left === 0 && spools.some((spool) => !spool.retired && spool.spoolman.weightUnknown);
  return (
    <article
      className="card filament"
      aria-label={t('filament.card.name', { id: filament.id })}
      data-state={filament.retired ? 'retired' : 'offered'}
    >
      <FilamentHeader filament={filament} left={spools.length === 0 || isUnknown ? null : left} />
      <InlineNotice scope={`filament:${filament.id}`} />
      {spools.length === 0 ? (
        <p className="muted card-none">{t('filament.card.noSpools')}</p>
      ) : (
        <Spools filament={filament.id} spools={spools} isBrief={isBrief} />
      )}
    </article>
  );
}

const ROW_HEIGHT = 36;

function Spools({
  filament,
  spools,
  isBrief,
}: Omit<FilamentCardProps, 'filament'> & Readonly<{ filament: string }>) {
  const { t } = useTranslator();
  const [open, setOpen] = useState(EMPTY_SELECTION);
  const lines = useMemo(() => spoolLines(spools, open.ids, isBrief), [spools, open, isBrief]);
  return (
    <table
      role="table"
      className="spools"
      aria-label={t('filament.card.spools', { id: filament })}
      aria-rowcount={lines.length + 1}
    >
      <thead role="rowgroup" className="sr-only">
        <tr role="row">
          <th role="columnheader">{t('filament.spool.spool')}</th>
          <th role="columnheader">{t('filament.spool.left')}</th>
          <th role="columnheader">{t('filament.spool.note')}</th>
          <th role="columnheader">{t('filament.spool.actions')}</th>
        </tr>
      </thead>
      <VirtualList as="tbody" items={lines} getKey={idOf} rowHeight={ROW_HEIGHT}>
        {(line, position) =>
          'spool' in line ? (
            <SpoolRow spool={line.spool} {...position} />
          ) : (
            <SpoolGroupRow group={line} onToggle={() => setOpen(toggleRow(open, line.id))} {...position} />
          )
        }
      </VirtualList>
    </table>
  );
}

const FilamentHeader = memo(function FilamentHeader({
  filament,
  left,
}: Readonly<{ filament: Filament; left: number | null }>) {
  const { t, millimetres } = useTranslator();
  const { id, maker, material, colour, hex, moreHexes, diameterUm, retired } = filament;
  const actions = useRecordActions('filament', filament);
  return (
    <header className="card-head">
      <Swatch hex={hex} colour={colour} more={moreHexes} large />
      <div className="card-title">
        <h2 className="wrap">{colour}</h2>
        <p className="muted wrap">
          {maker !== '' && `${maker} `}
          <span className="material">{material}</span>{' '}
          {diameterUm !== USUAL_DIAMETER_UM && `${millimetres(diameterUm)} `}
        </p>
      </div>
      <SavingIndicator subject="filament" id={id} />
      {retired ? <StatusBadge state="retired" /> : left !== null && <RemainingWeight mg={left} />}
      {!retired && (
        <Allowed needs="spool.create">
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('filament.addSpool')}
            title={t('filament.addSpoolOf', { colour })}
            onClick={() => openDialog({ form: 'spool.create', filament: id })}
          >
            <Plus size={16} />
          </button>
        </Allowed>
      )}
      <Allowed needs="filament.edit">
        <ActionMenu label={t('filament.card.more', { id })} actions={actions} />
      </Allowed>
    </header>
  );
});

function RemainingWeight({ mg }: Readonly<{ mg: number }>) {
  const { t, roundedWeight: roughly } = useTranslator();
  return (
    <p className="filament-left">
      <span aria-hidden>{roughly(mg)}</span>
      <span className="sr-only">{t('filament.card.left', { left: roughly(mg) })}</span>
    </p>
  );
}
