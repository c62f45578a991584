import { SearchBox } from '../../parts/search-box.tsx';
import { setFilter, useFilters } from '../../store/filters.ts';
import { useWords } from '../../store/language.ts';
import { KINDS, TIMES } from '../../view/activity.ts';
import { ActivityFiles } from './activity-files.tsx';

/** Search, person, type and time filters, plus the export menu. */
export function ActivityFilters({ people }: Readonly<{ people: readonly string[] }>) {
  const { t } = useWords();
  const filter = useFilters((filters) => filters.activity);
  // Keep the selected person listed even if no loaded entry is theirs.
  const offered =
    filter.person === '' || people.includes(filter.person) ? people : [...people, filter.person];
  return (
    <>
      <SearchBox
        label={t('activity.search')}
        value={filter.search}
        onChange={(search) => setFilter('activity', { search })}
      />
      <Choice
        label={t('activity.person')}
        all={t('activity.everybody')}
        value={filter.person}
        choices={offered.map((name) => [name, name])}
        onChange={(person) => setFilter('activity', { person })}
      />
      <Choice
        label={t('activity.kind')}
        all={t('activity.everything')}
        value={filter.kind}
        choices={KINDS.map((kind) => [kind, t(`activity.kinds.${kind}`)])}
        onChange={(kind) => setFilter('activity', { kind })}
      />
      <Choice
        label={t('activity.time')}
        all={t('activity.anyTime')}
        value={filter.time}
        choices={TIMES.map((time) => [time, t(`activity.times.${time}`)])}
        onChange={(time) => setFilter('activity', { time })}
      />
      <ActivityFiles filter={filter} />
    </>
  );
}

type ChoiceProps<V extends string> = Readonly<{
  label: string;
  /** Label of the unfiltered option. */
  all: string;
  value: V | '';
  choices: readonly (readonly [value: V, label: string])[];
  onChange: (value: V | '') => void;
}>;

function Choice<V extends string>({ label, all, value, choices, onChange }: ChoiceProps<V>) {
  return (
    <select
      className="choice"
      aria-label={label}
      value={value}
      onChange={(event) => onChange(choices.find(([each]) => each === event.target.value)?.[0] ?? '')}
    >
      <option value="">{all}</option>
      {choices.map(([each, name]) => (
        <option key={each} value={each}>
          {name}
        </option>
      ))}
    </select>
  );
}
