/** How a model is sliced. Each choice is saved at once, and the slices follow. */
import { type ReactNode, useId } from 'react';
import { SIDES, type SliceSettings } from '#shared/domain/parts/schema.ts';
import { omitUndefined } from '#shared/domain/fields.ts';
import type { ModelPart } from '#shared/domain/slicing/tasks.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { ModelProps } from './model-facts.tsx';
import { type OnScale, ScaleField } from './scale.tsx';

const INFILLS = [5, 10, 15, 20, 30, 40, 60, 80, 100];

/** Includes the changes that have not been answered yet. */
export function useSliceSettings({ id, model }: ModelPart): SliceSettings {
  let { settings } = model;
  for (const command of usePendingCommands(({ byKey }) => byKey).values())
    if (command.type === 'part.slice' && command.id === id)
      settings = { ...settings, ...omitUndefined(command.settings ?? {}) };
  return settings;
}

function Setting({ label, children }: Readonly<{ label: string; children: (id: string) => ReactNode }>) {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      {children(id)}
    </div>
  );
}

/** @param byHand leaves out what a person chooses in their slicer */
export function SliceSettingsFields({
  part,
  scope,
  byHand,
  onScale,
}: ModelProps & Readonly<{ scope: string; byHand: boolean; onScale: OnScale | undefined }>) {
  const { t, number } = useTranslator();
  const run = useRunCommand();
  const settings = useSliceSettings(part);
  const mayChange = useAllows()('jobs.manage');
  const change = (changed: Partial<SliceSettings>) =>
    run({ type: 'part.slice', id: part.id, settings: changed }, scope);
  type Choice = 'supports' | 'infillPercent' | 'down';
  const labelOf = (name: Choice) => t(`slicing.settings.${name}`);
  const select = <K extends Choice>(
    name: K,
    values: readonly SliceSettings[K][],
    describe: (value: NonNullable<SliceSettings[K]>) => string,
  ) => (
    <Setting label={labelOf(name)}>
      {(id) => (
        <select
          id={id}
          value={String(settings[name])}
          onChange={({ target }) => change({ [name]: values[target.selectedIndex] })}
        >
          {values.map((value) => (
            <option key={String(value)} value={String(value)}>
              {value === null ? t('slicing.settings.asProfile') : describe(value)}
            </option>
          ))}
        </select>
      )}
    </Setting>
  );
  return (
    <fieldset className="slice-settings" disabled={!mayChange}>
      {select('down', SIDES, (side) => t(`slicing.sides.${side}`))}
      {!byHand &&
        select('supports', [null, true, false], (on) =>
          t(on ? 'slicing.settings.on' : 'slicing.settings.off'),
        )}
      {!byHand &&
        select('infillPercent', distinct([null, ...INFILLS, settings.infillPercent]), (percent) =>
          t('slicing.settings.percent', { percent: number(percent) }),
        )}
      {onScale && <ScaleField part={part} onScale={onScale} />}
    </fieldset>
  );
}
