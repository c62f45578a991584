/** One tool in the start form: what it needs, the choice of its slot or spool, and what it will get. */
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import type { Filament, Spool } from '#shared/domain/model.ts';
import { isHard } from '#shared/domain/preflight/blockers.ts';
import { contentBlockers, isPrintingElsewhere } from '#shared/domain/preflight/filament.ts';
import type { MappedMaterial } from '#shared/domain/preflight/mapping.ts';
import { canFeed, type ToolNeed } from '#shared/domain/preflight/requirements.ts';
import { contentOf, type SlotState } from '#shared/domain/machines/slot-states.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { toolField } from '../../../components/forms/schemas/material-list.ts';
import { Swatch } from '../../../components/swatch.tsx';
import { formatRunOut } from '../../../lib/format-job.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { freeMg } from '../../filament/selectors.ts';
import { SpoolLabel } from '../../filament/spool-label.tsx';
import { MaterialChips } from '../material-chips.tsx';
import { needsLoad, slotValue, type StartPlan } from '../start-plan.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { SpoolPicker } from '../../today/spool-picker.tsx';
import { rankedIds } from '../../today/spool-ranking.ts';
import { filamentSuits } from '#shared/domain/jobs/suitability.ts';

type ToolFieldProps = Readonly<{ printer: string; plan: StartPlan; need: ToolNeed }>;

export function ToolField({ printer, plan, need }: ToolFieldProps) {
  const translator = useTranslator();
  const { t, grams, number } = translator;
  const {
    requirements: { tools, isSent, file },
    slots,
    shown,
  } = plan;
  const { entry } = need;
  const name = toolField(entry.tool, 'spool');
  const tool = number(entry.tool + 1);
  const mapped = shown.mapping.find((assignment) => assignment.tool === entry.tool);
  const accepts = (spool: Spool, filament: Filament) =>
    (entry.spool ?? spool.id) === spool.id &&
    !contentBlockers(need, contentOf(filament), isSent).some(isHard);
  const inPrinter = slots.flatMap((slot) => {
    const { linked, inDoubt, empty } = slot;
    const feeds = canFeed(need, slot);
    const known = inDoubt ? undefined : linked;
    const isOffered = feeds ? linked !== undefined || !empty : known && accepts(known.spool, known.filament);
    return isOffered ? (known?.spool.id ?? slotValue(slot.slot)) : [];
  });
  const elsewhere = () =>
    rankedIds(
      useReplica.getState().tables,
      { material: entry.material, colour: entry.colour, neededMg: entry.weightMg },
      ({ spool, filament }) =>
        !spool.retired &&
        spool.printer !== printer &&
        !isPrintingElsewhere(spool, printer) &&
        accepts(spool, filament),
    );
  const describeSlot = (value: string) => {
    const slot = slots.find((candidate) => slotValue(candidate.slot) === value);
    if (slot === undefined) return { value, title: value || t('materials.bestMatch') };
    return {
      value,
      title: formatContent(translator, slot),
      detail: t('materials.slot', { slot: slot.label }),
      icon: <Swatch hex={slot.content?.hex} colour={slot.content?.colour} />,
    };
  };
  return (
    <div className="material-mapping">
      <p className="material-head">
        {file && slots.length > 1 && <span className="tool">{t('materials.tool', { number: tool })}</span>}
        <MaterialChips materials={[entry]} />
        <span className="amount">{grams(entry.weightMg)}</span>
      </p>
      <SpoolPicker
        name={name}
        label={tools.length > 1 ? t('materials.spoolFor', { number: tool }) : t('forms.fields.spool')}
        others={describeSlot}
        values={() => ['', ...inPrinter, ...elsewhere()]}
        suits={(filament) => filamentSuits({ ...entry, colourRequired: false }, filament)}
      />
      {mapped && (
        <p role="status" className="chosen-spool">
          <MappedFilament mapped={mapped} slots={slots} />
          <strong>{formatPlace(translator, plan, need, mapped)}</strong>
          {mapped.next.length > 0 && <span>{formatRunOut(translator, [mapped])}</span>}
        </p>
      )}
    </div>
  );
}

type MappedFilamentProps = Readonly<{ mapped: MappedMaterial; slots: readonly SlotState[] }>;

/** The spool that a tool gets, or else what the printer says about its slot. */
export function MappedFilament({ mapped: { spool, slot, byHand }, slots }: MappedFilamentProps) {
  const translator = useTranslator();
  const holder = useReplica(({ tables }) => tables.spools.get(spool)?.printer ?? null);
  if (spool !== null)
    return (
      <>
        <SpoolLabel id={spool} />
        {holder !== null && slot === null && (
          <strong>{translator.t('materials.takeFrom', { printer: holder })}</strong>
        )}
      </>
    );
  const state = byHand ? undefined : slots[(slot ?? 0) - 1];
  if (state === undefined) return <span className="muted">{translator.t('materials.noSpool')}</span>;
  return (
    <span className="product">
      <Swatch hex={state.content?.hex} colour={state.content?.colour} />
      <span className="wrap">{formatContent(translator, state)}</span>
    </span>
  );
}

function formatContent(translator: Translator, { linked, inDoubt, content, empty }: SlotState): string {
  const { t, roundedWeight } = translator;
  if (linked && !inDoubt)
    return t('forms.choose.spoolFree', {
      name: productName(linked.filament),
      free: roundedWeight(Math.max(0, freeMg(linked.spool))),
    });
  if (empty) return t('materials.emptySlot');
  return content ? formatMaterial(translator, content) : t('materials.unknown');
}

/** The slot that feeds a tool, and what has to be done to it first. */
function formatPlace(
  { t }: Translator,
  { slots, shown }: StartPlan,
  need: ToolNeed,
  mapped: MappedMaterial,
): string {
  if (mapped.byHand) return t('materials.loadAtPause');
  const labelOf = (slot: number | null | undefined) => slots[(slot ?? 0) - 1]?.label;
  const from = labelOf(mapped.slot);
  const slot = labelOf(mapped.loadInto);
  if (shown.loads > 0 && needsLoad(mapped)) {
    if (slot !== undefined && shown.links.some((id) => id === mapped.spool))
      return t('materials.linkTo', { slot });
    if (slot === undefined || slots.length === 1) return t('materials.loadFirst');
    return from === undefined ? t('materials.loadInto', { slot }) : t('materials.moveInto', { from, slot });
  }
  const label = from ?? (need.slots?.length === 1 ? labelOf(need.slots[0]) : undefined);
  return label === undefined ? '' : t('materials.slot', { slot: label });
}
