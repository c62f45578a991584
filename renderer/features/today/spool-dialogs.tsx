/** The dialogs that say what a slot holds. */
import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import { type Feed, feedsOf, runOutFeed } from '#shared/contract/run-out.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { keepsSpools } from '#shared/domain/jobs/allocation.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import {
  likelySpools,
  recordedSlots,
  reportedContent,
  slotLabel,
} from '#shared/domain/machines/slot-states.ts';
import { Mg } from '#shared/domain/quantities.ts';
import { Id } from '#shared/domain/text.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField, ChoiceField, TextField } from '../../components/forms/fields.tsx';
import { grams } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useClients } from '../../store/clients.ts';
import { controlTargetOf, type LivePrinter, livePrinter } from '../../store/live/live-state.ts';
import { getLiveShop, useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useAgenda, usePlan } from '../dispatch/plan-store.ts';
import { isReadyAfter } from '../dispatch/selectors.ts';
import { MaterialField } from '../filament/forms/product-fields.tsx';
import { formatReported } from '../printers/slot-selectors.ts';
import { SpoolPicker } from './record-pickers.tsx';
import { changeValues, mismatchOf, replacementsFor } from './spool-change.ts';
import { rankedIds, rankSpools, withFilaments } from './spool-ranking.ts';
import { AlreadyDone } from './already-done.tsx';

// The choices that are not spools.
const ADD = '+';
const UNLOAD = '/';
const NO_RECORD = '*';

const FILAMENT_FIELDS = { material: z.string(), colour: z.string() };

const lacksFilament = ({ spool, material, colour }: Partial<Values>) =>
  spool === NO_RECORD && !(material?.trim() && colour?.trim());

/** The values of `FilamentFields` for what a slot is known to hold. */
function filamentValues(shop: Shop, printer: Printer, slot: number | null) {
  const { content } = recordedSlots(shop, printer).find((one) => one.slot === slot) ?? {};
  return { material: content?.material ?? 'PLA', colour: content?.colour ?? '' };
}

/** Asks for the material and colour, if no spool is chosen. */
function FilamentFields() {
  const { t } = useTranslator();
  if (useWatch<Values>({ name: 'spool' }) !== NO_RECORD) return null;
  return (
    <>
      <MaterialField name="material" label={t('forms.fields.material')} width={3} />
      <TextField name="colour" label={t('forms.fields.colour')} width={3} />
    </>
  );
}

/** Whether the printer only waits for filament, so that a recorded spool may start a print at once. */
function useWaitsForSpool(printer: string): boolean {
  const isReady = useLivePrinter(printer, (live, tables) => isReadyAfter('spool', live, tables));
  return isReady === true;
}

/** Whether the planner's suggestion for the printer's spools starts a print at once. */
export function useSpoolStartsPrint(printer: string): boolean {
  const isPlanned = useAgenda(({ spoolChanges }) => spoolChanges.some((one) => one.printer === printer));
  const isDelayed = usePlan(({ delay }) => delay !== null);
  return useWaitsForSpool(printer) && isPlanned === true && !isDelayed;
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
  const { t } = useTranslator();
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
    const openedAt = Date.now();
    const valuesFor = (index: number): Values => {
      const feed = feeds[index] ?? likeliest;
      const values = changeValues(shop.tables, live, feed, {
        suggested: index === first ? suggested : undefined,
        now: openedAt,
        decimal,
      });
      const isUnrecorded = !keepsSpools(shop.tables) || current.stated.some((one) => one.slot === feed.slot);
      const spool = values.spool || (isUnrecorded ? NO_RECORD : '');
      return { ...values, ...filamentValues(shop.tables, current, feed.slot), spool };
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
  const schema = z.object({
    feed: z.string(),
    spool: Id.or(z.literal(NO_RECORD)),
    ...FILAMENT_FIELDS,
    retire: z.string(),
    usedMg: isCounted ? z.string().transform(() => undefined) : grams(Mg, decimal),
  });
  return (
    <CommandForm
      title={t('tasks.spool.title', { printer: id })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={
        <ChangeLabel printer={id} canResume={canResume === true} suggested={suggested} feedOf={feedOf} />
      }
      schema={schema}
      defaults={{ feed: String(first), resume: 'yes', anyway: '', ...valuesFor(first) }}
      isBlocked={(values) =>
        lacksFilament(values) ||
        (values.anyway !== 'yes' &&
          mismatchOf(useReplica.getState().tables, live, feedOf(values), values.spool ?? '')?.kind ===
            'material')
      }
      command={({ spool, retire, usedMg, feed, material, colour }) => {
        const { slot, from } = feedOf({ feed });
        if (spool === NO_RECORD) {
          const state = {
            type: 'printer.setFilament',
            id,
            slot: slot ?? 1,
            filament: { material, colour },
          } as const;
          return retire === 'yes' && from !== null
            ? { type: 'batch', commands: [state, { type: 'spool.retire', id: from }] }
            : state;
        }
        // Nobody changes a spool that is feeding, so this one has been there all along.
        if (from === null && live.status?.state === 'printing')
          return { type: 'spool.move', id: spool, printer: id, slot };
        return {
          type: 'printer.changeSpool',
          id,
          slot,
          from,
          spool,
          usedMg,
          retire: retire === 'yes' && from !== null,
          print: live.print?.id ?? live.printer.connection?.external?.print,
        };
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
  printer: string;
  canResume: boolean;
  suggested: string | undefined;
  feedOf: FeedOf;
}>;

function ChangeLabel({ printer, canResume, suggested, feedOf }: LabelProps) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const starts = useSpoolStartsPrint(printer) && values.spool === suggested;
  if (canResume && values.resume === 'yes') return t('tasks.spool.loadedResume');
  if (starts) return t('tasks.spool.loadedStart', { count: 1 });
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
  const filamentOf = (spool: string | null) =>
    tables.filaments.get(tables.spools.get(spool ?? '')?.filament ?? '');
  const old = filamentOf(feed.from);
  const mismatch = mismatchOf(tables, live, feed, values.spool ?? '');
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
      {tables.spools.size > 0 && (
        <SpoolPicker
          key={values.feed}
          inline
          name="spool"
          label={t('tasks.spool.new')}
          others={(value) => ({ value, title: t('tasks.spool.noRecord') })}
          values={() => [
            ...replacementsFor(
              tables,
              live,
              feed,
              valuesFor(Number(values.feed)).spool,
              values.retire !== 'yes',
            ),
            ...(tables.spools.get(feed.from ?? '')?.printingMg ? [] : [NO_RECORD]),
          ]}
        />
      )}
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
      {old && <CheckboxField name="retire" label={t('tasks.spool.retire', { spool: productName(old) })} />}
      {!isCounted && values.spool !== NO_RECORD && (
        <TextField name="usedMg" label={t('tasks.spool.used')} width={3} numeric />
      )}
    </>
  );
}

/** A tray's tag may link the new spool while the dialog is open. That leaves the old one to be retired. */
const isReplaced = (occupant: string | null, { from, next }: Feed, spools: Shop['spools']) =>
  spools.get(from ?? '')?.retired === true ||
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
      { first: [spool], like: tables.filaments.get(tables.spools.get(spool)?.filament ?? '') },
      (one) => !one.spool.retired && one.spool.printingMg === 0,
    );
  return (
    <CommandForm
      title={t('tasks.spool.titleSeveral', { printer: id })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={t(useSpoolStartsPrint(id) ? 'tasks.spool.loadedStart' : 'tasks.spool.loaded', {
        count: loads.length,
      })}
      schema={z.object(Object.fromEntries(loads.map(({ slot }) => [field(slot), Id])))}
      defaults={Object.fromEntries(loads.map(({ slot, spool }) => [field(slot), spool]))}
      command={(values) => {
        const spools = loads.map(({ slot }) => values[field(slot)] ?? '');
        const commands = loads.map(({ slot, replaces }, position): SingleInput => {
          const hasMoved = spools.slice(0, position).includes(replaces ?? '');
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
          hint={joinFacts(tables.spools.get(spool)?.location, spool)}
          values={() => choicesFor(spool)}
        />
      ))}
    </CommandForm>
  );
}

/** Says what a slot holds already, when the printer's report and the records leave that open. */
export function LinkSpool({ printer, slot }: Readonly<{ printer: Printer; slot: number }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { id } = printer;
  const tables = useReplica((replica) => replica.tables);
  const [from] = useState(printer.loaded[slot - 1] ?? null);
  const tray = printer.connection?.machine.trays.find((one) => one.slot === slot);
  const { material = null, hex = null } = reportedContent(tray) ?? {};
  const spools = withFilaments(tables).filter(
    ({ spool }) => !spool.retired && (spool.printingMg === 0 || spool.id === from),
  );
  const likely = (tray ? likelySpools(tray, spools) : [])
    .filter(({ spool }) => spool.printer === null || spool.id === from || spool.tag === tray?.tag)
    .map(({ spool }) => spool.id);
  const canUnload = from !== null && tables.spools.get(from)?.printingMg === 0;
  const isEmpty = tray?.loaded === false;
  const first = distinct([
    ...(isEmpty && canUnload ? [UNLOAD] : []),
    ...likely.toSorted((a, b) => Number(b === from) - Number(a === from)),
    ...(keepsSpools(tables) ? [] : [NO_RECORD]),
    ...(material !== null && hex !== null ? [ADD] : []),
    ...(from === null ? [] : [from]),
  ]);
  const reported = formatReported(translator, tray);
  const others = (value: string) =>
    value === ADD
      ? { value, title: t('printers.slots.add'), detail: reported, icon: <Swatch hex={hex} /> }
      : { value, title: t(value === UNLOAD ? 'tasks.link.empty' : 'tasks.spool.noRecord') };
  const rest = () =>
    rankSpools(spools, { material, colour: hex }).flatMap(({ spool }) =>
      first.includes(spool.id) ? [] : spool.id,
    );
  return (
    <CommandForm
      title={t('printers.slots.linkTitle', { printer: id, slot: slotLabel(printer, slot) })}
      description={isEmpty ? t('tasks.link.reportsEmpty') : t('tasks.link.reports', { reported })}
      submit={<LinkLabel printer={id} />}
      schema={z.object({ spool: Id.or(z.literal(NO_RECORD)), ...FILAMENT_FIELDS })}
      defaults={{ spool: first[0] ?? '', ...filamentValues(tables, printer, slot) }}
      isBlocked={lacksFilament}
      command={({ spool, ...filament }) => {
        if (spool === NO_RECORD) return { type: 'printer.setFilament', id, slot, filament };
        if (spool === ADD) return { type: 'printer.addSpool', id, slot, from };
        if (spool === UNLOAD) return { type: 'spool.move', id: from ?? '' };
        return { type: 'spool.link', id: spool, printer: id, slot };
      }}
    >
      <SpoolPicker
        inline
        name="spool"
        label={t('forms.fields.spool')}
        others={others}
        values={() => distinct([...first, ...(from === null || canUnload ? [NO_RECORD] : []), ...rest()])}
      />
      <FilamentFields />
    </CommandForm>
  );
}

function LinkLabel({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const starts = useSpoolStartsPrint(printer);
  if (useWatch<Values>({ name: 'spool' }) === NO_RECORD) return t('tasks.spool.loaded', { count: 1 });
  return t(starts ? 'tasks.link.submitStart' : 'tasks.link.submit', { count: 1 });
}
