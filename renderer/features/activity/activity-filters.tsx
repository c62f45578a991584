import { SearchBox } from '../../components/search-box.tsx';
import { setFilter, useFilters } from '../filters-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { KINDS, TIMES } from './selectors.ts';
import { ActivityExportMenu } from './activity-export-menu.tsx';

/** Search, person, type and time filters, plus the export menu. */
export function ActivityFilters({ people }: Readonly<{ people: readonly string[] }>) {
  const { t } = useTranslator();
  const filter = useFilters((filters) => filters.activity);
  // Keep the selected person listed even if no loaded entry is theirs.
  const personOptions =
    filter.person === '' || people.includes(filter.person) ? people : [...people, filter.person];
  return (
    <>
      <SearchBox
        label={t('activity.search')}
        value={filter.search}
        onChange={(search) => setFilter('activity', { search })}
      />
      <FilterSelect
        label={t('activity.person')}
        all={t('activity.everybody')}
        value={filter.person}
        choices={personOptions.map((name) => [name, name])}
        onChange={(person) => setFilter('activity', { person })}
      />
      <FilterSelect
        label={t('activity.kind')}
        all={t('activity.everything')}
        value={filter.kind}
        choices={KINDS.map((kind) => [kind, t(`activity.kinds.${kind}`)])}
        onChange={(kind) => setFilter('activity', { kind })}
      />
      <FilterSelect
        label={t('activity.time')}
        all={t('activity.anyTime')}
        value={filter.time}
        choices={TIMES.map((time) => [time, t(`activity.times.${time}`)])}
        onChange={(time) => setFilter('activity', { time })}
      />
      <ActivityExportMenu filter={filter} />
    </>
  );
}

type FilterSelectProps<V extends string> = Readonly<{
  label: string;
  /** Label of the unfiltered option. */
  all: string;
  value: V | '';
  choices: readonly (readonly [value: V, label: string])[];
  onChange: (value: V | '') => void;
}>;

function FilterSelect<V extends string>({ label, all, value, choices, onChange }: FilterSelectProps<V>) {
  return (
    <select
      className="choice"
      aria-label={label}
      value={value}
      onChange={(event) => onChange(choices.find(([option]) => option === event.target.value)?.[0] ?? '')}
    >
      <option value="">{all}</option>
      {choices.map(([option, name]) => (
        <option key={option} value={option}>
          {name}
        </option>
      ))}
    </select>
  );
}
