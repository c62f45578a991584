/** The dialogs that say what a slot holds. */
import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { type Feed, feedsOf, runOutFeed, wrongMaterial } from '#shared/contract/run-out.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { keepsSpools } from '#shared/domain/jobs/allocation.ts';
import { emptyToolsOf } from '#shared/domain/machines/status.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { recordedSlots, slotLabel } from '#shared/domain/machines/slot-states.ts';
import { currentPrintId } from '#shared/domain/printers/spool-change.ts';
import type { PrintFilament } from '#shared/domain/prints/schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Mg } from '#shared/domain/quantities.ts';
import { Id } from '#shared/domain/text.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField, ChoiceField, TextField } from '../../components/forms/fields.tsx';
import { grams } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { jobView } from '../../store/replica/names.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useClients } from '../../store/clients.ts';
import { controlTargetOf, type LivePrinter, livePrinter } from '../../store/live/live-state.ts';
import { getLiveShop, useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useAgenda } from '../dispatch/plan-store.ts';
import { isReadyAfter } from '../dispatch/selectors.ts';
import { MaterialField } from '../filament/forms/product-fields.tsx';
import { formatReported } from '../printers/slot-selectors.ts';
import { SpoolPicker } from './spool-picker.tsx';
import { changeValues, filamentFor, isDescribed, mismatchOf, replacementsFor } from './spool-change.ts';
import { rankedIds } from './spool-ranking.ts';
import { allOf, isWholeChange, type Loaded, type Start } from './direct-start.ts';
import { ADD, answerCommand, NO_RECORD, type SlotChoice, slotChoices, UNLOAD } from './slot-choices.ts';
import { AlreadyDone } from './already-done.tsx';
import { NEW_FILAMENT, resolveSpool } from '../filament/new-spool.ts';

const FILAMENT_FIELDS = { material: z.string(), colour: z.string() };

/** Requires the `FilamentFields` that are shown. */
function requireFilaments(values: Readonly<Record<string, unknown>>, context: z.RefinementCtx): void {
  for (const [name, value] of Object.entries(values)) {
    const slot = /^(?:material|colour)(\d*)$/.exec(name)?.[1];
    if (slot !== undefined && isDescribed(String(values[`spool${slot}`])) && String(value).trim() === '')
      context.addIssue({ code: 'custom', path: [name], params: { reason: 'empty' } });
  }
}

const inWords = (translator: Translator, { material, colour }: PrintFilament) => ({
  material,
  colour: formatMaterial(translator, { colour }),
});

/** The values of `FilamentFields`: what the running print takes from the slot, or else what that is known to hold. */
function filamentValues(
  translator: Translator,
  shop: Shop,
  printer: Printer,
  feed: Pick<Feed, 'slot' | 'from'>,
) {
  const printed = filamentFor(shop, printer, feed);
  if (printed) return inWords(translator, printed);
  const { content } = recordedSlots(shop, printer).find(({ slot }) => slot === feed.slot) ?? {};
  // A guess could continue a print in the wrong material.
  const usual = currentPrintId(printer) === null ? 'PLA' : '';
  return { material: content?.material ?? usual, colour: content?.colour ?? '' };
}

/** Asks for the material and colour, if the choice has none. */
function FilamentFields({ slot = '' }: Readonly<{ slot?: number | '' }>) {
  const { t } = useTranslator();
  if (!isDescribed(useWatch<Values>({ name: `spool${slot}` }))) return null;
  return (
    <>
      <MaterialField name={`material${slot}`} label={t('forms.fields.material')} width={3} />
      <TextField name={`colour${slot}`} label={t('forms.fields.colour')} width={3} />
    </>
  );
}

/** Whether the printer only waits for filament, so that a recorded spool may start a print at once. */
function useWaitsForSpool(printer: string): boolean {
  const isReady = useLivePrinter(printer, (live, tables) => isReadyAfter('spool', live, tables));
  return isReady === true;
}

/**
 * Returns the start of the job that a spool was suggested for. A printer that reports its filament has yet to confirm
 * the change, so its start is left to dispatch.
 */
function useSpoolStart(printer: string): (loaded: Loaded) => Start | null {
  const change = useAgenda(({ spoolChanges }) =>
    spoolChanges.find((candidate) => candidate.printer === printer),
  );
  const isDelayed = useAgenda(({ delay }) => delay !== null);
  const waits = useWaitsForSpool(printer);
  const name = useLivePrinter(printer, ({ printer: { connection }, status }, { jobs }) => {
    const reports = Boolean(connection?.machine.trays.length) || (status && emptyToolsOf(status).length > 0);
    return status?.state === 'idle' && !reports ? jobView(jobs.get(change?.job))?.name : undefined;
  });
  return (loaded) =>
    change && name && waits && !isDelayed && isWholeChange(change.loads, loaded)
      ? { name, command: { type: 'job.start', id: change.job, printer } }
      : null;
}

type ChangeProps = Readonly<{
  printer: Printer;
  /** The slot to change. By default, the one that has most likely run out. */
  slot?: number | undefined;
  /** The spool to load. By default, the one that the printer's next job needs. */
  spool?: string | undefined;
}>;

/** Replaces a slot's spool. During a print, it also retires an empty spool and resumes. */
export function ChangeSpool(props: ChangeProps) {
  // After a reload, the records come before the printer's first report.
  const isReported = useLivePrinter(props.printer.id, ({ status }) => status !== undefined);
  const planned = useAgenda(({ spoolChanges }) =>
    spoolChanges
      .find(({ printer }) => printer === props.printer.id)
      ?.loads.find(({ slot }) => slot === (props.slot ?? slot)),
  );
  return (
    <ChangeForm
      key={String(isReported)}
      printer={props.printer}
      slot={props.slot ?? planned?.slot}
      spool={props.spool ?? planned?.spool}
    />
  );
}

function ChangeForm({ printer: current, slot, spool: suggested }: ChangeProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const client = useClients().printers;
  const { id } = current;
  // The command names what the person saw, so that it is refused if someone else was quicker.
  const [seen] = useState(() => {
    const shop = getLiveShop();
    const live = livePrinter(shop, current);
    const feeds = feedsOf(shop.tables, current, live.status);
    const likeliest = runOutFeed(shop.tables, current, live.status);
    const isMeant = (feed: Feed) =>
      slot === undefined ? feed.slot === likeliest.slot && feed.from === likeliest.from : feed.slot === slot;
    const first = Math.max(0, feeds.findIndex(isMeant));
    const wrong = live.status?.state === 'paused' ? wrongMaterial(shop.tables, current, live.status) : null;
    const openedAt = Date.now();
    const valuesFor = (index: number): Values => {
      const feed = feeds[index] ?? likeliest;
      const values = changeValues(shop.tables, live, feed, {
        suggested: index === first ? suggested : undefined,
        now: openedAt,
        decimal,
      });
      const isUnrecorded =
        !keepsSpools(shop.tables) ||
        current.stated.some((statement) => statement.slot === feed.slot) ||
        (feed.from === null && filamentFor(shop.tables, current, feed) !== null);
      const initial = { ...values, ...filamentValues(translator, shop.tables, current, feed), anyway: '' };
      const spool = values.spool || (isUnrecorded ? NO_RECORD : '');
      if (!wrong || feed.slot !== likeliest.slot) return { ...initial, spool };
      // The form starts from what is in the printer, so that the person is asked about it.
      const isLoaded = (choice: string) =>
        mismatchOf(shop.tables, live, feed, { spool: choice })?.kind === 'material';
      const loaded = [current.loaded[(feed.slot ?? 0) - 1] ?? '', spool].find(isLoaded);
      return {
        ...initial,
        ...inWords(translator, wrong.has),
        spool: loaded ?? (isUnrecorded ? NO_RECORD : NEW_FILAMENT),
      };
    };
    return { live, feeds, first, likeliest, valuesFor, target: controlTargetOf(live) };
  });
  const { live, feeds, first, valuesFor, target } = seen;
  const feedOf = (values: Partial<Values>) => feeds[Number(values.feed)] ?? seen.likeliest;
  const canResume = useLivePrinter(id, (now) => {
    const { actions, file } = controlTargetOf(now);
    return actions.includes('resume') && file === target.file;
  });
  const isCounted = live.print?.attempt !== null || live.print.run !== null;
  const startWith = useSpoolStart(id);
  const startOf = (values: Partial<Values>) =>
    startWith({ slot: feedOf(values).slot ?? 1, spool: values.spool });
  const schema = z
    .object({
      feed: z.string(),
      spool: Id.or(z.literal(NO_RECORD)),
      ...FILAMENT_FIELDS,
      retire: z.string(),
      anyway: z.string(),
      usedMg: isCounted ? z.string().transform(() => undefined) : grams(Mg, decimal),
    })
    .superRefine(requireFilaments);
  return (
    <CommandForm
      title={t('tasks.spool.title', { printer: id })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={<ChangeLabel canResume={canResume === true} startOf={startOf} feedOf={feedOf} />}
      schema={schema}
      defaults={{ feed: String(first), resume: 'yes', ...valuesFor(first) }}
      isBlocked={(values) =>
        values.anyway !== 'yes' &&
        mismatchOf(useReplica.getState().tables, live, feedOf(values), values)?.kind === 'material'
      }
      command={({ spool: chosen, retire, usedMg, feed, material, colour, ...answers }) => {
        const anyway = answers.anyway === 'yes' || undefined;
        const { slot, from } = feedOf({ feed });
        const { spool, add } = resolveSpool(useReplica.getState().tables, chosen, from, { material, colour });
        if (spool === NO_RECORD) {
          const state = {
            type: 'printer.setFilament',
            id,
            slot: slot ?? 1,
            filament: { material, colour },
            anyway,
          } as const;
          return retire === 'yes' && from !== null
            ? {
                type: 'batch',
                commands: [
                  state,
                  { type: 'spool.weigh', id: from, remainingMg: 0 },
                  { type: 'spool.retire', id: from },
                ],
              }
            : state;
        }
        // Nobody changes a spool that is feeding, so this one has been there all along.
        if (from === null && live.status?.state === 'printing')
          return allOf(add, { type: 'spool.move', id: spool, printer: id, slot });
        return allOf(
          add,
          {
            type: 'printer.changeSpool',
            id,
            slot,
            from,
            spool,
            usedMg,
            anyway,
            retire: retire === 'yes' && from !== null,
            print: live.print?.id ?? live.printer.connection?.external?.print,
          },
          startOf({ feed, spool })?.command,
        );
      }}
      // The change stands whatever the printer answers, and the task that remains is only to resume.
      after={async ({ resume }) =>
        resume === 'yes' && canResume && client.control(target, { action: 'resume' }, `printer:${id}`)
      }
    >
      <ChangeFields {...seen} current={current} feedOf={feedOf} isCounted={isCounted} />
      {canResume && <CheckboxField name="resume" label={t('tasks.spool.resume')} />}
    </CommandForm>
  );
}

type FeedOf = (values: Partial<Values>) => Feed;

type LabelProps = Readonly<{
  canResume: boolean;
  startOf: (values: Partial<Values>) => Start | null;
  feedOf: FeedOf;
}>;

function ChangeLabel({ canResume, startOf, feedOf }: LabelProps) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const start = startOf(values);
  if (canResume && values.resume === 'yes') return t('tasks.spool.loadedResume');
  if (start) return t('tasks.spool.loadedStart', { name: start.name });
  return t(feedOf(values).from === null ? 'tasks.spool.load' : 'tasks.spool.change');
}

type ChangeFieldsProps = Readonly<{
  current: Printer;
  live: LivePrinter;
  feeds: readonly Feed[];
  feedOf: FeedOf;
  valuesFor: (index: number) => Values;
  isCounted: boolean;
}>;

function ChangeFields({ current, live, feeds, feedOf, valuesFor, isCounted }: ChangeFieldsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { setValue } = useFormContext<Values>();
  const values = useWatch<Values>();
  const tables = useReplica((replica) => replica.tables);
  const feed = feedOf(values);
  const filamentOf = (spool: string | null) => tables.filaments.get(tables.spools.get(spool)?.filament);
  const old = filamentOf(feed.from);
  const printed = filamentFor(tables, live.printer, feed);
  const mismatch = mismatchOf(tables, live, feed, values);
  const index = (feed.slot ?? 0) - 1;
  const occupant = current.loaded[index] ?? null;
  const choices = feeds.map(({ slot, from }, position) => {
    const filament = filamentOf(from);
    return {
      value: String(position),
      label: slot === null ? (filament?.colour ?? '') : slotLabel(current, slot),
      icon: filament && <Swatch hex={filament.hex} colour={filament.colour} />,
    };
  });
  const pickFeed = (position: string) => {
    for (const [name, value] of Object.entries(valuesFor(Number(position))))
      setValue(name, value, { shouldDirty: true });
  };
  return (
    <>
      <AlreadyDone when={current.print !== live.printer.print || isReplaced(occupant, feed, tables.spools)} />
      {feeds.length > 1 && (
        <ChoiceField name="feed" label={t('tasks.spool.slot')} choices={choices} onPick={pickFeed} />
      )}
      {printed && (
        <p className="task-print">
          {t('tasks.spool.printsIn', { filament: formatMaterial(translator, printed) })}
        </p>
      )}
      <SpoolPicker
        key={values.feed}
        inline
        name="spool"
        label={t('tasks.spool.new')}
        replaces={feed.from}
        others={(value) => ({ value, title: t('tasks.spool.noRecord') })}
        values={() =>
          replacementsFor(tables, live, feed, valuesFor(Number(values.feed)).spool, values.retire !== 'yes')
        }
      />
      <FilamentFields />
      <div role="status" className="task-done">
        {mismatch && (
          <p className="mark" data-mark="low">
            <TriangleAlert size={13} />
            {t('jobs.substitution', {
              has: formatMaterial(translator, { [mismatch.kind]: mismatch.has }),
              wants: formatMaterial(translator, { [mismatch.kind]: mismatch.wants }),
            })}
          </p>
        )}
      </div>
      {mismatch?.kind === 'material' && <CheckboxField name="anyway" label={t('tasks.spool.anyway')} />}
      {old && <CheckboxField name="retire" label={t('tasks.spool.retire', { spool: feed.from ?? '' })} />}
      {!isCounted && values.spool !== NO_RECORD && (
        <TextField name="usedMg" label={t('tasks.spool.used')} width={3} numeric />
      )}
    </>
  );
}

/** A tray's tag may link the new spool while the dialog is open. That leaves the old one to be retired. */
const isReplaced = (occupant: string | null, { from, next }: Feed, spools: Shop['spools']) =>
  spools.get(from)?.retired === true ||
  (occupant !== null && occupant !== from && occupant !== next && spools.get(occupant)?.tag === '');

export const Load = z.object({ spool: z.string(), slot: z.int(), replaces: z.string().nullable() });
type LoadProps = Readonly<{ printer: Printer; loads: readonly z.output<typeof Load>[] }>;

/** Loads several slots for the next job. It holds the suggestion still while a person fetches the spools. */
export function LoadSpools({ printer, loads }: LoadProps) {
  const { t } = useTranslator();
  const { id } = printer;
  const tables = useReplica((replica) => replica.tables);
  const field = (slot: number) => `slot${slot}`;
  const choicesFor = (spool: string) =>
    rankedIds(
      tables,
      { first: [spool], like: tables.filaments.get(tables.spools.get(spool)?.filament) },
      (choice) => !choice.spool.retired && choice.spool.printingMg === 0,
    );
  return (
    <CommandForm
      title={t('tasks.spool.titleSeveral', { printer: id })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={t('tasks.spool.loaded', { count: loads.length })}
      schema={z.object(Object.fromEntries(loads.map(({ slot }) => [field(slot), Id])))}
      defaults={Object.fromEntries(loads.map(({ slot, spool }) => [field(slot), spool]))}
      command={(values) => {
        const spools = loads.map(({ slot }) => values[field(slot)] ?? '');
        const commands = loads.map(({ slot, replaces }, position): SingleInput => {
          const hasMoved = replaces !== null && spools.slice(0, position).includes(replaces);
          const from = hasMoved ? null : replaces;
          return { type: 'printer.changeSpool', id, slot, from, spool: spools[position] ?? '' };
        });
        return { type: 'batch', commands };
      }}
    >
      {loads.map(({ slot, spool }) => (
        <SpoolPicker
          key={slot}
          name={field(slot)}
          label={t('materials.slot', { slot: slotLabel(printer, slot) })}
          hint={tables.spools.get(spool)?.location}
          values={() => choicesFor(spool)}
        />
      ))}
    </CommandForm>
  );
}

/** Says what the slots hold already, where the printer's report and the records leave that open. */
export function ChooseSpools({ printer, slot }: Readonly<{ printer: Printer; slot?: number | undefined }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { id } = printer;
  // The command names what the person saw, so that it is refused if someone else was quicker.
  const [rows] = useState(() => slotChoices(useReplica.getState().tables, printer, slot));
  const tables = useReplica((replica) => replica.tables);
  const answers = (values: Partial<Values>) =>
    rows.flatMap((row) => {
      const [spool = '', material = '', colour = ''] = ['spool', 'material', 'colour'].map(
        (name) => values[`${name}${row.slot}`],
      );
      return spool === '' ? [] : { ...row, spool, material, colour };
    });
  return (
    <CommandForm
      title={t('tasks.choose.title', { printer: id, count: rows.length })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={t('forms.save')}
      schema={z.record(z.string(), z.string()).superRefine(requireFilaments)}
      defaults={Object.fromEntries(
        rows.flatMap(({ slot, from, preselected }) =>
          Object.entries({
            spool: preselected,
            ...filamentValues(translator, tables, printer, { slot, from }),
          }).map(([name, value]) => [`${name}${slot}`, value]),
        ),
      )}
      isBlocked={(values) => answers(values).length === 0}
      command={(values) =>
        allOf(
          ...answers(values).flatMap((answer) => {
            const { material, colour } = answer;
            const { spool, add } = resolveSpool(tables, answer.spool, answer.from, { material, colour });
            return [add, answerCommand(id, { ...answer, spool })];
          }),
        )
      }
    >
      <AlreadyDone when={rows.every(({ slot, from }) => (printer.loaded[slot - 1] ?? null) !== from)} />
      {rows.map((row) => (
        <SlotField key={row.slot} row={row} isOnly={rows.length === 1} />
      ))}
    </CommandForm>
  );
}

function SlotField({ row, isOnly }: Readonly<{ row: SlotChoice; isOnly: boolean }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { slot, label, tray, offered } = row;
  const name = `spool${slot}`;
  const taken = Object.entries(useWatch<Values>()).flatMap(([other, value]) =>
    other !== name && other.startsWith('spool') && !OTHER_CHOICES.has(value ?? '') ? value : [],
  );
  const reported = tray?.loaded === false ? t('materials.emptySlot') : formatReported(translator, tray);
  return (
    <>
      <SpoolPicker
        inline={isOnly}
        replaces={row.from}
        name={name}
        label={t('printers.slots.about', { slot: label, text: reported })}
        others={(value) => ({
          value,
          title: t(OTHER_CHOICES.get(value) ?? 'tasks.choose.later'),
          icon: value === ADD && <Swatch hex={tray?.colourHex} />,
        })}
        values={() => [...offered.filter((value) => !taken.includes(value)), ...(isOnly ? [] : [''])]}
      />
      <FilamentFields slot={slot} />
    </>
  );
}

const OTHER_CHOICES = new Map<string, 'printers.slots.add' | 'tasks.choose.empty' | 'tasks.spool.noRecord'>([
  [ADD, 'printers.slots.add'],
  [UNLOAD, 'tasks.choose.empty'],
  [NO_RECORD, 'tasks.spool.noRecord'],
]);
