import { Droplets } from 'lucide-react';
import { useState } from 'react';
import { MAX_DRYING_HOURS, MIN_DRYING_C } from '#shared/contract/controls.ts';
import type { FilamentUnit } from '#shared/contract/printer-status.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import type { Panel } from './control-selectors.ts';
import { NumbersDialog } from './numbers-dialog.tsx';
import type { Sender } from './use-sender.ts';

const USUAL_HOURS = 8;

function formatHumidity({ t }: Translator, { humidityPercent: percent, humidityLevel: level }: FilamentUnit) {
  if (percent !== null) return t('controls.units.percent', { percent });
  return level === null ? '' : t('controls.units.level', { level });
}

/** The humidity in each AMS, and its dryer. */
export function FilamentUnits({
  panel: { units, offered },
  sender,
}: Readonly<{ panel: Panel; sender: Sender }>) {
  const translator = useTranslator();
  const { t } = translator;
  const [asked, setAsked] = useState<Panel['units'][number] | null>(null);
  if (units.length === 0) return null;
  return (
    <>
      <ul className="control-units">
        {units.map((unit) => (
          <li key={unit.id}>
            <Droplets size={14} />
            <div>
              <strong>{unit.label}</strong> <span className="muted">{formatHumidity(translator, unit)}</span>
              {unit.dryingSeconds ? (
                <p>{t('controls.units.drying', { time: translator.duration(unit.dryingSeconds * 1_000) })}</p>
              ) : null}
            </div>
            {unit.maxDryingC !== null && offered.includes('dry') && (
              <Allowed needs="prints.control">
                <BusyButton
                  busy={sender.isSending(unit.dryingSeconds ? 'stop-drying' : 'dry')}
                  aria-label={t(`controls.units.${unit.dryingSeconds ? 'stopUnit' : 'dryUnit'}`, {
                    unit: unit.label,
                  })}
                  onClick={() =>
                    unit.dryingSeconds ? sender.send('stop-drying', { unit: unit.id }) : setAsked(unit)
                  }
                >
                  {t(`controls.units.${unit.dryingSeconds ? 'stop' : 'dry'}`)}
                </BusyButton>
              </Allowed>
            )}
          </li>
        ))}
      </ul>
      {asked && (
        <NumbersDialog
          title={t('controls.units.dryUnit', { unit: asked.label })}
          description={t('controls.units.text')}
          action={t('controls.units.dry')}
          fields={[
            {
              name: 'celsius',
              label: t('controls.units.celsius'),
              min: MIN_DRYING_C,
              max: asked.maxDryingC ?? MIN_DRYING_C,
              initial: asked.dryingC,
            },
            {
              name: 'hours',
              label: t('controls.units.hours'),
              min: 1,
              max: MAX_DRYING_HOURS,
              initial: USUAL_HOURS,
            },
          ]}
          onSubmit={(values) => sender.send('dry', { ...values, unit: asked.id })}
          onClose={() => setAsked(null)}
        />
      )}
    </>
  );
}
