import { Plus, X } from 'lucide-react';
import { useRef } from 'react';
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
import { coloursOf, freeMg, fullMaterialsOf, isStocked } from '../../filament/selectors.ts';
import { SpoolBar } from '../../filament/spool-bar.tsx';
import { SpoolLabel } from '../../filament/spool-label.tsx';
import { SpoolPicker } from '../../today/record-pickers.tsx';
import { rankedIds } from '../../today/spool-ranking.ts';
import { MaterialChips } from '../material-chips.tsx';

const useValue = (name: string): string => useWatch<Partial<Values>>({ name }) ?? '';

/**
 * The materials of one copy. A single material appears as plain fields, several as numbered groups.
 * @param fixed materials and colours that cannot be changed, so that only a spool of them can be chosen
 */
export function MaterialFields({ fixed }: Readonly<{ fixed?: readonly JobMaterial[] | undefined }>) {
  const { t, number } = useTranslator();
  const { setValue, setFocus, getValues } = useFormContext<Values>();
  const tools = parseTools(useValue('tools'));
  const addButton = useRef<HTMLButtonElement>(null);
  const isList = tools.length > 1;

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
      {!fixed && tools.length < MAX_TOOLS && (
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
  const isMissing = spool === '' && material !== '' && !isStocked(filaments, material, requiredColour);
  const spoolIds = () => {
    const { tables } = useReplica.getState();
    return rankedIds(tables, { material, colour }).filter((id) => {
      const filament = filaments.get(tables.spools.get(id)?.filament ?? '');
      return !fixed || (filament && filamentSuits(fixed, filament));
    });
  };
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
      <TextField name={name('weightMg')} label={t('forms.fields.needed')} width={3} numeric />
      <SpoolPicker
        name={name('spool')}
        label={t('forms.fields.spool')}
        width={3}
        others={(value) => ({ value, title: value || t('forms.choose.anyThatFits') })}
        values={() => ['', ...spoolIds()]}
      />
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
