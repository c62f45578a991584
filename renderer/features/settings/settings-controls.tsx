import { ChevronRight } from 'lucide-react';
import { type ReactNode, useId, useState } from 'react';
import { useTranslator } from '../../store/preferences/language-store.ts';

type SettingsGroupProps = Readonly<{
  title: string;
  description?: string;
  children: ReactNode;
}>;

/** A titled group of settings. */
export function SettingsGroup({ title, description, children }: SettingsGroupProps) {
  const id = useId();
  return (
    <section className="settings-group" aria-labelledby={id}>
      <h2 className="section-title" id={id}>
        {title}
      </h2>
      {description !== undefined && <p className="muted settings-description">{description}</p>}
      <div className="card settings-rows">{children}</div>
    </section>
  );
}

/** Folds away the settings that few shops need. */
export function MoreSettings({ children }: Readonly<{ children: ReactNode }>) {
  const { t } = useTranslator();
  return (
    <details className="more-fields">
      <summary>
        <ChevronRight size={15} />
        {t('forms.more')}
      </summary>
      {children}
    </details>
  );
}

type SettingsRowProps = Readonly<{ name: string; description: ReactNode; children?: ReactNode }>;

/** A setting's name, description and control. */
export function SettingsRow({ name, description, children }: SettingsRowProps) {
  return (
    <div className="settings-row">
      <div className="settings-text">
        <p className="settings-name">{name}</p>
        <p className="muted">{description}</p>
      </div>
      {children}
    </div>
  );
}

type RadioSettingProps<T extends string> = Readonly<{
  name: string;
  description: string;
  options: readonly Readonly<{ value: T; label: string; lang?: string }>[];
  value: T;
  choose: (value: T) => void;
}>;

/** A setting shown as a radio group. */
export function RadioSetting<T extends string>({
  name,
  description,
  options,
  value,
  choose,
}: RadioSettingProps<T>) {
  const id = useId();
  return (
    <div
      role="radiogroup"
      className="settings-row"
      aria-labelledby={`${id}-name`}
      aria-describedby={`${id}-description`}
    >
      <div className="settings-text">
        <p className="settings-name" id={`${id}-name`}>
          {name}
        </p>
        <p className="muted" id={`${id}-description`}>
          {description}
        </p>
      </div>
      <div className="settings-choice">
        {options.map((option) => (
          <label key={option.value} lang={option.lang}>
            <input
              type="radio"
              name={id}
              value={option.value}
              checked={option.value === value}
              onChange={() => choose(option.value)}
            />
            {option.label}
          </label>
        ))}
      </div>
    </div>
  );
}

type ToggleProps = Readonly<{
  name: string;
  description: string;
  /** Why the setting cannot be changed here, or null if it can. */
  disabledReason?: string | null;
  on: boolean;
  /** Resolves once `on` reflects the result. */
  onChange: (on: boolean) => Promise<unknown>;
}>;

/** A switch that updates optimistically while the change is pending. */
export function Toggle({
  name,
  description,
  disabledReason: disabledReason = null,
  on,
  onChange,
}: ToggleProps) {
  const id = useId();
  const [optimistic, setOptimistic] = useState<boolean | null>(null);
  const change = (next: boolean) => {
    setOptimistic(next);
    void onChange(next).finally(() => setOptimistic(null));
  };
  return (
    <div className="settings-row">
      <label className="settings-text" htmlFor={id}>
        <span className="settings-name">{name}</span>
        <span className="muted" id={`${id}-description`}>
          {description}
          {disabledReason !== null && <> {disabledReason}</>}
        </span>
      </label>
      <input
        id={id}
        type="checkbox"
        role="switch"
        className="switch"
        aria-label={name}
        aria-describedby={`${id}-description`}
        // Not `disabled`, so keyboard users can still reach it and hear the reason.
        aria-disabled={disabledReason !== null}
        checked={optimistic ?? on}
        onChange={(event) => {
          if (disabledReason === null) change(event.target.checked);
        }}
      />
    </div>
  );
}
