import { setFilter, useFilters } from '../filters-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { groupNames } from './group-selectors.ts';
import { STATES } from '../../store/replica/printer-selectors.ts';

/** Value of the "all" option. Group values are prefixed with `=`, so they cannot collide with it. */
const ALL = '';

/** Filters by status and, if there are several groups, by group. */
export function PrinterFilters() {
  const { t } = useTranslator();
  const { group, state, retired } = useFilters((filters) => filters.printers);
  const groups = useDeepSelector(({ tables }) => groupNames(tables.printers));
  const anyConnected = useDeepSelector(({ tables }) =>
    [...tables.printers.values()].some(({ connection }) => connection !== null),
  );
  const states = [
    ...(['attention', 'offline'] as const).filter((option) => anyConnected || option === state),
    ...STATES,
  ];
  const chosen = group !== null && groups.includes(group) ? `=${group}` : ALL;
  return (
    <>
      {groups.length > 1 && (
        <select
          className="choice"
          aria-label={t('printers.filter.group')}
          value={chosen}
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
      <select
        className="choice"
        aria-label={t('printers.filter.state')}
        value={state ?? ALL}
        onChange={({ target: { value } }) =>
          setFilter('printers', { state: states.find((option) => option === value) ?? null })
        }
      >
        <option value={ALL}>{t('printers.filter.allStates')}</option>
        {states
          .filter((option) => retired || option !== 'retired' || option === state)
          .map((option) => (
            <option key={option} value={option}>
              {t(`components.states.${option}`)}
            </option>
          ))}
      </select>
    </>
  );
}
