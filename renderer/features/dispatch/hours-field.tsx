import { Plus, X } from 'lucide-react';
import { useId, useRef } from 'react';
import { useController } from 'react-hook-form';
import { z } from 'zod';
import { WeeklyHours } from '#shared/domain/dispatch/schema.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

type Period = WeeklyHours[number];

export const WEEK = [1, 2, 3, 4, 5, 6, 7];
const MAX_PERIODS = 20;

/** Form values are text, so the field holds JSON. Its periods may be incomplete. */
const parsePeriods = (text: string) => JSON.parse(text) as Period[];
export const HoursInput = z.string().transform(parsePeriods).pipe(WeeklyHours);

/** @param day Monday is 1, as it was in January 2024 */
const formatWeekday = (locale: string, day: number) =>
  new Date(2024, 0, day).toLocaleDateString(locale, { weekday: 'short' });

type HoursFieldProps = Readonly<{ name: 'staffedHours' | 'quietHours'; newPeriod: Period }>;

/** Edits periods that repeat every week. Parse its value with `HoursInput`. */
export function HoursField({ name, newPeriod }: HoursFieldProps) {
  const { t, locale } = useTranslator();
  const hintId = useId();
  const addButton = useRef<HTMLButtonElement>(null);
  const { field, fieldState } = useController<Record<string, string>>({ name });
  const periods = parsePeriods(field.value);
  const save = (next: WeeklyHours) => field.onChange(JSON.stringify(next));
  const isFull = periods.length >= MAX_PERIODS;
  return (
    <fieldset className="hours-field" aria-describedby={hintId}>
      <legend>{t(`schedule.settings.${name}`)}</legend>
      <p id={hintId} className="hint">
        {t(`schedule.settings.${name}Hint`)}
      </p>
      {periods.map((period, index) => {
        const edit = (fields: Partial<Period>) => save(periods.with(index, { ...period, ...fields }));
        const toggle = (day: number) =>
          edit({ days: WEEK.filter((weekday) => period.days.includes(weekday) !== (weekday === day)) });
        return (
          <div
            key={index}
            role="group"
            className="hours-period"
            aria-label={t('schedule.settings.period', { number: String(index + 1) })}
          >
            <div className="hours-days">
              {WEEK.map((day) => (
                <button
                  key={day}
                  type="button"
                  className={period.days.includes(day) ? 'button primary' : 'button'}
                  aria-pressed={period.days.includes(day)}
                  onClick={() => toggle(day)}
                >
                  {formatWeekday(locale, day)}
                </button>
              ))}
            </div>
            {(['from', 'to'] as const).map((edge) => (
              <label key={edge}>
                {t(`schedule.settings.${edge}`)}
                <input
                  type="time"
                  lang={locale}
                  value={period[edge]}
                  onChange={(event) => edit({ [edge]: event.target.value })}
                />
              </label>
            ))}
            <button
              type="button"
              className="button icon quiet"
              aria-label={t('schedule.settings.remove')}
              onClick={() => {
                addButton.current?.focus();
                save(periods.toSpliced(index, 1));
              }}
            >
              <X size={15} />
            </button>
          </div>
        );
      })}
      {fieldState.invalid && (
        <p role="alert" className="field-error">
          {t('schedule.settings.incomplete')}
        </p>
      )}
      <button
        ref={addButton}
        type="button"
        className="button"
        aria-disabled={isFull}
        onClick={() => {
          if (!isFull) save([...periods, newPeriod]);
        }}
      >
        <Plus size={15} />
        {t('schedule.settings.add')}
      </button>
    </fieldset>
  );
}
