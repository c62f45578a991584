import { useController } from 'react-hook-form';
import type { Values } from '../../../components/forms/resolver.ts';
import { splitKeys } from '../../orders/form/lines.ts';

export type Tick = Readonly<{ key: string; label: string }>;

type PartTicksProps = Readonly<{
  name: string;
  label: string;
  parts: readonly Tick[];
  hint?: string | undefined;
}>;

/** Chooses some of a product's parts. The field lists their keys. */
export function PartTicks({ name, label, parts, hint }: PartTicksProps) {
  const { value, onChange } = useController<Partial<Values>>({ name }).field;
  const chosen = splitKeys(value);
  return (
    <fieldset className="choices part-ticks">
      <legend>{label}</legend>
      {parts.map(({ key, label }) => (
        <label key={key}>
          <input
            type="checkbox"
            checked={chosen.includes(key)}
            onChange={({ target }) =>
              onChange(
                (target.checked ? [...chosen, key] : chosen.filter((chosenKey) => chosenKey !== key)).join(),
              )
            }
          />
          {label}
        </label>
      ))}
      {hint && <p className="hint">{hint}</p>}
    </fieldset>
  );
}
