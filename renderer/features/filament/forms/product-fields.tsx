import type { ComponentProps } from 'react';
import { MATERIALS } from '#shared/domain/model.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { materialsOf } from '../selectors.ts';
import { ColourValueField, SuggestField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';

/** Fields that identify a filament. The material cannot change once it is known. */
export function ProductFields({ material = true }: Readonly<{ material?: boolean }>) {
  const { t } = useTranslator();
  return (
    <>
      <TextField
        name="maker"
        label={t('forms.fields.maker')}
        width={material ? 4 : 6}
        placeholder={t('forms.example', { example: 'Prusament' })}
      />
      {material && <MaterialField name="material" label={t('forms.fields.material')} width={2} />}
      <TextField
        name="colour"
        label={t('forms.fields.colour')}
        width={3}
        placeholder={t('forms.filament.colourExample')}
      />
      <ColourValueField name="hex" label={t('forms.fields.hex')} width={3} />
    </>
  );
}

/** Free-text material. Suggests common materials and those already in the shop. */
export function MaterialField(field: Omit<ComponentProps<typeof SuggestField>, 'suggestions'>) {
  const known = useReplica(({ tables }) => materialsOf(tables.filaments));
  const suggestions = distinct<string>([...MATERIALS, ...known]);
  return <SuggestField {...field} suggestions={suggestions} />;
}

const DETAILS = [
  'netMg',
  'emptyReelMg',
  'priceCents',
  'nozzleC',
  'bedC',
  'reorderBelowMg',
  'diameterUm',
  'densityMgPerCm3',
  'article',
  'moreHexes',
  'note',
];

/** Optional filament properties. */
export function ProductDetails() {
  const { t, number, money } = useTranslator();
  return (
    <MoreFields names={DETAILS}>
      <TextField
        name="netMg"
        label={t('forms.fields.netMg')}
        width={3}
        numeric
        placeholder={t('forms.example', { example: '1000' })}
      />
      <TextField
        name="emptyReelMg"
        label={t('forms.fields.emptyReelMg')}
        width={3}
        numeric
        placeholder={t('forms.unknown')}
      />
      <TextField
        name="priceCents"
        label={t('forms.fields.price')}
        width={3}
        numeric
        placeholder={t('forms.example', { example: money(2_490) })}
      />
      <TextField
        name="reorderBelowMg"
        label={t('forms.fields.reorderBelow')}
        width={3}
        numeric
        placeholder={t('forms.never')}
      />
      <TextField
        name="nozzleC"
        label={t('forms.fields.nozzleC')}
        width={2}
        numeric
        placeholder={t('forms.example', { example: '215' })}
      />
      <TextField
        name="bedC"
        label={t('forms.fields.bedC')}
        width={2}
        numeric
        placeholder={t('forms.example', { example: '60' })}
      />
      <TextField name="diameterUm" label={t('forms.fields.diameter')} width={2} numeric />
      <TextField
        name="densityMgPerCm3"
        label={t('forms.fields.density')}
        width={3}
        numeric
        placeholder={t('forms.example', { example: number(1.24) })}
      />
      <TextField name="article" label={t('forms.fields.article')} width={3} />
      <TextField
        name="moreHexes"
        label={t('forms.fields.moreHexes')}
        placeholder={t('forms.example', { example: '#ffffff, #1a2b3c' })}
        hint={t('forms.filament.hexesHint')}
      />
      <TextField name="note" label={t('forms.fields.note')} />
    </MoreFields>
  );
}
