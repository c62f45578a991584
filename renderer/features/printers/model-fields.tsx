import { useWatch } from 'react-hook-form';
import { sameText } from '#shared/domain/text.ts';
import { SuggestField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

const COMMON_MODELS = {
  Anycubic: ['Kobra 2', 'Kobra 3', 'Kobra S1'],
  'Bambu Lab': ['A1', 'A1 mini', 'H2D', 'P1P', 'P1S', 'P2S', 'X1 Carbon', 'X1E'],
  Creality: [
    'Ender-3',
    'Ender-3 V2',
    'Ender-3 V3 KE',
    'Ender-3 V3 SE',
    'Hi',
    'K1',
    'K1 Max',
    'K1 SE',
    'K1C',
    'K2',
    'K2 Plus',
    'K2 Pro',
  ],
  Elegoo: ['Centauri', 'Centauri Carbon', 'Centauri Carbon 2', 'Neptune 4', 'Neptune 4 Pro'],
  FlashForge: ['AD5X', 'Adventurer 5M', 'Adventurer 5M Pro'],
  Prusa: ['CORE One', 'MINI+', 'MK3S+', 'MK4', 'MK4S', 'XL'],
  Sovol: ['SV06', 'SV07', 'SV08'],
  UltiMaker: ['S3', 'S5', 'S7'],
  Voron: ['0.2', '2.4', 'Trident'],
};

/** Manufacturer and model, as free text with suggestions. */
export function ModelFields() {
  const { t } = useTranslator();
  const maker = useWatch<Values, 'maker'>({ name: 'maker' });
  const models = Object.entries(COMMON_MODELS).find(([name]) => sameText(name, maker))?.[1] ?? [];
  return (
    <>
      <SuggestField
        name="maker"
        label={t('forms.fields.maker')}
        width={3}
        placeholder={t('forms.example', { example: 'Prusa' })}
        suggestions={Object.keys(COMMON_MODELS)}
      />
      <SuggestField
        name="model"
        label={t('forms.fields.model')}
        width={3}
        placeholder={t('forms.example', { example: 'MK4S' })}
        suggestions={models}
      />
    </>
  );
}
