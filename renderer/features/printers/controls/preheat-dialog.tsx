import { useFormContext, useWatch } from 'react-hook-form';
import type { Limits } from '#shared/contract/printer-status.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { type Preset, presetsOf } from './control-selectors.ts';
import { NumbersDialog } from './numbers-dialog.tsx';
import type { Sender } from './use-sender.ts';

type PreheatDialogProps = Readonly<{ printer: string; limits: Limits; sender: Sender; onClose: () => void }>;

export function PreheatDialog({ printer, limits, sender, onClose }: PreheatDialogProps) {
  const { t } = useTranslator();
  const presets = useLivePrinter(printer, (live, tables) => presetsOf(live, tables, limits)) ?? [];
  const fields = (['nozzleC', 'bedC'] as const)
    .map((name) => ({
      name,
      label: t(`forms.fields.${name}`),
      min: 0,
      max: limits[name],
      initial: presets[0]?.[name] ?? 0,
    }))
    .filter(({ max }) => max > 0);
  return (
    <NumbersDialog
      title={t('controls.preheat.title', { printer })}
      description={t('controls.preheat.text')}
      action={t('controls.preheat.action')}
      fields={fields}
      onSubmit={(values) => sender.send('preheat', values)}
      onClose={onClose}
    >
      <Presets presets={presets} />
    </NumbersDialog>
  );
}

function Presets({ presets }: Readonly<{ presets: readonly Preset[] }>) {
  const { t } = useTranslator();
  const { reset } = useFormContext<Values>();
  const values = useWatch<Values>();
  return (
    <div role="group" className="segments control-presets" aria-label={t('controls.preheat.presets')}>
      {presets.map(({ name, nozzleC, bedC }) => (
        <button
          key={name}
          type="button"
          aria-pressed={Number(values.nozzleC) === nozzleC && Number(values.bedC ?? 0) === bedC}
          onClick={() => reset({ nozzleC: String(nozzleC), bedC: String(bedC) })}
        >
          {name}
        </button>
      ))}
    </div>
  );
}
