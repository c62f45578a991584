import { type ReactNode, useId } from 'react';
import { CheckBox } from '../../../components/check-box.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { setListFilter, setOrder, useSpoolList } from '../spool-list-store.ts';
import { materialsOf } from '../selectors.ts';
import { COLUMNS, PLACES } from '../spool-list-selectors.ts';

/** Filters and result count, plus sort controls for layouts without column headers. */
export function ListFilters({ shown }: Readonly<{ shown: number }>) {
  const { t, number } = useTranslator();
  const all = useReplica(({ tables }) => tables.spools.size);
  const filaments = useTable('filaments');
  const { material, place, lowStock } = useSpoolList((list) => list.filter);
  const order = useSpoolList((list) => list.order);
  const materials = materialsOf(filaments);
  const count = { count: shown, shown: number(shown), all: number(all) };
  return (
    <div className="list-filters" role="group" aria-label={t('filament.list.filters')}>
      <FilterSelect
        label={t('filament.list.material')}
        value={material}
        onChange={(chosen) => setListFilter({ material: chosen })}
      >
        <option value="">{t('filament.list.anyMaterial')}</option>
        {(material === '' || materials.includes(material) ? materials : [...materials, material]).map(
          (option) => (
            <option key={option}>{option}</option>
          ),
        )}
      </FilterSelect>
      <FilterSelect
        label={t('filament.list.place')}
        value={place}
        onChange={(chosen) => setListFilter({ place: PLACES.find((option) => option === chosen) ?? '' })}
      >
        <option value="">{t('filament.list.anywhere')}</option>
        {PLACES.map((option) => (
          <option key={option} value={option}>
            {t(`filament.list.${option}`)}
          </option>
        ))}
      </FilterSelect>
      <span className="list-sort">
        <FilterSelect
          label={t('filament.list.sort')}
          value={order.column}
          onChange={(chosen) =>
            setOrder({ ...order, column: COLUMNS.find((option) => option === chosen) ?? order.column })
          }
        >
          {COLUMNS.map((column) => (
            <option key={column} value={column}>
              {t(`filament.list.columns.${column}`)}
            </option>
          ))}
        </FilterSelect>
        <CheckBox
          label={t('filament.list.descending')}
          checked={order.descending}
          onChange={(descending) => setOrder({ ...order, descending })}
        />
      </span>
      <CheckBox
        label={t('filament.list.lowOnly')}
        checked={lowStock}
        onChange={(chosen) => setListFilter({ lowStock: chosen })}
      />
      <p role="status" className="muted list-count">
        {t(shown === all ? 'filament.list.shown' : 'filament.list.part', count)}
      </p>
    </div>
  );
}

type FilterSelectProps = Readonly<{
  label: string;
  value: string;
  onChange: (value: string) => void;
  children: ReactNode;
}>;

function FilterSelect({ label, value, onChange, children }: FilterSelectProps) {
  const id = useId();
  return (
    <span className="list-choice">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        {children}
      </select>
    </span>
  );
}
