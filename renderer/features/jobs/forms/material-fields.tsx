import { Plus, X } from 'lucide-react';
import { Fragment, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useFormContext, useWatch } from 'react-hook-form';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import type { JobMaterial } from '#shared/domain/jobs/schema.ts';
import { filamentSuits } from '#shared/domain/jobs/suitability.ts';
import { MATERIALS } from '#shared/domain/model.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { CheckboxField, SuggestField, TextField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { materialValues, parseTools, toolField } from '../../../components/forms/schemas/material-list.ts';
import { Swatch } from '../../../components/swatch.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useRecord, useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { coloursOf, freeMg, fullMaterialsOf } from '../../filament/selectors.ts';
import { SpoolBar } from '../../filament/spool-bar.tsx';
import { SpoolLabel } from '../../filament/spool-label.tsx';
import { SpoolPicker } from '../../today/spool-picker.tsx';
import { rankedIds } from '../../today/spool-ranking.ts';
import { MaterialChips } from '../material-chips.tsx';
import { useFormPlate } from './part-fields.tsx';
import type { Filament } from '#shared/domain/filaments/schema.ts';
import { waitsForStock } from './will-wait.ts';

const useValue = (name: string): string => useWatch<Partial<Values>>({ name }) ?? '';

/** `fixed` has materials and colours that cannot be changed, so that only a spool of them can be chosen. */
export type FixedMaterials = Readonly<{ fixed?: readonly JobMaterial[] | undefined }>;

/** The materials of one copy. A single material appears as plain fields, several as numbered groups. */
export function MaterialFields({ fixed }: FixedMaterials) {
  const { t, number } = useTranslator();
  const { setValue, setFocus, getValues } = useFormContext<Values>();
  const tools = parseTools(useValue('tools'));
  const addButton = useRef<HTMLButtonElement>(null);
  const isList = tools.length > 1;
  const plate = useFormPlate();

  // Renders at once, so that the focus can move to a new element.
  const update = (values: Values) =>
    flushSync(() => {
      for (const [name, value] of Object.entries(values)) setValue(name, value, { shouldDirty: true });
    });
  const add = () => {
    let tool = 0;
    while (tools.includes(tool)) tool += 1;
    // Most multi-material prints are one material in several colours.
    const material = getValues(toolField(tools.at(-1) ?? 0, 'material'));
    update({
      ...materialValues([{ tool, material }], '.'),
      tools: [...tools, tool].sort((a, b) => a - b).join(),
    });
    setFocus(toolField(tool, 'material'));
  };
  const remove = (tool: number) => {
    update({ tools: tools.filter((other) => other !== tool).join() });
    addButton.current?.focus();
  };

  return (
    <div className="material-list">
      {tools.map((tool) => {
        const params = { number: number(tool + 1) };
        const title = t('materials.numbered', params);
        return (
          <div key={tool} className="fields" {...(isList && { role: 'group', 'aria-label': title })}>
            {isList && (
              <p className="material-head">
                {title}
                {!fixed && (
                  <button
                    type="button"
                    className="button icon quiet small"
                    aria-label={t('materials.remove', params)}
                    title={t('materials.remove', params)}
                    onClick={() => remove(tool)}
                  >
                    <X size={14} />
                  </button>
                )}
              </p>
            )}
            <MaterialRow tool={tool} fixed={fixed?.find((entry) => entry.tool === tool)} />
          </div>
        );
      })}
      {!fixed && tools.length < (plate?.filaments.length || MAX_TOOLS) && (
        <button ref={addButton} type="button" className="button quiet small" onClick={add}>
          <Plus size={14} />
          {t('materials.add')}
        </button>
      )}
    </div>
  );
}

function MaterialRow({ tool, fixed }: Readonly<{ tool: number; fixed: JobMaterial | undefined }>) {
  const translator = useTranslator();
  const { t } = translator;
  const name = (field: string) => toolField(tool, field);
  const filaments = useTable('filaments');
  const spool = useValue(name('spool'));
  const material = useValue(name('material')).trim();
  const colour = useValue(name('colour')).trim();
  const requiredColour = useValue(name('colourRequired')) === 'yes' && colour !== '' ? colour : null;
  const isMissing = useReplica(
    ({ tables }) => spool === '' && material !== '' && waitsForStock(tables, material, requiredColour),
  );
  const isRare = useRareMaterialFields().includes(name('weightMg'));
  return (
    <>
      {spool !== '' ? (
        <SelectedSpool id={spool} />
      ) : fixed ? (
        <p className="material-note">
          <MaterialChips materials={[{ ...fixed, spool: null }]} />
        </p>
      ) : (
        <>
          <SuggestField
            name={name('material')}
            label={t('forms.fields.material')}
            width={3}
            suggestions={distinct([...fullMaterialsOf(filaments), ...MATERIALS])}
          />
          <SuggestField
            name={name('colour')}
            label={t('forms.fields.colour')}
            width={3}
            placeholder={t('forms.choose.anyColour')}
            suggestions={coloursOf(filaments, material)}
            describe={(value) => formatMaterial(translator, { colour: value })}
            icon={colour !== '' && <Swatch colour={colour} />}
          />
        </>
      )}
      {!isRare && <TextField name={name('weightMg')} label={t('forms.fields.needed')} width={3} numeric />}
      {!fixed && spool === '' && colour !== '' && (
        <CheckboxField name={name('colourRequired')} label={t('materials.colourRequired')} />
      )}
      {isMissing && (
        <p role="status" className="material-note hint">
          {t('materials.notStocked')}
        </p>
      )}
    </>
  );
}

/** The names of the fields that few jobs need: the spools, and the weights that the file states. */
export function useRareMaterialFields(): readonly string[] {
  const stated = useFormPlate()?.filaments.filter(({ weightMg }) => weightMg !== null) ?? [];
  return [
    ...parseTools(useValue('tools')).map((tool) => toolField(tool, 'spool')),
    ...stated.map(({ tool }) => toolField(tool, 'weightMg')),
  ];
}

export function RareMaterialFields({ fixed }: FixedMaterials) {
  const { t, number } = useTranslator();
  const { getValues } = useFormContext<Values>();
  const tools = parseTools(useValue('tools'));
  const rare = useRareMaterialFields();
  const suits = (tool: number, filament: Filament) => {
    const required = fixed?.find((entry) => entry.tool === tool);
    return !required || filamentSuits(required, filament);
  };
  const spoolIds = (tool: number) => {
    const { tables } = useReplica.getState();
    const typed = (field: string) => getValues(toolField(tool, field)).trim();
    return rankedIds(tables, { material: typed('material'), colour: typed('colour') }).filter((id) => {
      const filament = tables.filaments.get(tables.spools.get(id)?.filament);
      return filament && suits(tool, filament);
    });
  };
  return tools.map((tool) => {
    const numbered = (label: string) =>
      tools.length > 1 ? t('usage.fields.numbered', { label, number: number(tool + 1) }) : label;
    const weight = toolField(tool, 'weightMg');
    const hasWeight = rare.includes(weight);
    return (
      <Fragment key={tool}>
        <SpoolPicker
          name={toolField(tool, 'spool')}
          label={numbered(t('forms.fields.spool'))}
          width={hasWeight ? 3 : 6}
          others={(value) => ({ value, title: value || t('forms.choose.anyThatFits') })}
          values={() => ['', ...spoolIds(tool)]}
          suits={(filament) => suits(tool, filament)}
        />
        {hasWeight && (
          <TextField name={weight} label={numbered(t('forms.fields.needed'))} width={3} numeric />
        )}
      </Fragment>
    );
  });
}

/** Live remaining weight of the selected spool. */
function SelectedSpool({ id }: Readonly<{ id: string }>) {
  const { t, grams } = useTranslator();
  const spool = useRecord('spools', id);
  if (!spool) return null;
  return (
    <div className="chosen-spool" role="status">
      <SpoolLabel id={spool.id} />
      <SpoolBar spool={spool} />
      <span>{t('forms.job.freeForNew', { free: grams(Math.max(0, freeMg(spool))) })}</span>
    </div>
  );
}
