import { useWatch } from 'react-hook-form';
import { COMMON_MODELS } from '#shared/domain/machines/common-models.ts';
import { sameText } from '#shared/domain/text.ts';
import { SuggestField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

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
