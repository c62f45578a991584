import { CheckBox } from '../../components/check-box.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { activePrinters } from '../../store/replica/printer-selectors.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { countTones, type Ranked } from './condition.ts';
import { groupNames } from './group-selectors.ts';
import { usePrinterView } from './list/list-store.ts';
import { ArrangePrinters } from './rack/arrange-printers.tsx';

/** Value of the "all" option. Group values are prefixed with `=`, so they cannot collide with it. */
const ALL = '';

type PrinterFiltersProps = Readonly<{
  /** The printers that the other filters leave. */
  ranked: readonly Ranked[];
  searchable: boolean;
  sortable: boolean;
}>;

/** Counts the printers by state, and filters by that, by group and by text. */
export function PrinterFilters({ ranked, searchable, sortable }: PrinterFiltersProps) {
  const { t, number } = useTranslator();
  const { group, tone: chosen, retired, search } = useFilters((filters) => filters.printers);
  const groups = useDeepSelector(({ tables }) => groupNames(tables.printers));
  const anyRetired = useReplica(
    ({ tables: { printers } }) => printers.size > activePrinters(printers).length,
  );
  const counts = countTones(ranked);
  const isChosenEmpty = chosen !== null && !counts.some(({ tone }) => tone === chosen);
  const options = [
    { tone: null, count: ranked.length },
    ...counts,
    ...(isChosenEmpty ? [{ tone: chosen, count: 0 }] : []),
  ];
  return (
    <div className="printer-filters filter-row">
      <div className="segments" role="group" aria-label={t('printers.filter.state')}>
        {options.map(({ tone, count }) => (
          <button
            key={tone}
            type="button"
            data-tone={tone}
            aria-pressed={tone === chosen}
            onClick={() => setFilter('printers', { tone })}
          >
            {t(`printers.tones.${tone ?? 'all'}`)} <span className="segment-count">{number(count)}</span>
          </button>
        ))}
      </div>
      {anyRetired && (
        <CheckBox
          label={t('printers.showRetired')}
          checked={retired}
          onChange={(checked) => setFilter('printers', { retired: checked })}
        />
      )}
      {sortable && <TileOrder />}
      {groups.length > 1 && (
        <select
          className="choice"
          aria-label={t('printers.filter.group')}
          value={group !== null && groups.includes(group) ? `=${group}` : ALL}
          onChange={({ target: { value } }) =>
            setFilter('printers', { group: value === ALL ? null : value.slice(1) })
          }
        >
          <option value={ALL}>{t('printers.filter.allGroups')}</option>
          {groups.map((option) => (
            <option key={option} value={`=${option}`}>
              {option === '' ? t('printers.filter.noGroup') : option}
            </option>
          ))}
        </select>
      )}
      {(searchable || search !== '') && (
        <SearchBox
          label={t('printers.filter.search')}
          value={search}
          onChange={(text) => setFilter('printers', { search: text })}
        />
      )}
    </div>
  );
}

function TileOrder() {
  const { t } = useTranslator();
  const inRack = usePrinterView((view) => view.inRack);
  return (
    <>
      <select
        className="choice"
        aria-label={t('printers.rack.order')}
        value={inRack ? 'rack' : 'urgent'}
        onChange={({ target }) => usePrinterView.setState({ inRack: target.value === 'rack' })}
      >
        <option value="urgent">{t('printers.rack.urgent')}</option>
        <option value="rack">{t('printers.rack.rack')}</option>
      </select>
      {inRack && <ArrangePrinters />}
    </>
  );
}
